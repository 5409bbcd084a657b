package tallygate.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/**
 * Publishes tasks to Kafka.
 *
 * @param client a Kafka properties file, for TLS and SASL
 */
public record KafkaHandlerConfig(
        String servers, String topic, Optional<Path> client, Duration timeout, DoneWhenConfig doneWhen)
        implements HandlerConfig {
    private static final Key<String> KIND = Key.of("kafka-handler.kind", Kinds.choice(List.of("kafka")));
    private static final Key<String> SERVERS = Key.of("kafka-handler.servers", Kinds.nonBlank(1000));
    private static final Key<String> TOPIC = Key.of("kafka-handler.topic", Kinds.nonBlank(200));
    static final Key<Path> CLIENT = Key.optional(
            "kafka-handler.client-properties",
            Kinds.text(Path::of, Path::toString, BilingualText.of("kafka-handler.client-properties.format"), "^.+$"));
    private static final Key<Duration> TIMEOUT =
            Key.of("kafka-handler.timeout", Kinds.duration("1s", "2m")).or("10s");

    static final Group GROUP = Group.of("kafka", "kafka-handler.section", KIND, SERVERS, TOPIC, CLIENT, TIMEOUT)
            .plus(DoneWhenConfig.KEYS);

    @Override
    public Duration longestCall() {
        return timeout.multipliedBy(2).plus(doneWhen.resultWait());
    }

    static Optional<HandlerConfig> from(Section section) {
        section.required(KIND);
        Optional<String> servers = section.required(SERVERS);
        Optional<String> topic = section.required(TOPIC);
        Optional<Path> client = section.optional(CLIENT);
        Duration timeout = section.value(TIMEOUT);
        DoneWhenConfig doneWhen = DoneWhenConfig.from(section);
        return servers.flatMap(s -> topic.map(t -> new KafkaHandlerConfig(s, t, client, timeout, doneWhen)));
    }
}
