package tallygate.gateway.operations;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.AdminSql;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.TaskRows;

/**
 * Reads one page of a filtered task search. It scans one index from a cursor: by order number if the filter has a
 * prefix, by status and due time if it has a status, and otherwise by arrival. For a status within a time range it
 * scans the smaller of the last two; the cursor records which.
 *
 * <p>The other filters discard rows during the scan. So it stops after a fixed number of rows, and may return a short
 * or empty page with a cursor to go on from.
 */
final class TaskIndexScan {
    private static final Comparator<TaskRow> LATEST_FIRST = Comparator.comparing(TaskRow::nextRetryTime)
            .thenComparingLong(task -> task.id().value())
            .reversed();
    private static final String ZERO = "1970-01-01 00:00:00.000";

    private final JdbcSession session;
    private final TaskSearch search;
    private final List<String> conditions = new ArrayList<>();
    private final List<Object> values = new ArrayList<>();
    /** The arrival time range, as ids. */
    private final long from;

    private final long to;
    private final boolean isByStatus;

    TaskIndexScan(JdbcSession session, TaskSearch search) throws SQLException {
        this.session = session;
        this.search = search;
        TaskSearch.Filter filter = search.filter();
        this.from = search.span().from().map(TaskIds::firstOf).orElse(0L);
        this.to = search.span().to().map(TaskIds::firstOf).orElse(Long.MAX_VALUE);
        this.isByStatus = filter.status().isPresent()
                && filter.orderPrefix().isEmpty()
                && (!hasSpan()
                        || (search.after().isPresent()
                                ? isPosition(search.after().get())
                                : isShorterByStatus()));
        forEachCondition(filter, this::add);
        filter.state().ifPresentOrElse(this::selectState, this::leaveOutUnsent);
        if (!isByStatus) {
            filter.route().ifPresent(route -> add(" AND t.route = ?", route));
            // The "+ 0" keeps the optimizer on the primary key.
            filter.status().ifPresent(status -> add(OperationsSql.IN_STATUS, status.code()));
        } else if (hasSpan()) {
            add(OperationsSql.IN_SPAN, from);
            values.add(to);
        }
    }

    private void selectState(TaskState state) {
        if (state == TaskState.IGNORED) {
            // The flag also finds an ignored task that was rejected, which this filter has always listed.
            add(OperationsSql.IS_IGNORED, PaymentFlag.IGNORED.bit());
        } else {
            add(OperationsSql.IN_STATE, state.word());
        }
    }

    private void leaveOutUnsent() {
        if (search.isDeliveriesOnly()) {
            conditions.add(OperationsSql.NO_SIBLING);
        }
        if (search.isDeliveriesOnly() || search.filter().status().equals(Optional.of(TaskStatus.COMPENSATED))) {
            add(OperationsSql.IS_IGNORED, 0);
        }
    }

    /** Passes on the conditions that no index serves, each with the value of its parameter. */
    static void forEachCondition(TaskSearch.Filter filter, BiConsumer<String, Object> add) {
        filter.endpoint().ifPresent(endpoint -> add.accept(" AND t.endpoint = ?", endpoint));
        filter.provider().ifPresent(provider -> add.accept(" AND t.provider = ?", provider));
        filter.error()
                .ifPresent(text -> add.accept(
                        " AND t.last_error LIKE ?", "%" + escapeLike(text).replace(FailureGroups.OMITTED, "%") + "%"));
        filter.eventType()
                .ifPresent(type ->
                        add.accept(" AND t.event_type LIKE ?", escapeLike(type).replace('*', '%')));
    }

    /** Successful tasks are most of the table. For other statuses, either index may be more selective. */
    private boolean isShorterByStatus() throws SQLException {
        TaskStatus status = search.filter().status().orElseThrow();
        return status != TaskStatus.SUCCESS
                && estimate(session.prepare(OperationsSql.ROWS_IN_STATUS, status.code()))
                        <= OperationsSql.ENTRIES_OF_A_ROW
                                * estimate(session.prepare(OperationsSql.ROWS_IN_SPAN, from, to));
    }

