-- The sums of a past hour's entries, so that a month's totals need not read them. Derived from ledger_entry.
CREATE TABLE ledger_hour_sum (
  hour_number INT            NOT NULL,
  is_test     BOOLEAN        NOT NULL,
  account     VARBINARY(255) NOT NULL,
  currency    VARCHAR(16)    NOT NULL,
  kind        VARCHAR(32)    NOT NULL,
  delta_sign  TINYINT        NOT NULL COMMENT '-1, 0 or 1',
  total       DECIMAL(30)    NOT NULL,
  entries     BIGINT         NOT NULL,
  PRIMARY KEY (hour_number, is_test, account, currency, kind, delta_sign),
  KEY k_kind (kind, delta_sign, is_test, hour_number)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

ALTER TABLE ledger_hour
  ADD COLUMN is_summed BOOLEAN NOT NULL DEFAULT FALSE COMMENT 'its rows of ledger_hour_sum are current',
  ADD COLUMN last_entered_at DATETIME(3) NOT NULL DEFAULT '1970-01-01' COMMENT 'of any entry that the hour has had, once it is summed';

ALTER TABLE ledger_hour ADD KEY k_summed (is_summed, hour_number), ADD KEY k_entered (last_entered_at), ALGORITHM = INPLACE, LOCK = NONE;

UPDATE ledger_hour SET refresh_at = UTC_TIMESTAMP(3);
