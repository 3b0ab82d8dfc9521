/**
 * The scripts of `redis()`, for Redis 6 and later. Times and tokens are microseconds by the clock of the server, kept
 * as text.
 *
 * There are three KEYS: the data that all elections share; the sessions, with a field for each candidate id: `ID END
 * LEASE`; and one election. They never expire. Each script names every key that it reads. So while a slot of a cluster
 * moves, Redis refuses the script instead of showing a part of the keys.
 */
const common = `
local clock = redis.call('TIME')
local now = clock[1] * 1000000 + clock[2]
local function text(number) return string.format('%.0f', number) end
local replication = redis.call('INFO', 'replication')
local function server() return string.match(replication, 'master_replid:(%x+)') end
local function put(key, ...)
  if string.find(replication, 'role:slave.*_read_only:0') then error('READONLY, although replica-read-only is off') end
  redis.call('HDEL', key, '') -- where memory is full, Redis refuses a script whose first write may need more
  redis.call('HSET', key, ...)
end
local function session(candidate)
  local id, ends, lease = string.match(redis.call('HGET', KEYS[2], candidate) or '', '^(%S+) (%d+) (%d+)$')
  return id, tonumber(ends or 0), lease
end
local function renew(candidate, id, forMs)
  local known, ends, lease = session(candidate)
  if known ~= id or ends <= now then return 0 end
  put(KEYS[2], candidate, id .. ' ' .. text(now + (forMs and forMs * 1000 or lease)) .. ' ' .. lease)
  return 1
end
`

/**
 * Sets the time until which nobody may win. A promoted replica, a server that read its file, and one that was emptied
 * may lack the newest writes. They grant nothing for the longest lease that any session may rely on. ARGV: the lease of
 * the candidate in ms, the scope.
 */
const quiet = `
local function quietUntil()
  local known = redis.call('HMGET', KEYS[1], 'server', 'quiet', 'since')
  -- The process that came first may have had a shorter lease. Older versions write no 'since'.
  if known[1] == server() then return math.max(known[2], (known[3] or 0) + ARGV[1] * 1000) end
  local longest = ARGV[1] * 1000
  local sessions = redis.call('HGETALL', KEYS[2])
  for i = 2, #sessions, 2 do
    local ends, lease = string.match(sessions[i], ' (%d+) (%d+)$')
    if ends + lease > now then longest = math.max(longest, lease) end
  end
  put(KEYS[1], 'server', server(), 'quiet', text(now + longest), 'since', text(now))
  redis.call('HSETNX', KEYS[1], 'scope', ARGV[2])
  return now + longest
end
`