    private static long estimate(Params explain) throws SQLException {
        return explain.first(plan -> plan.getLong("rows")).orElse(0L);
    }

    private boolean hasSpan() {
        return !search.span().equals(TaskSearch.Span.EVER);
    }

    private void add(String condition, Object value) {
        conditions.add(condition);
        values.add(value);
    }

    FoundTasks run() throws SQLException {
        if (search.span().isOfAttempts()) {
            Instant first = search.span().from().orElseThrow();
            Instant end = search.span().to().orElseThrow();
            String lanes = lanes().stream().map(String::valueOf).collect(Collectors.joining(", "));
            long before = search.after().map(TaskIndexScan::number).orElse(Long.MAX_VALUE);
            return page(
                    read(OperationsSql.ATTEMPTED.replace("LANES", lanes), first, end, first, end, before),
                    Optional.empty());
        }
        if (search.filter().orderPrefix().isPresent()) {
            return byOrderPrefix(search.filter().orderPrefix().get().getBytes(StandardCharsets.UTF_8));
        }
        // Try a short scan first, and the full one only if that stops before the page is full.
        int near = OperationsSql.INITIAL_SCAN_FACTOR * search.limit();
        FoundTasks found = isByStatus ? byStatus(near, search.limit() + 1) : byArrival(near);
        if (!found.isBounded()) {
            return found;
        }
        return isByStatus
                ? byStatus(OperationsSql.MAX_SCAN_BY_STATUS, OperationsSql.MIN_SCAN_PER_LANE)
                : byArrival(AdminSql.MAX_SCAN_BY_ARRIVAL);
    }

    /** A position in a scan by status. */
    private record Position(String at, long id) {
        static Position of(Optional<String> cursor) {
            if (cursor.isEmpty()) {
                return new Position("9999-12-31 00:00:00.000", Long.MAX_VALUE);
            }
            int dash = cursor.get().indexOf('-');
            try {
                Instant at = Instant.ofEpochMilli(Long.parseLong(cursor.get().substring(0, Math.max(dash, 0))));
                return new Position(Params.text(at), Long.parseLong(cursor.get().substring(dash + 1)));
            } catch (NumberFormatException _) {
                throw invalidCursor();
            }
        }
    }

    /** The cursor may be that of a search with other filters. */
    private static InvalidArgumentException invalidCursor() {
        return new InvalidArgumentException("after", Sentence.of("error.invalid-cursor"));
    }

    private static boolean isPosition(String cursor) {
        return cursor.indexOf('-') > 0;
    }

    private static String cursor(Instant at, long id) {
        return at.toEpochMilli() + "-" + id;
    }

    /**
     * The status index is ordered within each lane, so this scans a share of every lane and merges the results.
     *
     * @param rows rows to scan across all lanes
     * @param minPerLane the minimum per lane
     */
    private FoundTasks byStatus(int rows, int minPerLane) throws SQLException {
        TaskStatus status = search.filter().status().orElseThrow();
        Position position = Position.of(search.after());
        List<Integer> lanes = lanes();
        List<TaskRow> found = new ArrayList<>();
        Optional<Instant> horizon = Optional.empty();
        boolean discardsRows = search.filter().isSelective()
                || hasSpan()
                || (search.isDeliveriesOnly() && status == TaskStatus.SUCCESS);
        int share = Math.max(minPerLane, rows / lanes.size());
        for (int lane : lanes) {
            Optional<Instant> end = discardsRows ? end(status, lane, position, share) : Optional.empty();
            if (end.isPresent() && horizon.map(end.get()::isAfter).orElse(true)) {
                horizon = end;
            }
            found.addAll(lane(status, lane, position, end.map(Params::text).orElse(ZERO)));
        }
        // The horizon is the latest time at which a lane's scan was cut off. That lane may have unread tasks before it,
        // so older results of the other lanes wait for the next page.
        Optional<Instant> limit = horizon;
        found.removeIf(task -> limit.map(task.nextRetryTime()::isBefore).orElse(false));
        found.sort(LATEST_FIRST);
        return page(found, horizon.map(at -> cursor(at, 0)));
    }

