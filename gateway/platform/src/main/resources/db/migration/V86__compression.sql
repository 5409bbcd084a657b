ALTER TABLE async_task ADD COLUMN compression TINYINT NOT NULL DEFAULT 0
  COMMENT '1: payload holds target, headers, body and content together, compressed with zstd before any encryption';
ALTER TABLE payment ADD COLUMN compression TINYINT NOT NULL DEFAULT 0 COMMENT '1: state is compressed with zstd';
