package tallygate.gateway.worker;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.task.EventSelector;
import tallygate.gateway.task.RefusedType;
import tallygate.gateway.task.TaskRow;

/** Keeps one alert for each refused event type that its route still selects. */
public final class RefusedTypeAlerts {
    private static final int MAX_SUBJECT_LENGTH = 250;

    private final AlertManager alerts;
    private volatile Map<String, List<String>> events = Map.of();

    public RefusedTypeAlerts(AlertManager alerts) {
        this.alerts = alerts;
    }

    /** Sets each route's {@code events} setting. */
    public void events(Map<String, List<String>> byRoute) {
        events = Map.copyOf(byRoute);
    }

    /** @param failing a task of each failing route. While other types fail too, no further type is blamed. */
    public void update(List<RefusedType> types, Collection<TaskRow> failing) {
        Set<String> open = alerts.unresolved(AlertKind.EVENT_TYPE_REFUSED).stream()
                .map(Alert::subject)
                .collect(Collectors.toSet());
        Set<String> broken = failing.stream()
                .filter(task -> types.stream()
                        .noneMatch(refused -> refused.route().equals(task.route())
                                && refused.type().equals(task.eventType())))
                .map(TaskRow::route)
                .collect(Collectors.toSet());
        alerts.replace(
                AlertKind.EVENT_TYPE_REFUSED,
                types.stream()
                        .filter(this::isSelected)
                        .filter(refused -> open.contains(subject(refused)) || !broken.contains(refused.route()))
                        .map(this::alert)
                        .toList());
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

    private static String subject(RefusedType refused) {
        return ErrorText.of(refused.route() + "/" + refused.type(), MAX_SUBJECT_LENGTH);
    }

    private Alert alert(RefusedType refused) {
        String entry = EventSelector.EXCEPT_PREFIX + refused.type();
        String setting = Stream.concat(events.getOrDefault(refused.route(), List.of()).stream(), Stream.of(entry))
                .map(text -> TextNode.valueOf(text).toString())
                .collect(Collectors.joining(", ", "events: [", "]"));
        String summary =
                "The receiver always refuses %s. If it does not need this type, add \"%s\" to routes.%s.events and reload."
                        .formatted(refused.type(), entry, refused.route());
        var alert = new Alert(
                AlertKind.EVENT_TYPE_REFUSED,
                subject(refused),
                Alert.Severity.WARNING,
                refused.movesMoney()
                        ? summary
                                + " Warning: these events move money, which the receiver must then learn of in another"
                                + " way."
                        : summary,
                Map.of(
                        "route",
                        refused.route(),
                        AlertWording.EVENT_TYPE,
                        refused.type(),
                        AlertWording.SETTING,
                        setting));
        return refused.movesMoney() ? alert.withFact(AlertWording.MOVES_MONEY, "true") : alert;
    }
}
