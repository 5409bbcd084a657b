package tallygate.gateway.node;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;

/** Reports configuration differences between live nodes. */
final class ConfigDrift {
    private static final Logger log = LoggerFactory.getLogger(ConfigDrift.class);

    private static final String SUBJECT = "configuration";

    private final Alerts alerts;
    private final MeterRegistry meters;
    private volatile Map<String, String> others = Map.of();

    /** How many webhooks this node had rejected when the configurations were last equal. */
    private double rejectedBefore;

    ConfigDrift(Alerts alerts, MeterRegistry meters) {
        this.alerts = alerts;
        this.meters = meters;
    }

    /**
     * @param own digest of this node's configuration
     * @param incarnation this node's
     */
    void compare(List<NodeStore.NodeRow> registered, String own, long incarnation) {
        // A command that works on the database registers too, without a configuration.
        List<NodeStore.NodeRow> nodes = registered.stream()
                .filter(node -> !node.configDigest().isEmpty())
                .toList();
        Map<String, String> differing = new TreeMap<>();
        for (NodeStore.NodeRow node : nodes) {
            if (node.isAlive()
                    && node.incarnation() != incarnation
                    && !node.configDigest().equals(own)) {
                differing.put(node.name(), abbreviated(node.configDigest()));
            }
        }
        if (!differing.equals(others)) {
            if (differing.isEmpty()) {
                log.info("event=CONFIG_ALIKE all live nodes have this node's configuration");
            } else {
                log.warn(
                        "event=CONFIG_DRIFT nodes={} this={}; configurations differ between nodes, and each skips"
                                + " routes it does not know",
                        differing,
                        abbreviated(own));
            }
        }
        others = Map.copyOf(differing);
        double rejected = meters.find("tallygate.callbacks").tag("answer", "refused").counters().stream()
                .mapToDouble(Counter::count)
                .sum();
        if (differing.isEmpty()) {
            rejectedBefore = rejected;
            alerts.resolve(AlertKind.CONFIG_DRIFT, SUBJECT);
            return;
        }
        // Nobody knows which side is right, so every node names them all.
        String names = nodes.stream()
                .filter(NodeStore.NodeRow::isAlive)
                .map(node -> node.name() + " ("
                        + abbreviated(node.incarnation() == incarnation ? own : node.configDigest()) + ")")
                .sorted()
                .collect(Collectors.joining(", "));
        alerts.raise(new Alert(
                AlertKind.CONFIG_DRIFT,
                SUBJECT,
                Alert.Severity.WARNING,
                "The nodes on this database have different configurations. Finish the rollout, or stop the node that"
                        + " does not belong here.",
                rejected > rejectedBefore
                        ? Map.of("nodes", names, "node", ProcessInfo.nodeName(), AlertWording.REASON, "rejects")
                        : Map.of("nodes", names)));
    }

    int nodes() {
        return others.size();
    }

    private static String abbreviated(String digest) {
        return digest.substring(0, Math.min(8, digest.length()));
    }
}
