package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.mysql.task.TaskEffects;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.task.TaskStatus;

/**
 * Reads only the columns needed to group failed tasks; ten thousand whole rows would take most of a second. Routes
 * share the limit, and an unused share passes to the next route.
 */
final class FailedRows {
    private static final String OF_LANE = """
        SELECT t.id, t.route, COALESCE(t.last_error, '') AS last_error, t.updated_at, %s
          FROM (SELECT id FROM async_task WHERE status = {task.failed} AND lane = ? ORDER BY next_retry_time DESC, id DESC LIMIT ?) f
          JOIN async_task t ON t.id = f.id
        """.formatted(TaskEffects.COLUMNS);

    private FailedRows() {}

    private record Lane(int number, int failed) {}

    static OperationsStore.Failures read(JdbcSession session, int limit) throws SQLException {
        List<Lane> lanes = lanes(session, limit);
        List<OperationsStore.Failure> found = new ArrayList<>();
        for (int i = 0; i < lanes.size(); i++) {
            int share = (limit - found.size()) / (lanes.size() - i);
            Params params = session.prepare(OF_LANE, lanes.get(i).number(), share);
            params.forEach(row -> found.add(new OperationsStore.Failure(
                    row.taskId("id"),
                    row.getString("route"),
                    row.getString("last_error"),
                    TaskEffects.deltaMinor(row),
                    row.getString("currency"),
                    row.instant("updated_at"))));
        }
        boolean isCut = lanes.stream().mapToInt(Lane::failed).sum() > found.size();
        return new OperationsStore.Failures(found, isCut);
    }

    /** Lanes with failed tasks, fewest first, so that unused shares pass to the larger ones. */
    private static List<Lane> lanes(JdbcSession session, int limit) throws SQLException {
        List<Integer> numbers = new ArrayList<>(List.of(0, LaneIds.OTHER));
        LaneIds.all(session).forEach(lane -> numbers.add(lane.number()));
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
