package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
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

    private static final Key<String> KIND = Key.of("amqp-handler.kind", Kinds.choice(List.of("amqp")));
    private static final Key<Secret> URL = Key.of("amqp-handler.url", BrokerUrl.kind(List.of("amqp", "amqps")));
    private static final Key<Secret> MANAGEMENT_URL =
            Key.optional("amqp-handler.management-url", BrokerUrl.kind(List.of("http", "https")));
    private static final Key<String> EXCHANGE =
            Key.of("amqp-handler.exchange", Kinds.nonBlank(NAME_MAX)).or("tallygate");
    private static final Key<String> QUEUE = Key.of("amqp-handler.queue", Kinds.nonBlank(NAME_MAX));
    private static final Key<Duration> RETRY_DELAY =
            Key.of("amqp-handler.retry-delay", Kinds.duration("100ms", "10m")).or("10s");
    static final Key<Declare> DECLARE =
            Key.of("amqp-handler.declare", Kinds.choice(Declare.class)).or("gateway");
    static final Key<String> QUEUE_TYPE =
            Key.optional("amqp-handler.queue-type", Kinds.choice(List.of("classic", "quorum")));
    private static final Key<Duration> CONFIRM_WAIT =
            Key.of("amqp-handler.confirm-wait", Kinds.duration("100ms", "1m")).or("5s");

    static final Group GROUP = Group.of(
                    "amqp",
                    "amqp-handler.section",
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
}
