# Alert rules for Prometheus. The names and labels are those of /metrics: see docs/reference/metrics.md.
# Each rule counts an election, a scheduled job or a spread once per `namespace` and `job`.
groups:
  - name: mandate-elections
    rules:
      - alert: MandateNoLeader
        expr: max by (namespace, job, election) (mandate_election_state{state="led"}) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Election {{ $labels.election }} has no known leader
          description: The election is vacant, nothing is stored under that name, or the backend does not answer. `mandate status {{ $labels.election }}` says which.
      - alert: MandateLeaderWorkFailing
        # The replica and the error are looked up for the text, because a change of labels would restart the wait.
        expr: max by (namespace, job, election) (mandate_election_work_failing) == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The work of election {{ $labels.election }} keeps failing
          description: >-
            {{ with printf "mandate_election_work_failing{namespace=%q,job=%q,election=%q}" $labels.namespace $labels.job $labels.election | query }}
            {{- . | first | label "replica" }}: {{ . | first | label "error" }}{{ end }}
      - alert: MandateWorkStuck
        # Work that is only slow to stop is reported too, but a process manager rarely gives it this long.
        expr: max by (namespace, job, election, replica, remedy) (mandate_election_work_stuck) == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The work of election {{ $labels.election }} does not stop on {{ $labels.replica }}
          description: 'It keeps its successor out, or was abandoned and runs beside it. The remedy: {{ $labels.remedy }}'
      - alert: MandateCrashLoop
        # In a rolling deploy, each of ten replicas may lead for almost a minute. The metric is then 1 for five minutes.
        expr: max by (namespace, job, election) (mandate_election_crash_looping) == 1
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: No leader of election {{ $labels.election }} lasts a minute
          description: Its replicas probably crash soon after they are elected. The observer's /ui lists them, and their logs have the cause.
      - alert: MandateTwoLeaders
        # The processes are scraped one after the other, so a hand-over can show two leaders for one scrape.
        expr: sum by (namespace, job, name) (leader_election_master_status) > 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Election {{ $labels.name }} has {{ $value }} leaders
          description: The candidates may use different backends. Compare their --backend.
      - alert: MandateFrequentHandovers
        # Candidates count their own wins, and an observer all of them. A rolling deploy is over before the wait ends.
        expr: >-
          (sum by (namespace, job, election) (increase(mandate_elections_won_total[1h])) > 6
          and sum by (namespace, job, election) (increase(mandate_elections_won_total[15m])) > 0)
          or (max by (namespace, job, election) (increase(mandate_election_handovers_total[1h])) > 6
          and max by (namespace, job, election) (increase(mandate_election_handovers_total[15m])) > 0)
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Election {{ $labels.election }} had {{ $value | humanize }} leaders in one hour
      - alert: MandateLateRenewals
        expr: >-
          histogram_quantile(0.05, sum by (namespace, job, election, le) (rate(mandate_renewal_margin_ratio_bucket[10m]))) < 0.2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Renewals of election {{ $labels.election }} come late
          description: Less than a fifth of the lease was left. Look for a slow backend or a busy process, or use a longer --lease.
      - alert: MandateCommandDown
        expr: mandate_command_running == 0 and on (namespace, job, instance) leader_election_master_status == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} leads election {{ $labels.election }}, and its command does not run'
      - alert: MandateBusyEventLoop
        expr: mandate_event_loop_lag_seconds > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} gets too little processor time to renew its lease reliably'
  - name: mandate-jobs-and-spreads
    rules:
      - alert: MandateJobFailing
        # The wait lets a retry, or the next tick of a frequent job, repair it first.
        expr: max by (namespace, job, name, job_name) (mandate_job_health{state="failing"}) == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The latest run of job {{ $labels.job_name }} failed, was interrupted or was missed, or the job cannot run
          description: A failure lasts until a run succeeds, or you dismiss it with `mandate job dismiss`. `mandate status {{ $labels.name }}` shows the cause and its remedy.
      - alert: MandateJobOverdue
        # The metric has already waited for two minutes.
        expr: max by (namespace, job, name, job_name) (mandate_job_health{state="overdue"}) == 1
        labels: { severity: critical }
        annotations:
          summary: Job {{ $labels.job_name }} hangs, or has not begun in time
          description: '`mandate status {{ $labels.name }}` says which, and what helps. If the job is retired, remove it with `mandate job forget`.'
      - alert: MandateJobsUnlisted
        expr: max by (namespace, job, name) (mandate_job_list_full) == 1
        labels: { severity: warning }
        annotations:
          summary: The list of the jobs of {{ $labels.name }} has overflowed
          description: No alert can fire for the jobs that it omits. `mandate status {{ $labels.name }}` says what helps.
      - alert: MandateSpreadFailing
        expr: max by (namespace, job, spread) (mandate_spread_health{state="failing"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Keys of spread {{ $labels.spread }} keep failing
          description: '`mandate status {{ $labels.spread }}` shows the replicas, some of the keys, and their errors.'
      - alert: MandateSpreadUnled
        # One failing key makes the spread `failing`, which must not hide keys that nobody leads.
        expr: >-
          max by (namespace, job, spread) (mandate_spread_health{state="overdue"} or mandate_spread_unled_keys) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Keys of spread {{ $labels.spread }} have no leader
          description: Its replicas may be down or unhealthy, or may not know these keys. `mandate status {{ $labels.spread }}` says which.
      - alert: MandateStoreHeldBack
        expr: max by (namespace, job) (mandate_store_held_back_seconds) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The store holds back every lock and new leader for another {{ $value | humanizeDuration }}
          description: It may have lost data, and waits out the longest lease. `mandate status` says whose lease that is.
      - alert: MandateObserverBlind
        expr: max by (namespace, job, name) (mandate_observer_up) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The observer {{ with $labels.name }}of {{ . }} {{ end }}cannot read the store
          description: No alert for jobs, spreads or failing work can fire meanwhile. `mandate doctor` finds the cause.
  - name: mandate-peers
    rules:
      - alert: MandatePeerWithoutQuorum
        expr: mandate_peer_quorum == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Peer {{ $labels.instance }} follows no quorum
      - alert: MandatePeerUnreachable
        expr: mandate_peers_reachable < mandate_peers
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} gets answers from {{ $value }} peers only, itself included'
      - alert: MandateLogNearlyFull
        expr: mandate_log_bytes > 0.8 * mandate_log_limit_bytes
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The log of {{ $labels.instance }} is nearly full, and then new candidates are refused
      - alert: MandateSlowDisk
        # The rate outlives a dead peer, whereas its gauge does not.
        expr: >-
          histogram_quantile(0.99, sum by (namespace, job, instance, le) (rate(mandate_disk_write_seconds_bucket[10m]))) > 0.25
          and on (namespace, job, instance) mandate_peer_quorum
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Writes to the log of {{ $labels.instance }} take {{ $value | humanizeDuration }}
