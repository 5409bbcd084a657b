package tallygate.gateway.selection;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.SelectionUpdates;

/**
 * Stores, in {@code payment_selection}, whether each route with a {@code select} condition takes a payment, so that its
 * later events go to the same routes. A payment is identified here by the list of its tasks, oldest first, including
 * deleted ones. The row of its first task holds the decisions and serves as their lock. Every method may throw
 * {@link tallygate.gateway.runtime.StoreException}.
 */
public final class SelectionStore {
    private static final Pattern DECISION = Pattern.compile("([^,=]+)=([A-Z_]+)");

    private static final MultiRowSql READ =
            MultiRowSql.of("SELECT decisions FROM payment_selection FORCE INDEX (PRIMARY) WHERE task_id IN ((…))", "?");
    private static final String LOCK =
            "INSERT INTO payment_selection (task_id, decisions) VALUES (?, '') ON DUPLICATE KEY UPDATE task_id ="
                    + " task_id";
    private static final String WRITE = "UPDATE payment_selection SET decisions = ? WHERE task_id = ?";

    private final Transactor database;
    private final LaneIds lanes;

    public SelectionStore(Transactor database, LaneIds lanes) {
        this.lanes = lanes;
        this.database = database;
    }

    /** By route. */
    public Map<String, Decision> decisions(List<TaskId> payment) {
        return payment.isEmpty() ? Map.of() : database.read("read selection", session -> read(session, payment));
    }

    /**
     * Replaces the decisions under the payment's lock. A route that becomes selected gets the tasks that it had
     * ignored.
     *
     * @param presentName of the route that a task names
     * @return the decisions from before the change
     */
    public Map<String, Decision> change(
            List<TaskId> payment,
            BiFunction<TaskId, String, String> presentName,
            UnaryOperator<Map<String, Decision>> change) {
        return database.transaction("select routes", session -> {
            Map<String, Decision> before = lock(session, payment);
            Map<String, Decision> after = new TreeMap<>(change.apply(before));
            if (!after.equals(before)) {
                session.update(
                        WRITE,
                        after.entrySet().stream().map(Object::toString).collect(Collectors.joining(",")),
                        payment.getFirst().value());
                SelectionUpdates.select(
                        session,
                        payment,
                        (task, route) -> Optional.of(presentName.apply(task, route))
                                .filter(name -> isSelected(after, name))
                                .map(name -> new LaneIds.Lane(lanes.of(name), name)));
            }
            return before;
        });
    }

    /**
     * Ends a leased task as ignored.
     *
     * @param payment empty if the task belongs to none
     * @return false if the lease is lost or the route has selected the payment meanwhile
     */
    public boolean ignore(Lease lease, String route, List<TaskId> payment) {
        return database.transaction("ignore task", session -> {
            if (!payment.isEmpty() && isSelected(lock(session, payment), route)) {
                return false;
            }
            return SelectionUpdates.decline(session, lease);
        });
    }

    /** Gives a leased webhook for a plugin back to booking, unsent. Does nothing if the lease is lost. */
    public void bookAgain(Lease lease, String route) {
        database.transaction("book webhook again", session -> {
            if (SelectionUpdates.decline(session, lease)) {
                SelectionUpdates.select(
                        session, List.of(lease.id()), (_, _) -> Optional.of(new LaneIds.Lane(lanes.of(route), route)));
            }
            return lease;
        });
    }

    private static Map<String, Decision> lock(JdbcSession session, List<TaskId> payment) throws SQLException {
        session.update(LOCK, payment.getFirst().value());
        return read(session, payment);
    }

    /** A payment that was joined from two has two rows, and a selection in either counts. */
    private static Map<String, Decision> read(JdbcSession session, List<TaskId> payment) throws SQLException {
        Map<String, Decision> decisions = new TreeMap<>();
        Batches.forEach(session, READ, payment, row -> {
            for (Matcher found = DECISION.matcher(row.getString("decisions")); found.find(); ) {
                decisions.merge(
                        found.group(1),
                        Decision.valueOf(found.group(2)),
                        (one, other) -> one.isSelected() ? one : other);
            }
        });
        return decisions;
    }

    private static boolean isSelected(Map<String, Decision> decisions, String route) {
        return decisions.getOrDefault(route, Decision.NOT_SELECTED).isSelected();
    }
}
