-- A clean stop now keeps its row, so that the number of nodes at an earlier time is known.
ALTER TABLE node_run ADD COLUMN is_stopped BOOLEAN NOT NULL DEFAULT FALSE COMMENT 'it has stopped cleanly';
