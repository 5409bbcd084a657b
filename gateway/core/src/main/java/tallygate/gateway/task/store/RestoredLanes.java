package tallygate.gateway.task.store;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import tallygate.gateway.task.work.LaneStore;

/** The end of a restore script, which pauses the routes. It uses only what the schema of version 0.1.0 has. */
public final class RestoredLanes {
    public static final String WHY = "the data was restored from a backup";

    private RestoredLanes() {}

    /** @param routes valid names, which need no escaping */
    public static List<String> statements(Collection<String> routes) {
        return Stream.concat(routes.stream(), Stream.of(LaneStore.RESTORE))
                .flatMap(route -> Stream.of(add(route), pause(route)))
                .toList();
    }

    private static String add(String route) {
        return """
            INSERT INTO lane (lane, route) SELECT free, '%s' FROM (SELECT COALESCE(MAX(lane), 0) + 1 AS free FROM lane) ids
            ON DUPLICATE KEY UPDATE paused_by = lane.paused_by\
            """.formatted(route);
    }

    /** A route that was paused in the backup keeps its reason. */
    private static String pause(String route) {
        return """
            UPDATE lane SET paused_at = UTC_TIMESTAMP(3), paused_by = 'restore-script', paused_why = '%s'
             WHERE route = '%s' AND (paused_at IS NULL OR route = '%s')\
            """.formatted(WHY, route, LaneStore.RESTORE);
    }
}
