package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;

/** Maps routes to small permanent ids, shared by all nodes through the {@code lane} table. */
public final class LaneIds {
    private static final String FIND = "SELECT lane FROM lane WHERE route = ?";
    private static final String ALL = "SELECT lane, route FROM lane ORDER BY lane";
    private static final String NEXT = "SELECT COALESCE(MAX(lane), 0) + 1 FROM lane";
    private static final String ADD =
            "INSERT INTO lane (lane, route) VALUES (?, ?) ON DUPLICATE KEY UPDATE lane = lane";
    private static final int MAX_ATTEMPTS = 10;
    private static final int MAX_UNCONFIGURED = 10_000;
    /** No node claims from it. */
    public static final int OTHER = Short.MAX_VALUE;

    /** Events wait here until the ledger has booked them. No worker claims from it. */
    public static final int BOOKING = OTHER - 1;

    private final Transactor transactor;
    private final Map<String, Integer> known = new ConcurrentHashMap<>();

    public LaneIds(Transactor transactor) {
        this.transactor = transactor;
    }

    /** Returns the route's lane id, assigning one if the route is new. */
    public int of(String route) {
        Integer lane = known.get(route);
        if (lane != null) {
            return lane;
        }
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            int found = transactor.read("lane", session -> findOrAdd(session, route));
            if (found > 0) {
                known.put(route, found);
                return found;
            }
        }
        throw new StoreException(
                StoreException.Kind.TRANSIENT, "lane: id assignment lost " + MAX_ATTEMPTS + " races with other nodes");
    }

    /** @return 0 when another node took the number first */
    private static int findOrAdd(JdbcSession session, String route) throws SQLException {
        int found = find(session, route);
        if (found == 0) {
            session.update(ADD, next(session), route);
            found = find(session, route);
        }
        return found;
    }

    private static int next(JdbcSession session) throws SQLException {
        return (int) session.prepare(NEXT).number();
    }

    private static int find(JdbcSession session, String route) throws SQLException {
        return session.prepare(FIND, route).first(row -> row.getInt("lane")).orElse(0);
    }

    /** A lane and its route. */
    public record Lane(int number, String route) {}

    /** For unconfigured routes. Bounded, so that bad inserts exhaust neither ids nor memory. */
    int ofUnconfigured(String route) {
        Integer lane = known.get(route);
        if (lane != null) {
            return lane;
        }
        boolean hasCapacity = transactor.read("lane", session -> next(session) <= MAX_UNCONFIGURED);
        return hasCapacity ? of(route) : OTHER;
    }

    /** All lanes except lane 0, which holds unassigned tasks. */
    public static List<Lane> all(JdbcSession session) throws SQLException {
        return session.prepare(ALL).list(row -> new Lane(row.getInt("lane"), row.getString("route")));
    }
}
