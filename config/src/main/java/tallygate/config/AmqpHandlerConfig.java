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

/**
 * Publishes tasks to RabbitMQ.
 *
 * @param retryDelay how long a rejected message waits in QUEUE.retry
 * @param isDeclared whether the gateway declares the exchange and queues
 */
public record AmqpHandlerConfig(
        Secret url,
        Optional<Secret> managementUrl,
        String exchange,
        String queue,
        Duration retryDelay,
        boolean isDeclared,
        Duration confirmWait,
        DoneWhenConfig doneWhen,
        Optional<String> queueType)
        implements HandlerConfig {
    private static final int NAME_MAX = 200;

    /** Who declares exchange and queues. */
    enum Declare {
        GATEWAY,
        NOBODY
    }

    private static final Key<String> KIND =
            Key.of("kind", Kinds.choice(List.of("amqp")), Words.of("amqp-handler.kind"));
    private static final Key<Secret> URL =
            Key.of("url", BrokerUrl.kind(List.of("amqp", "amqps")), Words.of("amqp-handler.url"));
    private static final Key<Secret> MANAGEMENT_URL = Key.of(
                    "management-url", BrokerUrl.kind(List.of("http", "https")), Words.of("amqp-handler.management-url"))
            .orAbsent(Words.of("amqp-handler.management-url.default"));
    private static final Key<String> EXCHANGE = Key.of(
                    "exchange", Kinds.line(NAME_MAX), Words.of("amqp-handler.exchange"))
            .or("tallygate");
    private static final Key<String> QUEUE = Key.of("queue", Kinds.line(NAME_MAX), Words.of("amqp-handler.queue"));
    private static final Key<Duration> RETRY_DELAY = Key.of(
                    "retry-delay", Kinds.duration("100ms", "10m"), Words.of("amqp-handler.retry-delay"))
            .or("10s");
    static final Key<Declare> DECLARE = Key.of("declare", Kinds.choice(Declare.class), Words.of("amqp-handler.declare"))
            .or("gateway");
    static final Key<String> QUEUE_TYPE = Key.of(
                    "queue-type", Kinds.choice(List.of("classic", "quorum")), Words.of("amqp-handler.queue-type"))
            .orAbsent(Words.of("amqp-handler.queue-type.default"))
            .since("0.2.0");
    private static final Key<Duration> CONFIRM_WAIT = Key.of(
                    "confirm-wait", Kinds.duration("100ms", "1m"), Words.of("amqp-handler.confirm-wait"))
            .or("5s");

    static final Group GROUP = Group.of(
                    "amqp",
                    Words.of("amqp-handler.section"),
                    KIND,
                    URL,
                    MANAGEMENT_URL,
                    EXCHANGE,
                    QUEUE,
                    RETRY_DELAY,
                    DECLARE,
                    QUEUE_TYPE,
                    CONFIRM_WAIT)
            .plus(DoneWhenConfig.KEYS);

    @Override
    public Duration longestCall() {
        return confirmWait.plus(doneWhen.resultWait());
    }

    static Optional<HandlerConfig> from(Section section) {
        section.required(KIND);
        Optional<Secret> url = section.required(URL);
        Optional<Secret> managementUrl = section.optional(MANAGEMENT_URL);
        String exchange = section.value(EXCHANGE);
        Optional<String> queue = section.required(QUEUE);
        Duration retryDelay = section.value(RETRY_DELAY);
        Declare declare = section.value(DECLARE);
        Duration confirmWait = section.value(CONFIRM_WAIT);
        DoneWhenConfig doneWhen = DoneWhenConfig.from(section);
        Optional<String> queueType = section.optional(QUEUE_TYPE);
        if (declare == Declare.NOBODY) {
            section.warnUnused("with declare: nobody", "retry-delay", "queue-type");
        }
        return url.flatMap(u -> queue.map(q -> new AmqpHandlerConfig(
                u,
                managementUrl,
                exchange,
                q,
                retryDelay,
                declare == Declare.GATEWAY,
                confirmWait,
                doneWhen,
                queueType)));
    }

    /** The handler version is a digest of this text, so it must not change for an unchanged configuration. */
    @Override
    public String toString() {
        return ("AmqpHandlerConfig[url=%s, managementUrl=%s, exchange=%s, queue=%s, retryDelay=%s,"
                        + " isDeclared=%s, confirmWait=%s, doneWhen=%s%s]")
                .formatted(
                        url,
                        managementUrl,
                        exchange,
                        queue,
                        retryDelay,
                        isDeclared,
                        confirmWait,
                        doneWhen,
                        queueType.map(type -> ", queueType=" + type).orElse(""));
    }
}