    private FoundTasks page(List<TaskRow> found, Optional<String> end) {
        if (found.size() > search.limit()) {
            TaskRow last = found.get(search.limit() - 1);
            String next = isByStatus
                    ? cursor(last.nextRetryTime(), last.id().value())
                    : last.id().toString();
            return new FoundTasks(found.subList(0, search.limit()), Optional.of(next), false);
        }
        return new FoundTasks(found, end, end.isPresent());
    }

    private List<Integer> lanes() throws SQLException {
        List<Integer> lanes = new ArrayList<>();
        for (LaneIds.Lane lane : LaneIds.all(session)) {
            if (search.filter().route().map(lane.route()::equals).orElse(true)) {
                lanes.add(lane.number());
            }
        }
        if (search.filter().route().isEmpty() || lanes.isEmpty()) {
            lanes.add(0);
            lanes.add(LaneIds.OTHER);
            lanes.add(LaneIds.BOOKING);
        }
        return lanes;
    }

    private Optional<Instant> end(TaskStatus status, int lane, Position start, int rows) throws SQLException {
        return session.prepare(
                        OperationsSql.END_BY_STATUS, status.code(), lane, start.at(), start.at(), start.id(), rows)
                .first(row -> row.instant("next_retry_time"));
    }

    private List<TaskRow> lane(TaskStatus status, int lane, Position start, String end) throws SQLException {
        return read(
                AdminSql::tasksByDueTime,
                OperationsSql.BY_STATUS,
                status.code(),
                lane,
                start.at(),
                start.at(),
                start.id(),
                end);
    }

    /** Reads the filtered tasks of an index range: one more than a page holds, to tell whether another page follows. */
    private List<TaskRow> read(String sql, Object... range) throws SQLException {
        return read(AdminSql::tasks, sql, range);
    }

    private List<TaskRow> read(UnaryOperator<String> select, String sql, Object... range) throws SQLException {
        Params query = session.prepare(select.apply(sql.formatted(String.join("", conditions))), range);
        return TaskRows.read(query.addAll(values.toArray()).addAll(search.limit() + 1));
    }

    private FoundTasks byArrival(int rows) throws SQLException {
        long before = Math.min(search.after().map(TaskIndexScan::number).orElse(Long.MAX_VALUE), to);
        Optional<Long> end = values.isEmpty()
                ? Optional.empty()
                : session.prepare(AdminSql.END_BY_ARRIVAL, before, from, rows).first(row -> row.getLong("id"));
        return page(read(OperationsSql.BY_ARRIVAL, before, end.orElse(from)), end.map(id -> Long.toString(id)));
    }

    private static long number(String cursor) {
        return TaskId.parse(cursor).orElseThrow(TaskIndexScan::invalidCursor).value();
    }

    /** Scans a bounded range of the order index. The cursor is the id of the last task scanned. */
    private FoundTasks byOrderPrefix(byte[] prefix) throws SQLException {
        long after = search.after().map(TaskIndexScan::number).orElse(0L);
        byte[] lower = session.prepare(OperationsSql.ORDER_OF_TASK, after, prefix)
                .first(row -> row.getBytes("biz_id"))
                .orElse(prefix);
        byte[] upper = Arrays.copyOf(prefix, prefix.length + 1);
        upper[prefix.length] = (byte) 0xFF; // never occurs in UTF-8
        int rows = values.isEmpty() && !hasSpan() ? search.limit() + 1 : AdminSql.MAX_SCAN_BY_ARRIVAL;
        Optional<String> end = session.prepare(OperationsSql.END_BY_ORDER, lower, upper, lower, after, rows - 1)
                .first(row -> row.getString("id"));
        return page(read(OperationsSql.BY_ORDER, lower, upper, lower, after, rows, from, to), end);
    }

    static String escapeLike(String text) {
        return text.replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_");
    }
}
