-- The summaries of a day's summed hours in one row, so that a search can skip the whole day. Derived from ledger_hour.
CREATE TABLE ledger_day (
  day_number INT     NOT NULL COMMENT 'days since 1970',
  has_live   BOOLEAN NOT NULL DEFAULT TRUE,
  has_test   BOOLEAN NOT NULL DEFAULT TRUE,
  orders     BLOB    NULL COMMENT 'NULL: too many for one row, so its hours are always searched',
  amounts    BLOB    NULL,
  PRIMARY KEY (day_number)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
