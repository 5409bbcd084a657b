package tallygate.gateway.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;

/**
 * The database server's performance and durability settings, and the index size per task.
 *
 * @param syncsEachCommit innodb_flush_log_at_trx_commit is 1
 * @param binlogIsSynced there is no binary log, or sync_binlog is 1
 * @param indexBytesEach the approximate size of the secondary indexes per task
 */
record ServerSettings(boolean syncsEachCommit, boolean binlogIsSynced, long bufferPoolBytes, long indexBytesEach) {
    private static final String VARIABLES = """
        SELECT @@GLOBAL.innodb_flush_log_at_trx_commit AS flush, @@GLOBAL.log_bin AS log_bin,
               @@GLOBAL.sync_binlog AS sync_binlog, @@GLOBAL.innodb_buffer_pool_size AS pool
        """;

    private static final String INDEXES = """
        SELECT index_length AS bytes, table_rows AS tasks
          FROM information_schema.tables
         WHERE table_schema = DATABASE() AND table_name = 'async_task'
        """;

    static ServerSettings read(BenchDatabase database, LoadTools tools) throws InterruptedException {
        database.query(tools, "ANALYZE TABLE async_task");
        Map<String, Long> values = new HashMap<>();
        for (String sql : new String[] {VARIABLES, INDEXES}) {
            JsonNode row = database.query(tools, sql).path(0);
            row.properties()
                    .forEach(column ->
                            values.put(column.getKey(), column.getValue().asLong()));
        }
        long tasks = values.getOrDefault("tasks", 0L);
        return new ServerSettings(
                values.getOrDefault("flush", 0L) == 1,
                values.getOrDefault("log_bin", 0L) == 0 || values.getOrDefault("sync_binlog", 0L) == 1,
                values.getOrDefault("pool", 0L),
                tasks == 0 ? 0 : values.getOrDefault("bytes", 0L) / tasks);
    }

    /** How many tasks' indexes fit in the buffer pool; 0 if unknown. Beyond that, inserts read from disk. */
    long tasksInPool() {
        return indexBytesEach == 0 ? 0 : bufferPoolBytes / indexBytesEach;
    }
}
