-- What the gateway itself notes, as a message key with arguments. NULL for a person's words, and for older rows.
ALTER TABLE audit_log ADD COLUMN reason_sentence TEXT NULL COMMENT 'JSON; not in the hash, so shown only while its English equals reason';

ALTER TABLE discrepancy
  ADD COLUMN note_sentence       TEXT NULL COMMENT 'JSON',
  ADD COLUMN resolution_sentence TEXT NULL COMMENT 'JSON';

ALTER TABLE bulk_job ADD COLUMN note_sentence TEXT NULL COMMENT 'JSON';
