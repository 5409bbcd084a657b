-- An account opens when its webhooks are switched to the gateway. Until then, configured_at moves along.
ALTER TABLE event_gap_mark
  ADD COLUMN awaits_switch BOOLEAN     NULL COMMENT 'NULL until the stored tasks have been searched for a live webhook',
  ADD COLUMN switched_at   DATETIME(3) NULL COMMENT 'NULL before the switch, and if an earlier version had the first live webhook';
