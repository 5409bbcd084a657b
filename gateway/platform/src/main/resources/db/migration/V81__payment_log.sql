-- What cannot be derived from the provider's events. A payment has records from the first decision about it on.
CREATE TABLE payment_log (
  payment_key VARBINARY(255) NOT NULL COMMENT 'of the row in table payment that held the payment then',
  seq         INT            NOT NULL COMMENT 'from 1, without gaps',
  logged_at   DATETIME(3)    NOT NULL,
  record      MEDIUMBLOB     NOT NULL COMMENT 'JSON: what one transaction added to payment.state or changed in it; never updated',
  PRIMARY KEY (payment_key, seq)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The restore script of 0.12.0 leaves this table behind, with records of decisions that the restore has taken back.
DELETE FROM payment_log;

-- Payments with a log that have changed, or whose deliveries are under way.
CREATE TABLE payment_check (
  payment_key VARBINARY(255) NOT NULL,
  due_at      DATETIME(3)    NOT NULL COMMENT 'when the ledger check looks at it next',
  PRIMARY KEY (payment_key),
  KEY k_due (due_at)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
