-- Up to 0.12.0, cause could hold a more general cause than exact_cause.
UPDATE ledger_gap SET cause = exact_cause WHERE cause <> exact_cause;

ALTER TABLE ledger_gap DROP COLUMN exact_cause;
