package tallygate.gateway.node;

import java.time.Duration;
import java.util.List;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;

/**
 * Records the gateway's processes, to tell those that crashed. Every method may throw {@link StoreException}.
 *
 * <p>The table {@code node_run}. The table {@code node} cannot tell a crash from a lease that was lost in a database outage.
 */
public final class RunStore {
    private static final String ALIVE = """
        INSERT INTO node_run (id, host, started_at, seen_at) VALUES (?, ?, UTC_TIMESTAMP(3), UTC_TIMESTAMP(3))
            ON DUPLICATE KEY UPDATE seen_at = UTC_TIMESTAMP(3)
        """;

    private static final String STILL_ALIVE = """
        UPDATE node_run SET seen_at = UTC_TIMESTAMP(3) WHERE id = ? AND seen_at >= UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;
    private static final String RUNS = """
        SELECT host, is_stopped, TIMESTAMPDIFF(MICROSECOND, started_at, UTC_TIMESTAMP(3)) DIV 1000 AS started_millis,
               TIMESTAMPDIFF(MICROSECOND, seen_at, UTC_TIMESTAMP(3)) DIV 1000 AS seen_millis
          FROM node_run
        """;

    /**
     * @param startedAgo by the database's clock, like {@code seenAgo}
     * @param isStopped it has stopped cleanly
     */
    public record Run(String host, Duration startedAgo, Duration seenAgo, boolean isStopped) {}

    private final Transactor transactor;

    public RunStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /**
     * Notes that the process runs.
     *
     * @return false if, by the database's clock, it had not done so within {@code expected}
     */
    public boolean recordAlive(long run, String host, Duration expected) {
        return transactor.autocommit("record a running node", session -> {
            boolean isOnTime = session.update(STILL_ALIVE, run, expected) == 1;
            if (!isOnTime) {
                session.update(ALIVE, run, TextColumns.truncate(host, 255));
            }
            return isOnTime;
        });
    }

    public void recordCleanStop(long run) {
        transactor.update(
                "record a clean stop",
                "UPDATE node_run SET is_stopped = TRUE, seen_at = UTC_TIMESTAMP(3) WHERE id = ?",
                run);
    }

    /** Removes the processes that were last seen longer ago. */
    public void forget(Duration age) {
        transactor.update(
                "forget old crashes",
                "DELETE FROM node_run WHERE seen_at < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND",
                age);
    }

    /** All that are not forgotten. */
    public List<Run> runs() {
        return transactor.list(
                "list the nodes' processes",
                row -> new Run(
                        row.getString("host"),
                        Duration.ofMillis(row.getLong("started_millis")),
                        Duration.ofMillis(row.getLong("seen_millis")),
                        row.getBoolean("is_stopped")),
                RUNS);
    }
}
