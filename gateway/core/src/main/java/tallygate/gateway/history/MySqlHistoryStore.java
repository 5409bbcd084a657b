package tallygate.gateway.history;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;

/**
 * Stores the hourly counts of each endpoint and route for the console's charts. Each bucket of a {@link Histogram} is a
 * column, so that one statement adds the counts of all routes without reading them.
 */
public final class MySqlHistoryStore implements HistoryStore {
    /** The ends of the column names, in the order of {@link Histogram#BOUNDS}. */
    private static final List<String> BUCKETS =
            List.of("5ms 10ms 20ms 50ms 100ms 200ms 500ms 1s 2s 5s 10s 20s 1m 2m 5m 10m 20m 1h 2h 6h 1d 7d".split(" "));

    private static final List<String> RESPONSE_COLUMNS =
            BUCKETS.stream().map("response_"::concat).toList();
    private static final List<String> DELAY_COLUMNS =
            BUCKETS.stream().map("delay_"::concat).toList();

    /**
     * Records a process's latest batch number. It changes no row for a batch that was added before, which is then
     * skipped. Assignments are made from left to right.
     */
    private static final String ADVANCE_WRITER = """
        INSERT INTO history_writer (writer, batch, written_at) VALUES (?, ?, UTC_TIMESTAMP(3))
            ON DUPLICATE KEY UPDATE written_at = IF(VALUES(batch) > batch, VALUES(written_at), written_at),
               batch = GREATEST(batch, VALUES(batch))
        """;

    private static final String TIME_AGO = "SELECT UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND AS at";

    private static final MultiRowSql ADD_ENDPOINTS =
            adding("endpoint_hour", "endpoint", List.of("accepted", "duplicates", "rejected"));
    private static final MultiRowSql ADD_ROUTES = adding(
            "route_hour",
            "route",
            Stream.of(List.of("failed_attempts"), RESPONSE_COLUMNS, DELAY_COLUMNS)
                    .flatMap(List::stream)
                    .toList());

    private static final String ONE_ENDPOINT =
            "SELECT * FROM endpoint_hour FORCE INDEX (PRIMARY) WHERE endpoint = ? AND hour_start >= ? AND hour_start <"
                    + " ?";
    private static final String ALL_ENDPOINTS =
            "SELECT * FROM endpoint_hour FORCE INDEX (k_hour) WHERE hour_start >= ? AND hour_start < ?";
    private static final String ONE_ROUTE =
            "SELECT * FROM route_hour FORCE INDEX (PRIMARY) WHERE route = ? AND hour_start >= ? AND hour_start < ?";
    private static final String ALL_ROUTES =
            "SELECT * FROM route_hour FORCE INDEX (k_hour) WHERE hour_start >= ? AND hour_start < ?";

    private static final String PURGE_ENDPOINTS = """
        DELETE FROM endpoint_hour WHERE hour_start < UTC_TIMESTAMP() - INTERVAL ? DAY ORDER BY hour_start LIMIT ?
        """;
    private static final String PURGE_ROUTES = """
        DELETE FROM route_hour WHERE hour_start < UTC_TIMESTAMP() - INTERVAL ? DAY ORDER BY hour_start LIMIT ?
        """;
    private static final String PURGE_WRITERS = """
        DELETE FROM history_writer WHERE written_at < UTC_TIMESTAMP() - INTERVAL ? DAY ORDER BY writer LIMIT ?
        """;

    private final Transactor transactor;

    public MySqlHistoryStore(Transactor transactor) {
        this.transactor = transactor;
    }

    private static MultiRowSql adding(String table, String name, List<String> counts) {
        String sums = counts.stream()
                .map(column -> "%1$s = %1$s + VALUES(%1$s)".formatted(column))
                .collect(Collectors.joining(", "));
        return MultiRowSql.of(
                "INSERT INTO %s (%s, hour_start, %s) VALUES (…) ON DUPLICATE KEY UPDATE %s"
                        .formatted(table, name, String.join(", ", counts), sums),
                "(?, ?" + ", ?".repeat(counts.size()) + ")");
    }

    @Override
    public void add(long writer, long number, Duration age, Traffic traffic) {
        transactor.transaction("add history", session -> {
            Instant hour =
                    session.prepare(TIME_AGO, age).one(row -> row.instant("at")).truncatedTo(ChronoUnit.HOURS);
            if (session.update(ADVANCE_WRITER, writer, number) == 0) {
                return false;
            }
            Batches.update(session, ADD_ENDPOINTS, inLockOrder(traffic.endpoints()), (to, endpoint) -> {
                EndpointCounts counts = endpoint.getValue();
                to.addAll(endpoint.getKey(), hour, counts.accepted(), counts.duplicates(), counts.rejected());
            });
            Batches.update(session, ADD_ROUTES, inLockOrder(traffic.routes()), (to, route) -> {
                to.addAll(route.getKey(), hour, route.getValue().failedAttempts());
                bind(to, route.getValue().responseTimes());
                bind(to, route.getValue().delays());
            });
            return true;
        });
    }

    private static <T> List<Map.Entry<String, T>> inLockOrder(Map<String, T> byName) {
        return List.copyOf(new TreeMap<>(byName).entrySet());
    }

    private static void bind(Params to, Histogram histogram) throws SQLException {
        for (long count : histogram.counts()) {
            to.add(count);
        }
    }

    @Override
    public List<HourRow<EndpointCounts>> endpoints(Optional<String> endpoint, Instant from, Instant until) {
        Row.Mapper<HourRow<EndpointCounts>> mapper = row -> new HourRow<>(
                row.getString("endpoint"),
                row.instant("hour_start"),
                new EndpointCounts(row.getLong("accepted"), row.getLong("duplicates"), row.getLong("rejected")));
        return endpoint.isPresent()
                ? transactor.list("history of an endpoint", mapper, ONE_ENDPOINT, endpoint, from, until)
                : transactor.list("history of all endpoints", mapper, ALL_ENDPOINTS, from, until);
    }

    @Override
    public List<HourRow<RouteCounts>> routes(Optional<String> route, Instant from, Instant until) {
        Row.Mapper<HourRow<RouteCounts>> mapper = row -> new HourRow<>(
                row.getString("route"),
                row.instant("hour_start"),
                new RouteCounts(row.getLong("failed_attempts"), read(row, RESPONSE_COLUMNS), read(row, DELAY_COLUMNS)));
        return route.isPresent()
                ? transactor.list("history of a route", mapper, ONE_ROUTE, route, from, until)
                : transactor.list("history of all routes", mapper, ALL_ROUTES, from, until);
    }

    private static Histogram read(Row row, List<String> columns) throws SQLException {
        long[] counts = new long[columns.size()];
        for (int i = 0; i < counts.length; i++) {
            counts[i] = row.getLong(columns.get(i));
        }
        return Histogram.ofCounts(counts);
    }

    @Override
    public int purge(int rowsMax) {
        return transactor.autocommit("purge history", session -> {
            int deleted = session.update(PURGE_ENDPOINTS, KEPT_FOR.toDays(), rowsMax)
                    + session.update(PURGE_ROUTES, KEPT_FOR.toDays(), rowsMax);
            // A writer's row is about as old as the last hour that it wrote, and has no index to find it by.
            return deleted == 0 ? 0 : deleted + session.update(PURGE_WRITERS, KEPT_FOR.toDays(), rowsMax);
        });
    }
}
