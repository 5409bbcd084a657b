package tallygate.gateway.database;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.json.PlainJson;

/**
 * Detects a restored database. A node keeps the ids of the newest task, saga and audit row outside the database. If one
 * of them is gone at its next start, the data was restored, and the node starts with its routes paused.
 */
public final class RestoreEvidence {
    /** The result key is random, and made once for each installation. */
    private static final String INSTALLATION = "(SELECT LEFT(SHA2(secret, 256), 16) FROM result_key WHERE id = 1)";

    private static final String NEWEST = """
        SELECT COALESCE(%s, '') AS installation, UTC_TIMESTAMP(3) AS now, (SELECT MAX(id) FROM async_task) AS task,
               (SELECT MAX(id) FROM saga_instance) AS saga, (SELECT MAX(id) FROM audit_log) AS audit
        """.formatted(INSTALLATION);

    /**
     * Finds a row if the same installation lacks a remembered id. That proves nothing if a node has run since:
     * retention may have deleted the task, or that node has dealt with the restore already. A command is no node.
     */
    private static final String HAS_LOST = """
        SELECT 1 FROM DUAL
         WHERE %s = ?
           AND NOT EXISTS (SELECT 1 FROM node WHERE name NOT LIKE 'command/%%' AND heartbeat_at > CAST(? AS DATETIME(3)))
           AND (? <> 0 AND NOT EXISTS (SELECT 1 FROM async_task WHERE id = ?)
                OR ? > (SELECT COALESCE(MAX(id), 0) FROM saga_instance)
                OR ? > (SELECT COALESCE(MAX(id), 0) FROM audit_log))
        """.formatted(INSTALLATION);

    /**
     * The ids of the newest rows; 0 for none.
     *
     * @param at by the database's clock
     */
    public record Seen(String installation, Instant at, long task, long saga, long audit) {
        /** @throws java.time.DateTimeException if the JSON is not from {@link #json} */
        public static Seen of(JsonNode json) {
            return new Seen(
                    json.path("installation").asText(),
                    Instant.parse(json.path("at").asText()),
                    json.path("task").asLong(),
                    json.path("saga").asLong(),
                    json.path("audit").asLong());
        }

        public String json() {
            return PlainJson.MAPPER
                    .createObjectNode()
                    .put("installation", installation)
                    .put("at", at.toString())
                    .put("task", task)
                    .put("saga", saga)
                    .put("audit", audit)
                    .toString();
        }

        /** Whether both name the same rows, whenever they were read. */
        public boolean hasRowsOf(Seen other) {
            return equals(new Seen(other.installation, at, other.task, other.saga, other.audit));
        }
    }

    private final Transactor transactor;

    RestoreEvidence(Transactor transactor) {
        this.transactor = transactor;
    }

    public Seen read() {
        return transactor.read(
                "find the newest rows",
                session -> session.prepare(NEWEST)
                        .one(row -> new Seen(
                                row.getString("installation"),
                                row.instant("now"),
                                row.getLong("task"),
                                row.getLong("saga"),
                                row.getLong("audit"))));
    }

    public boolean hasLost(Seen seen) {
        return transactor.exists(
                "look for lost rows",
                HAS_LOST,
                seen.installation(),
                seen.at(),
                seen.task(),
                seen.task(),
                seen.saga(),
                seen.audit());
    }

    /** Restored sessions may belong to users who have been disabled since. */
    public void endSessions() {
        transactor.update("end all sessions", "DELETE FROM user_session");
    }
}
