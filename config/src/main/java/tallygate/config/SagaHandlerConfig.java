package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/**
 * Starts a saga for each task; the task is done in the same transaction.
 *
 * @param saga its name among {@code sagas.definitions}
 */
public record SagaHandlerConfig(String saga) implements HandlerConfig {
    private static final Key<String> KIND = Key.of("saga-handler.kind", Kinds.choice(List.of("saga")));
    private static final Key<String> SAGA = Key.of("saga-handler.saga", Kinds.name());

    static final Group GROUP = Group.of("saga", "saga-handler.section", KIND, SAGA);

    @Override
    public Duration longestCall() {
        return Duration.ofSeconds(30);
    }

    static Optional<HandlerConfig> from(Section section) {
        section.required(KIND);
        return section.required(SAGA).map(SagaHandlerConfig::new);
    }
}
