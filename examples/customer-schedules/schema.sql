CREATE TABLE customers (
  id text PRIMARY KEY,
  cron text NOT NULL,
  timezone text NOT NULL,
  -- The tick that has not run yet, or NULL after the last one.
  next_run_at timestamptz,
  retry_at timestamptz,
  due_at timestamptz GENERATED ALWAYS AS (coalesce(retry_at, next_run_at)) STORED,
  failures int NOT NULL DEFAULT 0,
  error text
);
CREATE INDEX ON customers (due_at);

-- Stands in for the tables that your work writes.
CREATE TABLE syncs (customer text NOT NULL, tick timestamptz NOT NULL, orders int NOT NULL);
