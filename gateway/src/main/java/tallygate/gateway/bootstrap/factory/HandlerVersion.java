package tallygate.gateway.bootstrap.factory;

import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.config.AmqpHandlerConfig;
import tallygate.config.DoneWhenConfig;
import tallygate.config.HandlerConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.HttpClientConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.KafkaHandlerConfig;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.LogHandlerConfig;
import tallygate.config.RedisHandlerConfig;
import tallygate.config.ResignConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.config.SuccessConfig;
import tallygate.config.value.Secret;
import tallygate.gateway.local.LocalHandlers;
import tallygate.signature.HashAlgorithm;

/**
 * The version of a handler whose route names none: a digest of its settings without credentials, and of local code.
 *
 * <p>The digest is stored with a route's pause, and a different one ends that pause. So the hashed text is a stored
 * format, whose words stay as they are when a record or a key is renamed. Add a new setting to the text only where it
 * differs from its default.
 */
final class HandlerVersion {
    private static final int BYTES = 6;
    private static final String MASK = "***";
    /** Stands for a timeout that {@code format: original} implies, whatever its length. */
    private static final Duration IMPLIED_TIMEOUT = Duration.ofSeconds(5);

    private HandlerVersion() {}

    static String of(HandlerConfig handler) {
        String text = switch (handler) {
            case AmqpHandlerConfig amqp -> amqp(amqp);
            case HttpHandlerConfig http -> http(http);
            case KafkaHandlerConfig kafka -> kafka(kafka);
            case LocalHandlerConfig local -> local(local) + LocalHandlers.codeVersion(local);
            case LogHandlerConfig _ -> "LogHandlerConfig[]";
            case RedisHandlerConfig redis -> redis(redis);
            case SagaHandlerConfig saga -> "SagaHandlerConfig[saga=" + saga.saga() + "]";
        };
        return HexFormat.of().formatHex(HashAlgorithm.SHA256.of(text), 0, BYTES);
    }

    private static String http(HttpHandlerConfig http) {
        return "HttpHandlerConfig[url=" + http.url()
                + ", timeout=" + (http.hasProfileTimeout() ? IMPLIED_TIMEOUT : http.timeout())
                + ", connectTimeout=" + http.connectTimeout()
                + ", secrets=["
                + String.join(", ", Collections.nCopies(http.secrets().size(), MASK)) + "]"
                + ", format=" + format(http.format())
                + ", success=" + success(http.success())
                + ", alreadyDone=" + http.alreadyDone()
                + ", permanent=" + http.permanent()
                + ", retry=" + http.retry()
                + (http.client().equals(HttpClientConfig.DEFAULT) ? "" : ", client=" + client(http.client()))
                + (http.resign().equals(ResignConfig.DEFAULT) ? "" : ", resign=" + resign(http.resign()))
                + http.body().map(body -> ", body=" + body).orElse("")
                + "]";
    }

    private static String format(HttpHandlerConfig.Format format) {
        return switch (format) {
            case ENVELOPE -> "ENVELOPE";
            case ORIGINAL -> "ORIGINAL";
        };
    }

    private static String success(SuccessConfig success) {
        String htmlPage =
                success.htmlPage().equals(Optional.of(SuccessConfig.HtmlPage.RETRY)) ? ", htmlPage=RETRY" : "";
        return "SuccessConfig[status=%s, body=%s%s]".formatted(success.status(), optional(success.body()), htmlPage);
    }

    private static String client(HttpClientConfig client) {
        HttpClientConfig.Tls tls = client.tls();
        return "HttpClientConfig[headers=%s, proxy=%s, tls=Tls[ca=%s, certificate=%s, key=%s]]"
                .formatted(
                        masked(client.headers()),
                        masked(client.proxy()),
                        optional(tls.ca()),
                        optional(tls.certificate()),
                        optional(tls.key()));
    }

    private static String resign(ResignConfig resign) {
        return "ResignConfig[isEnabled=%s, key=%s, keyId=%s]"
                .formatted(resign.isEnabled(), optional(resign.key()), resign.keyId());
    }

    private static String amqp(AmqpHandlerConfig amqp) {
        return "AmqpHandlerConfig[url=" + MASK
                + ", managementUrl=" + masked(amqp.managementUrl())
                + ", exchange=" + amqp.exchange()
                + ", queue=" + amqp.queue()
                + ", retryDelay=" + amqp.retryDelay()
                + ", isDeclared=" + amqp.isDeclared()
                + ", confirmWait=" + amqp.confirmWait()
                + ", doneWhen=" + doneWhen(amqp.doneWhen())
                + amqp.queueType().map(type -> ", queueType=" + type).orElse("")
                + "]";
    }

    private static String kafka(KafkaHandlerConfig kafka) {
        return "KafkaHandlerConfig[servers=%s, topic=%s, client=%s, timeout=%s, doneWhen=%s]"
                .formatted(
                        kafka.servers(),
                        kafka.topic(),
                        optional(kafka.client()),
                        kafka.timeout(),
                        doneWhen(kafka.doneWhen()));
    }

    private static String redis(RedisHandlerConfig redis) {
        return "RedisHandlerConfig[url=%s, queue=%s, timeout=%s, doneWhen=%s]"
                .formatted(MASK, redis.queue(), redis.timeout(), doneWhen(redis.doneWhen()));
    }

    private static String doneWhen(DoneWhenConfig doneWhen) {
        String event = switch (doneWhen.event()) {
            case RESULT -> "RESULT";
            case PUBLISHED -> "PUBLISHED";
        };
        return "DoneWhenConfig[event=%s, resultWait=%s, resultWithin=%s]"
                .formatted(event, doneWhen.resultWait(), doneWhen.resultWithin());
    }

    private static String local(LocalHandlerConfig local) {
        return "LocalHandlerConfig[className=%s, name=%s, database=%s, settings=%s, timeout=%s]"
                .formatted(
                        local.className(),
                        optional(local.name()),
                        optional(local.database().map(HandlerVersion::database)),
                        masked(local.settings()),
                        local.timeout());
    }

    private static String database(HandlerDatabaseConfig database) {
        return "HandlerDatabaseConfig[url=%s, username=%s, password=%s, poolSize=%s]"
                .formatted(
                        masked(database.url()),
                        optional(database.username()),
                        masked(database.password()),
                        database.poolSize());
    }

    private static String optional(Optional<?> value) {
        return value.map(present -> "Optional[" + present + "]").orElse("Optional.empty");
    }

    private static String masked(Optional<Secret> secret) {
        return optional(secret.map(_ -> MASK));
    }

    private static String masked(Map<String, Secret> secrets) {
        return secrets.keySet().stream()
                .sorted()
                .map(name -> name + "=" + MASK)
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
