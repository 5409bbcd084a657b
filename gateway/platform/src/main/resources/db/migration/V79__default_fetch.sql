-- Statements are now downloaded by default. An installation that has run before starts with the day of this upgrade.
INSERT IGNORE INTO retention_mark (name)
SELECT 'default-fetch' FROM DUAL
 WHERE EXISTS (SELECT 1 FROM async_task) OR EXISTS (SELECT 1 FROM event_gap_mark);
