ALTER TABLE async_task ADD COLUMN is_resend BOOLEAN NOT NULL DEFAULT FALSE COMMENT 'an operator sends it again after its receiver has accepted it';

-- The orders that a discrepancy concerns besides its own biz_id, where no other table lists them.
CREATE TABLE discrepancy_order (
  order_id       VARBINARY(255) NOT NULL,
  discrepancy_id BIGINT         NOT NULL,
  PRIMARY KEY (order_id, discrepancy_id),
  KEY k_discrepancy (discrepancy_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

ALTER TABLE stuck_entry ADD KEY k_task (task_id);

-- What a rejected request says about a payment. Nothing here is verified.
ALTER TABLE rejected_callback
  ADD COLUMN claim        TINYINT        NOT NULL DEFAULT 0 COMMENT '0 not read yet, 1 no payment or no longer missing, 2 probably forged, 3 probably genuine',
  ADD COLUMN source       VARBINARY(255) NULL,
  ADD COLUMN event_id     VARBINARY(255) NULL,
  ADD COLUMN effect_key   VARBINARY(255) NULL,
  ADD COLUMN order_id     VARBINARY(255) NULL,
  ADD COLUMN delta_minor  BIGINT         NULL,
  ADD COLUMN currency     VARCHAR(16)    NULL,
  ADD KEY k_claim (claim),
  ADD KEY k_event (event_id),
  ADD KEY k_order (order_id);
