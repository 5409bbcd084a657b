CREATE TABLE IF NOT EXISTS orders (
  order_no   VARCHAR(64) PRIMARY KEY,
  currency   CHAR(3) NOT NULL,
  state      VARCHAR(16) NOT NULL DEFAULT 'placed',
  paid_minor BIGINT NOT NULL DEFAULT 0
);
CREATE TABLE IF NOT EXISTS stock (goods VARCHAR(64) PRIMARY KEY, available INT NOT NULL);
CREATE TABLE IF NOT EXISTS coupon (code VARCHAR(64) PRIMARY KEY, used_by VARCHAR(64) NULL UNIQUE);
CREATE TABLE IF NOT EXISTS wallet (customer VARCHAR(64) PRIMARY KEY, balance_minor BIGINT NOT NULL);

CREATE TABLE IF NOT EXISTS applied_effect (
  idempotency_key BYTEA PRIMARY KEY,
  applied_at      TIMESTAMPTZ NOT NULL DEFAULT now()
);
CREATE TABLE IF NOT EXISTS saga_guard (
  request_id     VARCHAR(64) PRIMARY KEY,
  status         SMALLINT    NOT NULL,
  compensated_by VARCHAR(64) NOT NULL DEFAULT '',
  visits         INT         NOT NULL DEFAULT 1,
  response       TEXT        NULL,
  created_at     TIMESTAMPTZ NOT NULL DEFAULT now()
);

-- Something to sell.
INSERT INTO stock VALUES ('tea', 100) ON CONFLICT DO NOTHING;
INSERT INTO coupon (code) VALUES ('NEW') ON CONFLICT DO NOTHING;
INSERT INTO wallet VALUES ('alice', 10000) ON CONFLICT DO NOTHING;
