package tallygate.gateway.worker.monitor;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.RefusedType;
import tallygate.gateway.task.routing.EventSelector;

/**
 * Keeps one alert for each route that still selects event types which its receiver always refuses. The alert suggests
 * an {@code events} setting that excludes them, and ends once the route no longer selects them.
 */
public final class RefusedTypeAlerts {
    private final AlertManager alerts;
    private volatile Map<String, List<String>> events = Map.of();

    public RefusedTypeAlerts(AlertManager alerts) {
        this.alerts = alerts;
    }

    /** Sets each route's {@code events} setting. */
    public void events(Map<String, List<String>> byRoute) {
        events = Map.copyOf(byRoute);
    }

    /**
     * @param failing a task of each failing route. If its type is not a refused one, the receiver may just be down, so
     *     the route keeps an open alert as it is and gets no new one
     */
    public void update(List<RefusedType> types, Collection<TaskRow> failing) {
        Map<String, Alert> open = new HashMap<>();
        alerts.unresolved(AlertKind.EVENT_TYPE_REFUSED).forEach(alert -> open.put(alert.subject(), alert));
        Set<String> broken = failing.stream()
                .filter(task -> types.stream()
                        .noneMatch(refused -> refused.route().equals(task.route())
                                && refused.type().equals(task.eventType())))
                .map(TaskRow::route)
                .collect(Collectors.toSet());
        List<Alert> current = new ArrayList<>();
        types.stream()
                .filter(this::isSelected)
                .collect(Collectors.groupingBy(RefusedType::route))
                .forEach((route, refused) -> {
                    Alert before = open.get(route);
                    if (!broken.contains(route)) {
                        current.add(alert(route, refused));
                    } else if (before != null) {
                        // An alert from before a restart has no facts.
                        current.add(before.facts().containsKey(AlertWording.SETTING) ? before : alert(route, refused));
                    }
                });
        alerts.replace(AlertKind.EVENT_TYPE_REFUSED, current);
    }

    private boolean isSelected(RefusedType refused) {
        List<String> entries = events.get(refused.route());
        if (entries == null) {
            return false;
        }
        var selector = new EventSelector(entries);
        return selector.selectsType(refused.type())
                || (!selector.excludes(refused.type())
                        && entries.stream().anyMatch(entry -> entry.startsWith(EventSelector.EFFECT_PREFIX)));
    }

    /** The summary names no type, because the alert is sent again when its summary changes. */
    private Alert alert(String route, List<RefusedType> refused) {
        List<String> types = refused.stream().map(RefusedType::type).sorted().toList();
        boolean movesMoney = refused.stream().anyMatch(RefusedType::movesMoney);
        String setting = Stream.concat(
                        events.getOrDefault(route, List.of()).stream(),
                        types.stream().map(type -> EventSelector.EXCEPT_PREFIX + type))
                .map(text -> TextNode.valueOf(text).toString())
                .collect(Collectors.joining(", ", "events: [", "]"));
        String summary =
                "The receiver always refuses some event types. If it does not need them, leave them out in routes.%s.events and reload."
                        .formatted(route);
        var alert = new Alert(
                AlertKind.EVENT_TYPE_REFUSED,
                route,
                Alert.Severity.WARNING,
                movesMoney
                        ? summary
                                + " Warning: some of these events move money, which the receiver must then learn of in"
                                + " another way."
                        : summary,
                Map.of(
                        "route",
                        route,
                        AlertWording.EVENT_TYPE,
                        String.join(", ", types),
                        AlertWording.SETTING,
                        setting));
        return movesMoney ? alert.withFact(AlertWording.MOVES_MONEY, "true") : alert;
    }
}
