package tallygate.gateway.schema;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.runtime.StoreException;

/**
 * Holds a migration back while nodes of a version before 0.13.0 run.
 *
 * <p>A node has stopped if it has released its lease. An expired lease proves nothing, because every lease expires
 * during an outage of the database, and its node then takes a new one. So a node that has not released its lease counts
 * as stopped only after this class has watched it for a whole lease period, and has seen no renewal.
 */
public final class OlderNodes {
    private static final Logger log = LoggerFactory.getLogger(OlderNodes.class);

    public static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** The lease period of 30 s. Counting polls leaves out any time in which the database did not answer. */
    static final int POLLS_PER_LEASE = 60;

    /** A renewal sets both times at once, and a release sets only the end. */
    private static final String UNRELEASED = """
        SELECT incarnation, CONCAT(name, ' (', version, ')') AS description, heartbeat_at
          FROM node
         WHERE lease_until > UTC_TIMESTAMP(3) OR lease_until = heartbeat_at + INTERVAL 30 SECOND
         ORDER BY node
        """;

    private static final String IS_READ_ONLY = "SELECT 1 FROM DUAL WHERE @@global.read_only";

    /** What the caller does between two polls. */
    @FunctionalInterface
    public interface Waiter {
        /**
         * Returns after {@link #POLL_INTERVAL}, or throws to end the migration.
         *
         * @param nodes the names and versions of those that may run
         * @param isAnyAlive one of them has renewed its lease since the previous poll
         */
        void pause(List<String> nodes, boolean isAnyAlive) throws InterruptedException;
    }

    /** For commands: waits out the leases of nodes that were killed, and refuses as soon as a node proves to be alive. */
    public static final Waiter REFUSE_IF_ALIVE = (nodes, isAnyAlive) -> {
        if (isAnyAlive) {
            throw new StoreException(
                    StoreException.Kind.REFUSED,
                    "this command would migrate the database, but nodes of an older version still run: "
                            + String.join(", ", nodes)
                            + ". Finish the upgrade first, or use their version's command. Nothing was done");
        }
        Thread.sleep(POLL_INTERVAL);
    };

    private record Lease(long incarnation, String description, Instant renewedAt) {}

    private final JdbcSession session;
    private final Waiter waiter;

    /** By each lease as it was last renewed, how many polls have found it unchanged. */
    private final Map<Lease, Integer> quietPolls = new HashMap<>();

    OlderNodes(JdbcSession session, Waiter waiter) {
        this.session = session;
        this.waiter = waiter;
    }

    /** Returns once no older node runs, or another new node has applied the script, whose lease this one then sees. */
    void awaitStop(MigrationScript script) throws SQLException, InterruptedException {
        for (int poll = 0; ; poll++) {
            List<Lease> leases = session.prepare(UNRELEASED)
                    .list(row -> new Lease(
                            row.getLong("incarnation"), row.getString("description"), row.instant("heartbeat_at")));
            boolean isAnyAlive = poll > 0 && !quietPolls.keySet().containsAll(leases);
            quietPolls.keySet().retainAll(leases);
            // No node can renew on a read-only server.
            boolean canRenew = !session.prepare(IS_READ_ONLY).exists();
            leases.forEach(lease -> quietPolls.merge(lease, 0, (polls, _) -> canRenew ? polls + 1 : 0));
            List<String> running = leases.stream()
                    .filter(lease -> quietPolls.getOrDefault(lease, 0) < POLLS_PER_LEASE)
                    .map(Lease::description)
                    .toList();
            if (running.isEmpty() || SchemaState.isApplied(session, script)) {
                return;
            }
            if (poll % POLLS_PER_LEASE == 0) {
                log.warn(
                        "event=WAITING_FOR_OLDER_NODES nodes={} This version never runs beside an older one. It"
                            + " migrates the database once these nodes have stopped, or have not renewed their leases"
                            + " for 30 s. To finish the upgrade, take a backup, which is the only way back, and stop"
                            + " them. With Compose, this release's update.sh does both; with Helm, set stopOldPods."
                            + " See upgrade.md",
                        running);
            }
            waiter.pause(running, isAnyAlive);
        }
    }
}
