package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/** Logs each task and marks it successful, for trials and events that need no action. */
public record LogHandlerConfig() implements HandlerConfig {
    private static final Key<String> KIND = Key.of("log-handler.kind", Kinds.choice(List.of("log")));

    static final Group GROUP = Group.of("log", "log-handler.section", KIND);

    @Override
    public Duration longestCall() {
        return Duration.ofMillis(1);
    }

    static Optional<HandlerConfig> from(Section section) {
        return section.required(KIND).map(_ -> new LogHandlerConfig());
    }
}
