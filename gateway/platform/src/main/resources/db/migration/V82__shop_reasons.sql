-- What a shop gave as the reason for a failure, if privacy.keys is set. The stored error has the digest in its place.
CREATE TABLE shop_reason (
  task_id     BIGINT          NOT NULL COMMENT '0 for a saga',
  saga_row    BIGINT          NOT NULL COMMENT 'saga_instance.id; 0 for a task',
  digest      BIGINT          NOT NULL COMMENT 'a keyed hash of the reason',
  reason      VARBINARY(2048) NOT NULL,
  payload_key INT             NOT NULL,
  PRIMARY KEY (task_id, saga_row, digest),
  KEY k_digest (digest)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
