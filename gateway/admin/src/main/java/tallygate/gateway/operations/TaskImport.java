package tallygate.gateway.operations;

import java.sql.SQLException;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.IdWindow;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Transactor;

/**
 * Imports tasks from a table of the merchant's previous system.
 *
 * <p>Copies rows inside the database, a bounded range of ids at a time.
 */
public final class TaskImport {
    /** Ids as UTF-8 bytes, whatever charset the table has. */
    private static final String EVENT_ID = "CAST(CONVERT(l.event_id USING utf8mb4) AS BINARY)";

    /**
     * The source table and how to map it.
     *
     * @param table {@code name} or {@code database.name}, readable by the gateway's database user
     * @param source the account under which event ids are remembered
     * @param route where the tasks go; empty: each goes to the route named like its biz_type
     * @param zone the offset of the table's times, as {@code +08:00}
     * @param runsProcessing whether rows that were processing run again; otherwise they are held, since their outcome
     *     is unknown
     */
    public record Origin(String table, String source, String route, String zone, boolean runsProcessing) {
        public Origin {
            if (!table.matches("[A-Za-z0-9_]{1,64}(\\.[A-Za-z0-9_]{1,64})?")) {
                throw new IllegalArgumentException("a table is NAME or DATABASE.NAME, got " + table);
            }
            if (!zone.matches("[+-](0\\d|1[0-4]):[0-5]\\d")) {
                throw new IllegalArgumentException("a zone is an offset as +08:00, got " + zone);
            }
        }
    }

    /**
     * The committed result of one chunk.
     *
     * @param lastId the source id after which the next chunk starts
     * @param seen rows of the table
     * @param added rows that are new here
     */
    public record Chunk(long lastId, int seen, int added) {}

    private final Transactor transactor;
    private final PayloadCipher cipher;

    public TaskImport(Transactor transactor, PayloadCipher cipher) {
        this.cipher = cipher;
        this.transactor = transactor;
    }

    /** A table name cannot be bound, so {@link Origin} validates it. */
    private static String table(Origin origin) {
        return "`" + origin.table().replace(".", "`.`") + "`";
    }

    /** Processing rows are held with an unknown outcome unless they are to run again. Others keep their status. */
    private static String insert(Origin origin) {
        String held = origin.runsProcessing() ? "FALSE" : "l.status = {task.processing}";
        return """
            INSERT INTO async_task (source, route, biz_type, biz_id, event_id, payload, status, retry_count, wait_reason,
                                    last_outcome, last_error, next_retry_time, created_at, updated_at)
            SELECT ?, %3$s, l.biz_type, CAST(CONVERT(l.biz_id USING utf8mb4) AS BINARY), %1$s,
                   CAST(l.payload AS CHAR CHARACTER SET utf8mb4), IF(l.status = {task.processing}, {task.pending}, l.status), l.retry_count,
                   IF(%2$s, {wait.held}, {wait.none}), IF(l.status = {task.processing}, {outcome.unknown}, {outcome.none}), l.last_error,
                   IF(%2$s, UTC_TIMESTAMP(3) + INTERVAL 73000 DAY,
                      COALESCE(CONVERT_TZ(l.next_retry_time, ?, '+00:00'), UTC_TIMESTAMP(3))),
                   CONVERT_TZ(l.created_at, ?, '+00:00'), CONVERT_TZ(l.updated_at, ?, '+00:00')
              FROM %4$s l
             WHERE l.id > ? AND l.id <= ? AND l.status BETWEEN {task.pending} AND {task.compensated}
             ORDER BY l.event_id
            ON DUPLICATE KEY UPDATE async_task.id = async_task.id
            """.formatted(EVENT_ID, held, origin.route().isEmpty() ? "l.biz_type" : "?", table(origin));
    }

    /**
     * Imports the rows after an id. Existing event ids are left unchanged.
     *
     * @return a chunk with no rows seen at the end of the table
     */
    public Chunk take(Origin origin, long afterId, int rowsMax) {
        return transactor.transaction("import tasks", session -> {
            IdWindow window = window(session, origin, afterId, rowsMax);
            if (window.isEmpty()) {
                return new Chunk(0, 0, 0);
            }
            Params params = session.prepare(insert(origin), IdColumns.column(origin.source()));
            if (!origin.route().isEmpty()) {
                params.add(origin.route());
            }
            int added = params.addAll(origin.zone(), origin.zone(), origin.zone(), afterId, window.lastId())
                    .update();
            session.update(
                    """
                    INSERT INTO task_import_mark (source, newest_at)
                    SELECT ?, COALESCE(CONVERT_TZ(MAX(l.created_at), ?, '+00:00'), UTC_TIMESTAMP(3)) FROM %s l WHERE l.id > ? AND l.id <= ?
                        ON DUPLICATE KEY UPDATE newest_at = GREATEST(task_import_mark.newest_at, VALUES(newest_at))
                    """.formatted(table(origin)),
                    IdColumns.column(origin.source()),
                    origin.zone(),
                    afterId,
                    window.lastId());
            long lost = missing(session, origin, afterId, window.lastId());
            if (lost != 0) {
                // A key other than the event id collided, or a status is invalid.
                throw new IllegalStateException(lost + " rows of " + origin.table() + " with ids above " + afterId
                        + " were not imported, rolled back: run it again; if that fails too, look for statuses"
                        + " other than 0 to 4");
            }
            encrypt(session, origin, afterId, window.lastId());
            return new Chunk(window.lastId(), window.rows(), added);
        });
    }

    /** How many rows the table has and how many of them are not here yet. */
    public Chunk look(Origin origin) {
        return transactor.read("preview import", session -> {
            IdWindow all = window(session, origin, Long.MIN_VALUE, Integer.MAX_VALUE);
            return new Chunk(all.lastId(), all.rows(), (int) missing(session, origin, Long.MIN_VALUE, Long.MAX_VALUE));
        });
    }

    private static IdWindow window(JdbcSession session, Origin origin, long afterId, int rowsMax) throws SQLException {
        String sql = "SELECT COALESCE(MAX(w.id), 0) AS last_id, COUNT(*) AS total FROM (SELECT id FROM " + table(origin)
                + " WHERE id > ? ORDER BY id LIMIT ?) w";
        return session.prepare(sql, afterId, rowsMax).one(IdWindow::read);
    }

    private void encrypt(JdbcSession session, Origin origin, long afterId, long lastId) throws SQLException {
        String sql =
                "SELECT t.id FROM " + table(origin) + " l STRAIGHT_JOIN async_task t ON t.source = ? AND t.event_id = "
                        + EVENT_ID + " WHERE l.id > ? AND l.id <= ? AND t.payload_key = 0";
        for (long id : session.prepare(sql, IdColumns.column(origin.source()), afterId, lastId)
                .list(row -> row.getLong("id"))) {
            PayloadRows.CONTENT.encrypt(session, cipher, new ContentColumn.Range(id - 1, id));
        }
    }

    private static long missing(JdbcSession session, Origin origin, long afterId, long lastId) throws SQLException {
        String sql = "SELECT COUNT(*) FROM " + table(origin)
                + " l WHERE l.id > ? AND l.id <= ? AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.source = ? AND"
                + " t.event_id = " + EVENT_ID + ")";
        return session.prepare(sql, afterId, lastId, IdColumns.column(origin.source()))
                .number();
    }
}
