package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.key.Words;
import tallygate.config.value.Secret;

/** Pushes tasks to a Redis list. */
public record RedisHandlerConfig(Secret url, String queue, Duration timeout, DoneWhenConfig doneWhen)
        implements HandlerConfig {
    private static final Key<String> KIND =
            Key.of("kind", Kinds.choice(List.of("redis")), Words.of("redis-handler.kind"));
    private static final Key<Secret> URL =
            Key.of("url", BrokerUrl.kind(List.of("redis", "rediss")), Words.of("redis-handler.url"));
    private static final Key<String> QUEUE = Key.of("queue", Kinds.line(200), Words.of("redis-handler.queue"));
    private static final Key<Duration> TIMEOUT = Key.of(
                    "timeout", Kinds.duration("100ms", "1m"), Words.of("redis-handler.timeout"))
            .or("2s");

    static final Group GROUP = Group.of("redis", Words.of("redis-handler.section"), KIND, URL, QUEUE, TIMEOUT)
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
