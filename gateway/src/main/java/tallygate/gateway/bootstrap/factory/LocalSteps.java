package tallygate.gateway.bootstrap.factory;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.saga.LocalParticipant;
import tallygate.config.ParticipantConfig;
import tallygate.config.SagaConfig;
import tallygate.config.SagaStepConfig;
import tallygate.config.SagasConfig;
import tallygate.config.source.Origin;
import tallygate.config.source.Problem;

/** The saga steps in the user's jars. */
public final class LocalSteps {
    private LocalSteps() {}

    /** A step's constructor may open connections, so it runs once, and only if a participant is local. */
    private static final class Holder {
        static final LocalParticipant PARTICIPANT = LocalParticipant.found();
    }

    static LocalParticipant participant() {
        return Holder.PARTICIPANT;
    }

    static List<String> classNames(SagasConfig sagas) {
        return localParticipants(sagas).isEmpty() ? List.of() : participant().classNames();
    }

    private static List<String> localParticipants(SagasConfig sagas) {
        return sagas.participants().entrySet().stream()
                .filter(entry -> entry.getValue().kind() == ParticipantConfig.Kind.LOCAL)
                .map(entry -> entry.getKey())
                .toList();
    }

    /** Names missing and unusable steps. They are no errors, because the gateway must still accept payments. */
    public static List<Problem> warnings(SagasConfig sagas) {
        List<String> local = localParticipants(sagas);
        if (local.isEmpty()) {
            return List.of();
        }
        List<Problem> warnings = new ArrayList<>();
        participant()
                .problems()
                .forEach(text -> warnings.add(new Problem("sagas.participants", new Origin.Default(), text)));
        for (SagaConfig saga : sagas.definitions().values()) {
            saga.steps().stream()
                    .map(SagaStepConfig::ways)
                    .filter(ways -> local.contains(ways.participant()))
                    .flatMap(ways -> Stream.concat(Stream.of(ways.action()), ways.compensation().stream()))
                    .distinct()
                    .filter(name -> !participant().has(name))
                    .forEach(name -> warnings.add(new Problem(
                            "sagas.definitions." + saga.name(),
                            new Origin.Default(),
                            "no local step is called " + name
                                    + "; check that its jar is in lib/ext, intact and readable, and restart")));
        }
        return List.copyOf(warnings);
    }
}
