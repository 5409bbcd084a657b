CREATE TABLE IF NOT EXISTS orders (
  order_no   VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PRIMARY KEY,
  currency   CHAR(3) NOT NULL,
  state      VARCHAR(16) NOT NULL DEFAULT 'placed',
  paid_minor BIGINT NOT NULL DEFAULT 0
) ENGINE = InnoDB;
CREATE TABLE IF NOT EXISTS applied_effect (
  idempotency_key VARBINARY(128) NOT NULL PRIMARY KEY,
  applied_at      DATETIME(3)    NOT NULL DEFAULT (UTC_TIMESTAMP(3))
) ENGINE = InnoDB;

CREATE TABLE IF NOT EXISTS stock (goods VARCHAR(64) PRIMARY KEY, available INT NOT NULL) ENGINE = InnoDB;
CREATE TABLE IF NOT EXISTS coupon (code VARCHAR(64) PRIMARY KEY, used_by VARCHAR(64) NULL UNIQUE) ENGINE = InnoDB;
CREATE TABLE IF NOT EXISTS wallet (customer VARCHAR(64) PRIMARY KEY, balance_minor BIGINT NOT NULL) ENGINE = InnoDB;
CREATE TABLE IF NOT EXISTS saga_guard (
  request_id     VARBINARY(64) NOT NULL PRIMARY KEY,
  status         TINYINT       NOT NULL,
  compensated_by VARBINARY(64) NOT NULL DEFAULT '',
  visits         INT           NOT NULL DEFAULT 1,
  response       MEDIUMTEXT    NULL,
  created_at     DATETIME(3)   NOT NULL DEFAULT CURRENT_TIMESTAMP(3),
  KEY k_created (created_at)
) ENGINE = InnoDB;

-- Something to sell.
INSERT IGNORE INTO stock VALUES ('tea', 100);
INSERT IGNORE INTO coupon (code) VALUES ('NEW');
INSERT IGNORE INTO wallet VALUES ('alice', 10000);
