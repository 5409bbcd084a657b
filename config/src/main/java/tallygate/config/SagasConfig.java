package tallygate.config;

import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.UnfitException;

/**
 * Saga definitions and their participants.
 *
 * @param concurrency concurrent sagas per node
 * @param reportAt the UTC times at which open dead letters are reported
 */
public record SagasConfig(
        int concurrency,
        List<LocalTime> reportAt,
        Map<String, ParticipantConfig> participants,
        Map<String, SagaConfig> definitions) {
    private static final Key<Integer> CONCURRENCY =
            Key.of("sagas.concurrency", Kinds.integer(1, 10_000)).or("256").atRestart();
    private static final Kind<LocalTime> TIME_OF_DAY = Kinds.text(
            SagasConfig::timeOfDay,
            LocalTime::toString,
            BilingualText.of("sagas.time-of-day.format"),
            "^[0-2][0-9]:[0-5][0-9]$");
    private static final Key<List<LocalTime>> REPORT_AT =
            Key.of("sagas.report-at", Kinds.list(TIME_OF_DAY, 1, 24)).or("[\"01:00\", \"13:00\"]");

    static final Group GROUP = Group.of("sagas", "sagas.section", CONCURRENCY, REPORT_AT)
            .with(
                    Group.Branch.map("participants", ParticipantConfig.GROUP),
                    Group.Branch.map("definitions", SagaConfig.GROUP));

    public SagasConfig {
        reportAt = List.copyOf(reportAt);
        participants = Collections.unmodifiableMap(new LinkedHashMap<>(participants));
        definitions = Collections.unmodifiableMap(new LinkedHashMap<>(definitions));
    }

    private static LocalTime timeOfDay(String text) {
        try {
            return LocalTime.parse(text);
        } catch (DateTimeParseException _) {
            throw new UnfitException("is not a time of day");
        }
    }

    static SagasConfig from(Section section) {
        int concurrency = section.value(CONCURRENCY);
        List<LocalTime> reportAt = section.value(REPORT_AT);
        Map<String, ParticipantConfig> participants = section.map("participants", ParticipantConfig::from);
        Map<String, SagaConfig> definitions = section.map("definitions", SagaConfig::from);
        List<String> known = section.namesBelow("participants");
        definitions.forEach((name, saga) -> saga.calls().stream()
                .map(step -> step.ways().participant())
                .filter(participant -> !known.contains(participant))
                .distinct()
                .forEach(participant -> section.problem(
                        "definitions",
                        "saga " + name + " calls " + participant + ", which is not in sagas.participants")));
        definitions.values().forEach(saga -> checkStatusQueries(section, saga, participants));
        return new SagasConfig(concurrency, reportAt, participants, definitions);
    }

    private static void checkStatusQueries(
            Section section, SagaConfig saga, Map<String, ParticipantConfig> participants) {
        for (SagaStepConfig step : saga.steps()) {
            ParticipantConfig participant = participants.get(step.ways().participant());
            if (step.ways().status().isEmpty() || participant == null) {
                continue;
            }
            String where = "saga " + saga.name() + ", step " + step.name();
            switch (participant.kind()) {
                case AMQP, KAFKA ->
                    section.problem(
                            "definitions",
                            where
                                    + " sets status, which broker participants do not support: unanswered requests are"
                                    + " resent");
                case LOCAL -> section.warning("definitions", where + ": status has no effect on a local step");
                case HTTP -> {}
            }
        }
    }

    /** Whether the handler's payments continue sagas that wait for them. */
    public boolean isContinuedBy(HandlerConfig handler) {
        return handler instanceof SagaHandlerConfig(String saga)
                && Optional.ofNullable(definitions.get(saga))
                        .filter(SagaConfig::awaitsPayment)
                        .isPresent();
    }

    /** Whether the handler starts a saga for each of its events. */
    public boolean isStartedBy(HandlerConfig handler) {
        return handler instanceof SagaHandlerConfig && !isContinuedBy(handler);
    }

    /** Checks that routes refer only to defined sagas. */
    void validate(Section root, Map<String, RouteConfig> routes) {
        List<String> known = root.namesBelow("sagas").isEmpty() ? List.of() : List.copyOf(definitions.keySet());
        routes.forEach((name, route) -> {
            if (route.handler() instanceof SagaHandlerConfig(String saga) && !known.contains(saga)) {
                root.problem(
                        "routes", "route " + name + " starts the saga " + saga + ", which is not in sagas.definitions");
            }
        });
    }
}
