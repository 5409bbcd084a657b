-- Versions before 0.13.0 must not work on the schema that follows.

-- They refuse to start when a checksum differs, and say that the database needs a later build. 0 matches no script.
UPDATE tallygate_schema SET checksum = 0 WHERE version = '1';

-- They write started_at when they lease a node number. So one that is past that check, or wakes up, gets no lease.
ALTER TABLE node ADD COLUMN joined_at DATETIME(3) NOT NULL DEFAULT '2020-01-01 00:00:00';

UPDATE node SET joined_at = started_at;

ALTER TABLE node DROP COLUMN started_at;
