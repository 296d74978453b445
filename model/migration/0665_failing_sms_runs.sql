-- compatible
-- The status page and the alarms look for the runs that were reported as failing within the last day.
CREATE INDEX sms_runs_failing ON sms_runs (failing_at);
