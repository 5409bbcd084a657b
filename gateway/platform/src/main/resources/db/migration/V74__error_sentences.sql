-- Beside each English error: its causes, message key and arguments. NULL if only the text was stored.
ALTER TABLE async_task ADD COLUMN last_error_sentence TEXT NULL COMMENT 'JSON of last_error';
ALTER TABLE task_attempt ADD COLUMN error_sentence TEXT NULL COMMENT 'JSON of error';
ALTER TABLE handler_pause ADD COLUMN paused_why_sentence TEXT NULL COMMENT 'JSON of paused_why';
ALTER TABLE public_url ADD COLUMN error_sentence TEXT NULL COMMENT 'JSON of error';
ALTER TABLE balance_probe ADD COLUMN error_sentence TEXT NULL COMMENT 'JSON of error';
ALTER TABLE probe_query ADD COLUMN error_sentence TEXT NULL COMMENT 'JSON of error';
ALTER TABLE statement_fetch ADD COLUMN detail_sentence TEXT NULL COMMENT 'JSON of detail';
ALTER TABLE saga_instance ADD COLUMN last_error_sentence TEXT NULL COMMENT 'JSON of last_error';
ALTER TABLE saga_log ADD COLUMN last_error_sentence TEXT NULL COMMENT 'JSON of last_error';
ALTER TABLE saga_note ADD COLUMN detail_sentence TEXT NULL COMMENT 'JSON of detail';
ALTER TABLE compensation_dead_letter ADD COLUMN last_error_sentence TEXT NULL COMMENT 'JSON of last_error';
ALTER TABLE task_probe ADD COLUMN detail_sentence TEXT NULL COMMENT 'JSON of detail';
