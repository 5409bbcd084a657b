package tallygate.gateway.saga.monitor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.saga.monitor.SagaMonitorStore.Failure;

/**
 * Groups the saga alerts that one failing participant (a service that saga steps call) causes under one alert, the
 * incident. It begins when a request has been failing for {@link #STALLED_AFTER}, or when a request was given up and
 * another fails too. It lasts while a request is being retried, or one that was given up within {@link #QUIET_AFTER}
 * awaits an operator. Not thread-safe.
 */
final class ParticipantIncidents {
    static final Duration STALLED_AFTER = Duration.ofSeconds(30);

    /** An incident ends this long after its last failure, so it cannot hide the next. Its alerts then stand alone. */
    private static final Duration QUIET_AFTER = Duration.ofHours(1);

    private Map<String, List<Failure>> open = Map.of();

    /** @return an alert for each failing participant */
    List<Alert> update(List<Failure> failures) {
        Map<String, List<Failure>> next = failures.stream().collect(Collectors.groupingBy(Failure::participant));
        next.entrySet().removeIf(each -> !isFailing(each.getValue(), open.containsKey(each.getKey())));
        open = next;
        return next.values().stream().map(ParticipantIncidents::alert).toList();
    }

    boolean isQuiet() {
        return open.isEmpty();
    }

    private static boolean isFailing(List<Failure> failures, boolean wasFailing) {
        boolean isStalled = failures.stream()
                .anyMatch(failure -> failure.isRetried() && failure.age().compareTo(STALLED_AFTER) >= 0);
        boolean isRetried = failures.stream().anyMatch(Failure::isRetried);
        boolean wasGivenUpLately = failures.stream()
                .anyMatch(failure -> !failure.isRetried() && failure.age().compareTo(QUIET_AFTER) < 0);
        return isStalled || (wasFailing ? isRetried || wasGivenUpLately : wasGivenUpLately && failures.size() > 1);
    }

    /** Marks the alerts that a failing participant explains. */
    List<Alert> withCauses(List<Alert> alerts) {
        Map<String, String> participants = new HashMap<>();
        open.forEach((participant, failures) ->
                failures.forEach(one -> participants.put(one.alert() + " " + one.subject(), participant)));
        List<Alert> marked = new ArrayList<>();
        for (Alert alert : alerts) {
            Optional<String> participant =
                    AlertKind.of(alert.kind()).map(kind -> participants.get(kind + " " + alert.subject()));
            if (participant.isPresent()) {
                marked.add(alert.withFact(Incidents.CAUSE, AlertKind.PARTICIPANT_FAILING.code())
                        .withFact(Incidents.PARTICIPANT, participant.get()));
            } else if (alert.kind().equals(AlertKind.SAGA_WAITING.code())
                    && alert.facts().containsKey("error")) {
                // Sagas go on waiting for a moment after their participant has returned.
                marked.add(Incidents.explainedBy(AlertKind.PARTICIPANT_FAILING, alert));
            } else {
                marked.add(alert);
            }
        }
        return marked;
    }

    private static Alert alert(List<Failure> failures) {
        Failure latest = Collections.min(
                failures,
                Comparator.comparing((Failure failure) -> !failure.isRetried()).thenComparing(Failure::age));
        return new Alert(
                        AlertKind.PARTICIPANT_FAILING,
                        latest.participant(),
                        Alert.Severity.CRITICAL,
                        "calls to a saga participant are failing",
                        Map.of(
                                "biz_id", latest.bizId(),
                                "sagas", count(failures, AlertKind.SAGA_WAITING, AlertKind.SAGA_COMPENSATION_STUCK),
                                "dead_letters", count(failures, AlertKind.SAGA_DEAD_LETTER),
                                "rolled_back", count(failures, AlertKind.SAGA_ROLLED_BACK)))
                .withError(latest.error());
    }

    /** Empty for none, which leaves the fact out of messages. */
    private static String count(List<Failure> failures, AlertKind... kinds) {
        long count = failures.stream()
                .filter(failure -> List.of(kinds).contains(failure.alert()))
                .mapToLong(Failure::count)
                .sum();
        return count == 0 ? "" : Long.toString(count);
    }
}
