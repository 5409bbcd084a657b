package tallygate.gateway.admin;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tallygate.gateway.node.LaneReading;
import tallygate.gateway.task.admin.TaskCounts;
import tallygate.gateway.task.work.LaneStore;

/** A route's status across all nodes, for the console, the API and the commands. The first that applies is shown. */
public enum RouteStatus {
    PAUSED,
    /** Only nodes with one version of its handler are paused. */
    VERSION_PAUSED,
    /** Open or half-open on at least one node. */
    BREAKER_OPEN,
    /** The latest attempt has failed, and no success has followed. */
    FAILING,
    NO_NODE,
    /** Due tasks have queued for a while, and every node uses all of its slots. */
    AT_LIMIT,
    /** A node's adaptive limit is below the configured concurrency. */
    THROTTLED,
    ACTIVE;

    private static final Duration QUEUED_TOO_LONG = Duration.ofSeconds(5);

    /**
     * @param lane empty if no node has registered the route yet
     * @param nodes the readings of the live nodes that serve it
     * @param concurrency configured per node; 0 if this node lacks the route
     */
    public static RouteStatus of(
            Optional<LaneStore.LaneRow> lane,
            List<LaneReading> nodes,
            boolean isFailing,
            int concurrency,
            TaskCounts counts) {
        if (lane.flatMap(LaneStore.LaneRow::pause).isPresent()) {
            return PAUSED;
        }
        if (lane.filter(row -> !row.versions().isEmpty()).isPresent()) {
            return VERSION_PAUSED;
        }
        if (nodes.stream().anyMatch(LaneReading::isTripped)) {
            return BREAKER_OPEN;
        }
        if (isFailing) {
            return FAILING;
        }
        if (nodes.isEmpty()) {
            return NO_NODE;
        }
        String route = nodes.getFirst().route();
        if (nodes.stream().allMatch(node -> node.running() + node.waiting() >= node.limit())
                && counts.oldestDue().stream()
                        .anyMatch(age -> age.route().equals(route) && age.due().compareTo(QUEUED_TOO_LONG) > 0)) {
            return AT_LIMIT;
        }
        return nodes.stream().anyMatch(node -> node.limit() < concurrency) ? THROTTLED : ACTIVE;
    }

    /** The value in the API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
