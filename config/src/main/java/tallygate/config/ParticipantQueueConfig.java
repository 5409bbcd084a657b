package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;

/**
 * A participant's RabbitMQ queues.
 *
 * @param isDeclared whether the gateway declares the exchange and queues
 * @param resultWithin the minimum wait for a result before resending
 */
public record ParticipantQueueConfig(
        Secret broker,
        String exchange,
        String queue,
        Duration retryDelay,
        boolean isDeclared,
        Duration confirmWait,
        Duration resultWithin,
        Optional<String> queueType) {
    private static final int NAME_MAX = 200;

    private static final Key<Secret> BROKER =
            Key.optional("participant-queue.broker", BrokerUrl.kind(List.of("amqp", "amqps")));
    private static final Key<String> EXCHANGE =
            Key.of("participant-queue.exchange", Kinds.nonBlank(NAME_MAX)).or("tallygate");
    private static final Key<String> QUEUE = Key.optional("participant-queue.queue", Kinds.nonBlank(NAME_MAX));
    private static final Key<Duration> RETRY_DELAY = Key.of(
                    "participant-queue.retry-delay", Kinds.duration("100ms", "10m"))
            .or("10s");
    static final Key<Duration> CONFIRM_WAIT = Key.of("participant-queue.confirm-wait", Kinds.duration("100ms", "1m"))
            .or("5s");
    static final Key<Duration> RESULT_WITHIN = Key.of("participant-queue.result-within", Kinds.duration("1s", "1d"))
            .or("1m");

    static final List<Key<?>> KEYS = List.of(
            BROKER,
            EXCHANGE,
            QUEUE,
            RETRY_DELAY,
            AmqpHandlerConfig.DECLARE,
            AmqpHandlerConfig.QUEUE_TYPE,
            CONFIRM_WAIT,
            RESULT_WITHIN);

    /** Empty when it has no broker or no queue. */
    static Optional<ParticipantQueueConfig> from(Section section, Duration confirmWait, Duration resultWithin) {
        Optional<Secret> broker = section.optional(BROKER);
        Optional<String> queue = section.optional(QUEUE);
        String exchange = section.value(EXCHANGE);
        Duration retryDelay = section.value(RETRY_DELAY);
        boolean isDeclared = section.value(AmqpHandlerConfig.DECLARE) == AmqpHandlerConfig.Declare.GATEWAY;

        Optional<String> queueType = section.optional(AmqpHandlerConfig.QUEUE_TYPE);
        if (!isDeclared) {
            section.warnUnused("with declare: nobody", "retry-delay", "queue-type");
        }
        return broker.flatMap(b -> queue.map(q -> new ParticipantQueueConfig(
                b, exchange, q, retryDelay, isDeclared, confirmWait, resultWithin, queueType)));
    }
}
