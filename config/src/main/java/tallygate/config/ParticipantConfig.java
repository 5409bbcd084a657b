package tallygate.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;

/**
 * A service that saga steps call.
 *
 * @param url the base URL of an HTTP participant
 * @param secrets each adds a signature; empty sends unsigned requests
 * @param queue the queues of an AMQP participant
 * @param success replaces the default rule for which response of an HTTP participant means done
 */
public record ParticipantConfig(
        String name,
        Kind kind,
        Optional<URI> url,
        Duration connectTimeout,
        List<Secret> secrets,
        Optional<ParticipantQueueConfig> queue,
        Optional<KafkaHandlerConfig> kafka,
        HttpClientConfig client,
        Optional<SuccessConfig> success) {
    /** The transport. */
    public enum Kind {
        HTTP,
        /** A queue of RabbitMQ for tasks, and one for results. */
        AMQP,
        /** Java classes on the gateway's class path. */
        LOCAL,
        /** A Kafka topic for tasks, and one for results. */
        KAFKA
    }

    private static final Key<Kind> KIND =
            Key.of("participant.kind", Kinds.choice(Kind.class)).or("http");
    private static final Key<URI> URL = Key.optional("participant.url", Kinds.serviceUrl());
    private static final Key<Duration> CONNECT_TIMEOUT =
            Key.of("participant.connect-timeout", Kinds.duration("50ms", "1m")).or("2s");
    private static final Key<List<Secret>> SECRET =
            Key.optional("participant.secret", Kinds.oneOrMore(WebhookSecret.KIND, 5));

    private static final Key<String> SERVERS = Key.optional("participant.servers", Kinds.nonBlank(1000));
    private static final Key<String> TOPIC = Key.optional("participant.topic", Kinds.nonBlank(200));

    static final Group GROUP = Group.of(
                    "sagas.participants.NAME",
                    "participant.section",
                    KIND,
                    URL,
                    CONNECT_TIMEOUT,
                    SECRET,
                    HttpClientConfig.HEADERS,
                    HttpClientConfig.PROXY,
                    SERVERS,
                    TOPIC,
                    KafkaHandlerConfig.CLIENT)
            .plus(ParticipantQueueConfig.KEYS)
            .with(HttpClientConfig.AUTH, HttpClientConfig.TLS, Group.Branch.one("success-when", SuccessConfig.GROUP));

    public ParticipantConfig {
        secrets = List.copyOf(secrets);
    }

    static Optional<ParticipantConfig> from(String name, Section section) {
        Kind kind = section.value(KIND);
        Optional<URI> url = section.optional(URL);
        Duration connect = section.value(CONNECT_TIMEOUT);
        List<Secret> secrets = WebhookSecret.read(section, SECRET);
        if (kind == Kind.HTTP && url.isEmpty() && !section.isWritten("url")) {
            section.problem("url", "is missing; an http participant needs its base address");
        }
        Duration confirmWait = section.value(ParticipantQueueConfig.CONFIRM_WAIT);
        Duration resultWithin = section.value(ParticipantQueueConfig.RESULT_WITHIN);
        Optional<ParticipantQueueConfig> queue = ParticipantQueueConfig.from(section, confirmWait, resultWithin);
        Optional<KafkaHandlerConfig> kafka = readKafka(section, confirmWait, resultWithin);
        HttpClientConfig client = HttpClientConfig.from(section, url);
        if (kind == Kind.HTTP) {
            NetworkTrust.checkCalls(section, url, client);
        }
        Optional<SuccessConfig> success = section.optional(
                        "success-when", below -> Optional.of(SuccessConfig.from(below)))
                .filter(SuccessConfig::isExplicit);
        checkKeys(section, kind);
        boolean isComplete = switch (kind) {
            case HTTP -> url.isPresent();
            case AMQP -> queue.isPresent();
            case KAFKA -> kafka.isPresent();
            case LOCAL -> true;
        };
        return isComplete
                ? Optional.of(new ParticipantConfig(name, kind, url, connect, secrets, queue, kafka, client, success))
                : Optional.empty();
    }

    private static Optional<KafkaHandlerConfig> readKafka(
            Section section, Duration confirmWait, Duration resultWithin) {
        Optional<String> topic = section.optional(TOPIC);
        Optional<Path> properties = section.optional(KafkaHandlerConfig.CLIENT);
        var doneWhen = new DoneWhenConfig(DoneWhenConfig.Event.RESULT, Duration.ZERO, resultWithin);
        return section.optional(SERVERS)
                .flatMap(servers ->
                        topic.map(name -> new KafkaHandlerConfig(servers, name, properties, confirmWait, doneWhen)));
    }

    /** All kinds share one group of keys, so the group cannot tell which of them are required or unused. */
    private static void checkKeys(Section section, Kind kind) {
        String condition = "with kind: " + kind.name().toLowerCase(Locale.ROOT);
        if (kind != Kind.HTTP) {
            section.warnUnused(
                    condition, "url", "connect-timeout", "secret", "headers", "auth", "tls", "proxy", "success-when");
        }
        if (kind == Kind.AMQP) {
            require(section, "an amqp participant needs its broker and its queue", "broker", "queue");
        } else {
            section.warnUnused(condition, "broker", "exchange", "queue", "retry-delay", "declare", "queue-type");
        }
        if (kind == Kind.KAFKA) {
            require(section, "a kafka participant needs its servers and its topic", "servers", "topic");
        } else {
            section.warnUnused(condition, "servers", "topic", "client-properties");
        }
        if (kind == Kind.HTTP || kind == Kind.LOCAL) {
            section.warnUnused(condition, "confirm-wait", "result-within");
        }
    }

    private static void require(Section section, String why, String... keys) {
        for (String key : keys) {
            if (!section.isWritten(key)) {
                section.problem(key, "is missing; " + why);
            }
        }
    }
}
