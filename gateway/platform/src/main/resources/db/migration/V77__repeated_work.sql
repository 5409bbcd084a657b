-- A participant is told of every send that may have run, also of one that uses no attempt.
ALTER TABLE saga_log ADD COLUMN uncounted INT NOT NULL DEFAULT 0 COMMENT 'sends that may have run, and are not in tries';

-- Shows that the route of a local handler has been renamed.
ALTER TABLE lane
  ADD COLUMN handler_class VARCHAR(300)  NULL COMMENT 'of the local handler that last stored keys for the route',
  ADD COLUMN handler_name  VARCHAR(1000) NULL COMMENT 'of those keys in applied_effect';
