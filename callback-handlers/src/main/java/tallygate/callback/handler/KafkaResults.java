package tallygate.callback.handler;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidSessionTimeoutException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;

/**
 * Consumes the result topic in a group shared by all nodes. An offset is committed only after its result is applied.
 */
final class KafkaResults implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(KafkaResults.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(5);

    /** Partitions of a killed node wait this long for another. The client's default is 45 s. */
    private static final int SESSION_TIMEOUT_MILLIS = 10_000;

    /** A missing right shows only after the group has formed, so a few polls without an error prove nothing. */
    private static final int CLEAN_POLLS_MIN = 10;

    private final KafkaConfig config;
    private final ResultSink results;
    private volatile @Nullable KafkaConsumer<byte[], byte[]> current;
    private volatile boolean isClosed;
    private volatile Optional<Sentence> obstacle = Optional.empty();
    private boolean isSessionRefused;

    private KafkaResults(KafkaConfig config, ResultSink results) {
        this.config = config;
        this.results = results;
    }

    static KafkaResults start(KafkaConfig config, ResultSink results) {
        var listener = new KafkaResults(config, results);
        Thread.ofPlatform().daemon().name("kafka-results").start(listener::run);
        return listener;
    }

    static Map<String, Object> settings(KafkaConfig config) {
        Map<String, Object> settings = new HashMap<>(config.client());
        settings.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, config.servers());
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, config.group());
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        // A result in a transaction that its consumer then aborts was never booked.
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, ResultSink.BATCH_MAX);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        return settings;
    }

    /** The newer group protocol refuses a client's session timeout, and a user's heartbeat must stay below it. */
    static Map<String, Object> withShortSession(Map<String, Object> settings) {
        Object protocol =
                settings.getOrDefault(ConsumerConfig.GROUP_PROTOCOL_CONFIG, ConsumerConfig.DEFAULT_GROUP_PROTOCOL);
        Map<String, Object> result = new HashMap<>(settings);
        if (protocol.toString().strip().equalsIgnoreCase(GroupProtocol.CLASSIC.name())
                && !settings.containsKey(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG)) {
            result.putIfAbsent(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_TIMEOUT_MILLIS);
        }
        return result;
    }

    Optional<Sentence> obstacle() {
        return obstacle;
    }

    /** Any failure replaces the consumer, which resumes from the committed offsets. */
    private void run() {
        while (!isClosed && results.isPaused()) {
            pause(PAUSE);
        }
        while (!isClosed) {
            Map<String, Object> settings = isSessionRefused ? settings(config) : withShortSession(settings(config));
            try (var consumer =
                    new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                current = consumer;
                consumer.subscribe(List.of(config.resultTopic()));
                consume(consumer);
            } catch (RuntimeException | LinkageError e) {
                // The brokers' group.min.session.timeout.ms may be above our default.
                isSessionRefused |= e instanceof InvalidSessionTimeoutException
                        || e.getCause() instanceof InvalidSessionTimeoutException;
                report(KafkaAccess.causeOf(e, config));
                pause(RECONNECT_DELAY);
            }
        }
    }

    private void consume(KafkaConsumer<byte[], byte[]> consumer) {
        for (long polls = 1; !isClosed; polls++) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(PAUSE);
            settle(consumer, records);
            if (records.isEmpty() && isTopicMissing(consumer)) {
                report(KafkaAccess.noTopic(config.resultTopic()));
            } else if (!records.isEmpty() || polls >= CLEAN_POLLS_MIN) {
                obstacle = Optional.empty();
            }
        }
    }

    /** A consumer waits for a missing topic without an error. A known topic costs no request. */
    private boolean isTopicMissing(KafkaConsumer<byte[], byte[]> consumer) {
        try {
            return consumer.partitionsFor(config.resultTopic(), PAUSE).isEmpty();
        } catch (TimeoutException _) {
            return false;
        }
    }

    private void report(Sentence cause) {
        if (!isClosed && !obstacle.equals(Optional.of(cause))) {
            log.warn("topic={} cannot read results; trying again: {}", config.resultTopic(), cause);
        }
        obstacle = Optional.of(cause);
    }

    /** Rewinds every partition to its first unsettled record, so that nothing fetched is skipped. */
    private void settle(KafkaConsumer<byte[], byte[]> consumer, ConsumerRecords<byte[], byte[]> records) {
        Map<TopicPartition, OffsetAndMetadata> settled = new HashMap<>();
        boolean isRewound = false;
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> batch = records.records(partition);
            BitSet again = results.acceptAll(batch.stream()
                    .map(record -> record.value() == null ? new byte[0] : record.value())
                    .toList());
            for (int i = 0; i < batch.size(); i++) {
                ConsumerRecord<byte[], byte[]> record = batch.get(i);
                if (again.get(i)) {
                    consumer.seek(partition, record.offset());
                    isRewound = true;
                    break;
                }
                settled.put(partition, new OffsetAndMetadata(record.offset() + 1));
            }
        }
        if (!settled.isEmpty()) {
            consumer.commitSync(settled);
        }
        if (isRewound) {
            pause(PAUSE);
        }
    }

    private void pause(Duration delay) {
        try {
            if (!isClosed) {
                Thread.sleep(delay);
            }
        } catch (InterruptedException _) {
            isClosed = true;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        KafkaConsumer<byte[], byte[]> consumer = current;
        if (consumer != null) {
            consumer.wakeup();
        }
    }
}
