-- Sagas and responses are encrypted like payloads. An empty value is empty under any key.
ALTER TABLE saga_instance ADD COLUMN payload_key INT NOT NULL DEFAULT 0 COMMENT 'of payload; see table payload_key; 0: not encrypted';
ALTER TABLE saga_log ADD COLUMN payload_key INT NOT NULL DEFAULT 0 COMMENT 'of response; see table payload_key; 0: not encrypted';

ALTER TABLE response_form
  MODIFY form VARBINARY(700) NOT NULL COMMENT '* stands for all forms beyond the tenth',
  ADD COLUMN payload_key INT NOT NULL DEFAULT 0 COMMENT 'of form; see table payload_key; 0: not encrypted';

ALTER TABLE doubted_response
  MODIFY sample VARBINARY(1300) NOT NULL DEFAULT '' COMMENT 'the start of the body, masked; emptied with the payload',
  ADD COLUMN payload_key INT NOT NULL DEFAULT 0 COMMENT 'of sample; see table payload_key; 0: not encrypted';
