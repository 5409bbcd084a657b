-- How many of a balance probe's latest orders could not be compared. Both counts are halved from time to time.
ALTER TABLE probe_query
  ADD COLUMN recent_orders     INT         NOT NULL DEFAULT 0,
  ADD COLUMN recent_uncompared INT         NOT NULL DEFAULT 0,
  ADD COLUMN uncompared_reason VARCHAR(32) NOT NULL DEFAULT '' COMMENT 'that of the latest such order';
