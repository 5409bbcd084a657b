package tallygate.gateway.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.MySqlAdminStore;
import tallygate.gateway.task.store.TaskEffects;

/**
 * Reads the latest failed tasks for grouping them by cause. It reads only the columns that this needs; ten thousand
 * whole rows would take most of a second. Routes share the limit, so that a flooded one cannot hide the others, and an
 * unused share passes to the next route. The filter applies after the limit.
 */
final class FailedRows {
    private static final String OF_LANE = """
        SELECT t.id, t.route, t.last_error, t.last_error_sentence, t.updated_at, t.biz_id, %s
          FROM (SELECT id FROM async_task WHERE status = {task.failed} AND lane = ? ORDER BY next_retry_time DESC, id DESC LIMIT ?) f
          JOIN async_task t ON t.id = f.id
         WHERE t.id >= ? AND t.id < ?
        """.formatted(TaskEffects.COLUMNS);

    private FailedRows() {}

    private record Lane(int number, int failed) {}

    static OperationsStore.Failures read(JdbcSession session, TaskSearch.Filter filter, TaskSearch.Span span, int limit)
            throws SQLException {
        var sql = new StringBuilder(OF_LANE);
        List<Object> values = new ArrayList<>(List.of(
                span.from().map(TaskIds::firstOf).orElse(0L),
                span.to().map(TaskIds::firstOf).orElse(Long.MAX_VALUE)));
        BiConsumer<String, Object> add = (condition, value) -> {
            sql.append(condition);
            values.add(value);
        };
        TaskIndexScan.forEachCondition(filter, add);
        filter.route().ifPresent(route -> add.accept(" AND t.route = ?", route));
        filter.orderPrefix()
                .ifPresent(prefix -> add.accept(" AND t.biz_id LIKE ?", TaskIndexScan.escapeLike(prefix) + "%"));

        List<Lane> lanes = lanes(session, filter.route(), limit + 1);
        List<OperationsStore.Failure> found = new ArrayList<>();
        int scanned = 0;
        for (int i = 0; i < lanes.size(); i++) {
            int share = Math.min(lanes.get(i).failed(), (limit - scanned) / (lanes.size() - i));
            scanned += share;
            session.prepare(sql.toString(), lanes.get(i).number(), share)
                    .addAll(values.toArray())
                    .forEach(row -> found.add(new OperationsStore.Failure(
                            new TaskId(row.getLong("id")),
                            row.getString("route"),
                            row.text("biz_id"),
                            ErrorColumns.read(row, "last_error"),
                            TaskEffects.deltaMinor(row),
                            row.getString("currency"),
                            TaskEffects.isTest(row),
                            row.instant("updated_at"))));
        }
        return new OperationsStore.Failures(
                found, lanes.stream().mapToInt(Lane::failed).sum() > scanned);
    }

    /** Lanes with failed tasks, fewest first, so that unused shares pass to the larger ones. */
    private static List<Lane> lanes(JdbcSession session, Optional<String> route, int limit) throws SQLException {
        List<Integer> numbers = new ArrayList<>(List.of(0, LaneIds.OTHER));
        LaneIds.all(session).stream()
                .filter(lane -> route.map(lane.route()::equals).orElse(true))
                .forEach(lane -> numbers.add(lane.number()));
        List<Lane> lanes = new ArrayList<>();
        for (int number : numbers) {
            int failed = MySqlAdminStore.depth(session, TaskStatus.FAILED, number, limit);
            if (failed > 0) {
                lanes.add(new Lane(number, failed));
            }
        }
        lanes.sort(Comparator.comparingInt(Lane::failed));
        return lanes;
    }
}
