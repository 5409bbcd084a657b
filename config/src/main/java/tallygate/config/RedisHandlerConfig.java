package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;

/** Pushes tasks to a Redis list. */
public record RedisHandlerConfig(Secret url, String queue, Duration timeout, DoneWhenConfig doneWhen)
        implements HandlerConfig {
    private static final Key<String> KIND = Key.of("redis-handler.kind", Kinds.choice(List.of("redis")));
    private static final Key<Secret> URL = Key.of("redis-handler.url", BrokerUrl.kind(List.of("redis", "rediss")));
    private static final Key<String> QUEUE = Key.of("redis-handler.queue", Kinds.nonBlank(200));
    private static final Key<Duration> TIMEOUT =
            Key.of("redis-handler.timeout", Kinds.duration("100ms", "1m")).or("2s");

    static final Group GROUP = Group.of("redis", "redis-handler.section", KIND, URL, QUEUE, TIMEOUT)
            .plus(DoneWhenConfig.KEYS);

    @Override
    public Duration longestCall() {
        return timeout.multipliedBy(2).plus(doneWhen.resultWait());
    }

    static Optional<HandlerConfig> from(Section section) {
        section.required(KIND);
        Optional<Secret> url = section.required(URL);
        Optional<String> queue = section.required(QUEUE);
        Duration timeout = section.value(TIMEOUT);
        DoneWhenConfig doneWhen = DoneWhenConfig.from(section);
        return url.flatMap(u -> queue.map(q -> new RedisHandlerConfig(u, q, timeout, doneWhen)));
    }
}
