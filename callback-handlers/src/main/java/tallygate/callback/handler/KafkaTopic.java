package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.signature.Header;

/**
 * A Kafka topic for outgoing work, together with its result topic. Clients are created on demand because their
 * constructors fail while the brokers' names do not resolve, which must not stop the gateway.
 */
public final class KafkaTopic implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(KafkaTopic.class);

    private final KafkaConfig config;
    private final Optional<KafkaResults> listener;
    private @Nullable Producer<byte[], byte[]> producer;
    private boolean isClosed;

    /**
     * @param results receives each record of the result topic; returns false to have it redelivered
     * @param isPaused no result is read while it holds
     */
    public KafkaTopic(KafkaConfig config, Predicate<byte[]> results, BooleanSupplier isPaused) {
        this(config, ResultSink.oneByOne(results, isPaused));
    }

    KafkaTopic(KafkaConfig config, ResultSink results) {
        this.config = config;
        warnAboutOverrides(config);
        this.listener = config.doneWhen() instanceof DoneWhen.Result
                ? Optional.of(KafkaResults.start(config, results))
                : Optional.empty();
    }

    /**
     * Appends one record, waiting at most the configured timeout for metadata and again for the acknowledgement.
     *
     * @return {@code Done} if acknowledged, {@code Unknown} if it may have been appended, otherwise why it was not
     */
    public Outcome send(String key, List<Header> headers, byte[] value) throws InterruptedException {
        Producer<byte[], byte[]> client;
        try {
            client = producer();
        } catch (KafkaException e) {
            return new Outcome.Misconfigured(Sentence.of("outcome.kafka-start", reason(e)));
        }
        var record = new ProducerRecord<>(config.topic(), key.getBytes(StandardCharsets.UTF_8), value);
        headers.forEach(
                header -> record.headers().add(header.name(), header.value().getBytes(StandardCharsets.UTF_8)));
        try {
            client.send(record).get(config.timeout().toMillis(), TimeUnit.MILLISECONDS);
            return new Outcome.Done("published");
        } catch (ExecutionException e) {
            return failed(e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException _) {
            return new Outcome.Unknown(Sentence.of("outcome.kafka-unconfirmed").causedBy(Cause.UNREACHABLE));
        } catch (KafkaException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("interrupted while sending to Kafka");
            }
            discard(client); // an idempotent producer stays unusable after a fatal error
            return failed(e);
        }
    }

    /** Why this node cannot read results at present. */
    public Optional<Sentence> obstacle() {
        return listener.flatMap(KafkaResults::obstacle).map(why -> Sentence.of("outcome.kafka-result-unread", why));
    }

    private static void warnAboutOverrides(KafkaConfig config) {
        List<Map<String, Object>> effective = List.of(settings(config), KafkaResults.settings(config));
        config.client().forEach((name, value) -> {
            if (effective.stream().anyMatch(settings -> !value.equals(String.valueOf(settings.get(name))))) {
                log.warn("topic={} {} in client-properties is overridden by the gateway", config.topic(), name);
            }
        });
    }

    private synchronized Producer<byte[], byte[]> producer() {
        if (isClosed) {
            throw new IllegalStateException("the topic is closed");
        }
        if (producer == null) {
            producer = new KafkaProducer<>(settings(config), new ByteArraySerializer(), new ByteArraySerializer());
        }
        return producer;
    }

    private synchronized void discard(Producer<byte[], byte[]> broken) {
        if (broken.equals(producer)) {
            producer = null;
            broken.close(Duration.ZERO);
        }
    }

    /** Names the root cause. Other messages than those of a ConfigException can quote a JAAS line with its password. */
    static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null) {
            return reason(cause);
        }
        return failure instanceof ConfigException
                ? String.valueOf(failure.getMessage())
                : failure.getClass().getSimpleName();
    }

    private static Map<String, Object> settings(KafkaConfig config) {
        int millis = (int) config.timeout().toMillis();
        Map<String, Object> settings = new HashMap<>(config.client());
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, config.servers());
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        // Some services refuse it, and a delivery may repeat anyway.
        settings.putIfAbsent(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, millis);
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, millis);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, millis);
        return settings;
    }

    private Outcome failed(Throwable cause) {
        return switch (cause) {
            case RecordTooLargeException _ -> new Outcome.Permanent(Sentence.of("outcome.kafka-size"));
            case AuthenticationException _ -> new Outcome.Misconfigured(KafkaAccess.BAD_CREDENTIALS);
            case ClusterAuthorizationException _ -> new Outcome.Misconfigured(Sentence.of("outcome.kafka-idempotence"));
            case AuthorizationException _ -> new Outcome.Misconfigured(KafkaAccess.mayNotWrite(config));
            case UnknownTopicOrPartitionException _, InvalidTopicException _ ->
                new Outcome.Misconfigured(KafkaAccess.noTopic(config.topic()));
            // The client reports a missing topic and unreachable brokers alike. In both cases nothing was sent.
            case org.apache.kafka.common.errors.TimeoutException late
            when isAboutMetadata(late) ->
                new Outcome.Retry(
                        Sentence.of("outcome.kafka-metadata", config.topic()).causedBy(Cause.UNREACHABLE),
                        Optional.empty());
            default ->
                new Outcome.Unknown(
                        Sentence.of("outcome.kafka-rejected", cause.getClass().getSimpleName())
                                .causedBy(
                                        cause instanceof org.apache.kafka.common.errors.TimeoutException
                                                ? Cause.UNREACHABLE
                                                : Cause.NONE));
        };
    }

    private static boolean isAboutMetadata(Throwable late) {
        return late.getMessage() != null && late.getMessage().contains("metadata");
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        listener.ifPresent(KafkaResults::close);
        if (producer != null) {
            producer.close(Duration.ofSeconds(2));
        }
    }
}
