package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.saga.Participant;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.store.NewSaga;

/**
 * The saga definitions and participants available on this node. Replaced atomically on reload.
 *
 * @param definitions also older versions, for sagas that began with them
 * @param versions the configured version of each saga, by name; a higher one may have been taken back
 * @param participants by name
 * @param payments runs the steps that wait for a payment
 */
public record SagaCatalog(
        Map<NewSaga.Kind, SagaDefinition> definitions,
        Map<String, Integer> versions,
        Map<String, Participant> participants,
        Optional<PaymentStep> payments) {
    private static final Duration LEASE_MARGIN = Duration.ofSeconds(5);

    public SagaCatalog {
        definitions = Map.copyOf(definitions);
        versions = Map.copyOf(versions);
        participants = Map.copyOf(participants);
    }

    /** For definitions that wait for no payment. The highest version of each counts as configured. */
    public SagaCatalog(Map<NewSaga.Kind, SagaDefinition> definitions, Map<String, Participant> participants) {
        this(
                definitions,
                definitions.keySet().stream()
                        .collect(Collectors.toMap(NewSaga.Kind::type, NewSaga.Kind::version, Math::max)),
                participants,
                Optional.empty());
    }

    /** The definitions whose participants are all configured. */
    public Set<NewSaga.Kind> known() {
        return definitions.entrySet().stream()
                .filter(entry -> entry.getValue().steps().stream()
                        .allMatch(step -> step.awaitsPayment()
                                ? payments.isPresent()
                                : participants.containsKey(step.operations().participant())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A lease duration that outlasts the definition's longest call. */
    Duration lease(SagaDefinition definition, Duration usual) {
        return definition.steps().stream()
                .map(step -> longestCall(step).plus(LEASE_MARGIN))
                .filter(needed -> needed.compareTo(usual) > 0)
                .max(Duration::compareTo)
                .orElse(usual);
    }

    private Duration longestCall(Step step) {
        Duration ceiling = step.rules().timeout().ceiling();
        Participant participant = participants.get(step.operations().participant());
        return participant == null ? ceiling : participant.longestCall(ceiling);
    }

    /** The definition that new sagas of this name run. */
    public Optional<SagaDefinition> configured(String type) {
        return Optional.ofNullable(versions.get(type)).map(version -> definitions.get(new NewSaga.Kind(type, version)));
    }

    /** Whether an accepted request of the step is known to be running. */
    boolean reportsProgress(Step step) {
        Participant participant = participants.get(step.operations().participant());
        return participant != null && !participant.isBehindBroker();
    }
}
