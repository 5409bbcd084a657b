-- Earlier versions ignore these, and write neither.
ALTER TABLE async_task
  ADD COLUMN end_reason    TINYINT NULL COMMENT 'with status 4: 1 resolved, 2 cancelled, 3 rejected, 4 withdrawn; NULL: see the flags and the audit log',
  ADD COLUMN state_version INT NOT NULL DEFAULT 0 COMMENT 'counts the changes by booking and operators, holds and releases included';