export const scripts = {
  /**
   * ARGV: the lease in ms, a new scope, the channel. A notice without an election shows whether this user may publish.
   * A server that has just started without data may have lost it.
   */
  prepare: `${common}
redis.call('PUBLISH', ARGV[3], '- - ')
redis.call('HDEL', KEYS[1], '') -- as in put()
if redis.call('HSETNX', KEYS[1], 'scope', ARGV[2]) == 1 then
  -- Redis subtracts whole seconds of the clock, which may give one too many.
  local upSeconds = math.max(0, string.match(redis.call('INFO', 'server'), 'uptime_in_seconds:(%d+)') - 1)
  local since = now - upSeconds * 1000000
  redis.call('HSET', KEYS[1], 'server', server(), 'quiet', text(since + ARGV[1] * 1000), 'since', text(since))
end
local memory = redis.call('INFO', 'memory')
local isLimited = string.match(memory, 'maxmemory:(%d+)') ~= '0'
return {redis.call('HGET', KEYS[1], 'scope'), isLimited and string.match(memory, 'maxmemory_policy:(%S+)') or ''}`,

  /** ARGV: candidate, session, its life in ms, its lease in ms. Forgets the sessions that ended a lease ago. */
  join: `${common}
local id, ends = session(ARGV[1])
if id == ARGV[2] and ends > now then return 0 end -- the answer was lost
if ends > now then return math.ceil((ends - now) / 1000) end
local sessions = redis.call('HGETALL', KEYS[2])
for i = 2, #sessions, 2 do
  local ended, lease = string.match(sessions[i], ' (%d+) (%d+)$')
  if ended + lease <= now then redis.call('HDEL', KEYS[2], sessions[i - 1]) end
end
put(KEYS[2], ARGV[1], ARGV[2] .. ' ' .. text(now + ARGV[3] * 1000) .. ' ' .. text(ARGV[4] * 1000))
return 0`,

  /** ARGV: candidate, session, its life in ms. */
  renew: `${common}
if renew(ARGV[1], ARGV[2], ARGV[3]) == 0 then return end
return server()`,

  /** ARGV: candidate, session, the channel, the elections that it may hold. */
  leave: `${common}
if session(ARGV[1]) ~= ARGV[2] then return end
redis.call('HDEL', KEYS[2], ARGV[1])
for i = 4, #ARGV do redis.call('PUBLISH', ARGV[3], '- ' .. ARGV[2] .. ' ' .. ARGV[i]) end`,

  /** ARGV: lease, scope, and a session that holds nothing: candidate, session, its life in ms. */
  read: `${common}${quiet}
local renewed = ARGV[3] ~= '' and renew(ARGV[3], ARGV[4], ARGV[5]) or 0
local election = redis.call('HMGET', KEYS[3], 'token', 'session', 'holder', 'metadata')
local id, ends, lease = session(election[3] or '')
if id ~= election[2] then ends = 0 end
local free = math.max(ends, quietUntil(), now)
return {election[1], election[2], election[3], election[4], ends > now and 1 or 0, math.ceil((free - now) / 1000), renewed,
  math.ceil((ends - now) / (lease or 1))}`,

  /** ARGV: lease, scope, candidate, session, the token that was read, metadata, a lower bound, the channel, the election. */
  take: `${common}${quiet}
local election = redis.call('HMGET', KEYS[3], 'token', 'session', 'holder')
if (election[1] or '0') ~= ARGV[5] or quietUntil() > now then return end
local id, ends = session(election[3] or '')
if id and id == election[2] then
  if ends > now then return end
  redis.call('HDEL', KEYS[2], election[3]) -- it would come back if the clock were set back
end
if renew(ARGV[3], ARGV[4]) == 0 then return end
local token = text(math.max(now, ARGV[5] + 1, ARGV[7] + 1))
put(KEYS[3], 'token', token, 'session', ARGV[4], 'holder', ARGV[3], 'metadata', ARGV[6], 'seen', ARGV[5])
redis.call('PUBLISH', ARGV[8], '- ' .. ARGV[4] .. ' ' .. ARGV[9])
return token`,

  /**
   * ARGV: session, its token or the one that it read, the channel, the election. Raises the token, so that a late
   * \`take\` fails. A late release of an earlier leadership has an older token than the present one, and no effect.
   * The election of another living session stays as it is.
   */
  free: `${common}
local election = redis.call('HMGET', KEYS[3], 'token', 'session', 'seen', 'holder')
local isNewest = (election[1] or '0') == ARGV[2]
local isOlder = tonumber(election[1] or 0) < tonumber(ARGV[2]) -- a promoted replica may lack the newest grant
local isHeld = election[2] == ARGV[1] and (isNewest or isOlder or election[3] == ARGV[2])
local id, ends = session(election[4] or '')
local isFree = id ~= election[2] or ends <= now
if not (isHeld or isNewest and isFree) then return 0 end
local token = text((election[1] or 0) + 1)
put(KEYS[3], 'token', token, 'session', '')
redis.call('PUBLISH', ARGV[3], token .. ' ' .. ARGV[1] .. ' ' .. ARGV[4])
return isHeld and 1 or 0`,

  /** ARGV: session, its token, the channel, the election, metadata. */
  publish: `${common}
local election = redis.call('HMGET', KEYS[3], 'token', 'session')
if election[1] ~= ARGV[2] or election[2] ~= ARGV[1] then return 0 end
put(KEYS[3], 'metadata', ARGV[5])
redis.call('PUBLISH', ARGV[3], '- ' .. ARGV[1] .. ' ' .. ARGV[4])
return 1`,

  readMemo: `return redis.call('HGET', KEYS[3], 'metadata')`,

  /** ARGV: the text that was read, the new one. */
  writeMemo: `${common}
if (redis.call('HGET', KEYS[3], 'metadata') or '') == ARGV[1] then put(KEYS[3], 'metadata', ARGV[2]) end`,
} as const
