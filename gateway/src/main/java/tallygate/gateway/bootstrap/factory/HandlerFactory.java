package tallygate.gateway.bootstrap.factory;

import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tallygate.callback.handler.AmqpConfig;
import tallygate.callback.handler.BodyExpression;
import tallygate.callback.handler.DoneWhen;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.handler.KafkaConfig;
import tallygate.callback.handler.LogConfig;
import tallygate.callback.handler.RedisConfig;
import tallygate.config.AmqpHandlerConfig;
import tallygate.config.DoneWhenConfig;
import tallygate.config.HandlerConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.KafkaHandlerConfig;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.LogHandlerConfig;
import tallygate.config.ParticipantQueueConfig;
import tallygate.config.RedisHandlerConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.config.value.Secret;
import tallygate.config.value.StatusSet;

/** Maps configured handlers to the settings of the handler library. */
public final class HandlerFactory {
    private static final int STATUS_MIN = 100;
    private static final int STATUS_MAX = 599;

    private HandlerFactory() {}

    static tallygate.callback.handler.HandlerConfig of(HandlerConfig handler) {
        return switch (handler) {
            case AmqpHandlerConfig amqp -> amqp(amqp);
            case HttpHandlerConfig http -> http(http);
            case KafkaHandlerConfig kafka -> kafka(kafka);
            case LocalHandlerConfig local ->
                throw new IllegalArgumentException(
                        "the handler " + local.className() + " must be built by LocalHandlers");
            case LogHandlerConfig _ -> new LogConfig();
            case SagaHandlerConfig saga ->
                throw new IllegalArgumentException(
                        "the handler that starts saga " + saga.saga() + " must be built by SagaModule");
            case RedisHandlerConfig redis -> redis(redis);
        };
    }

    public static RedisConfig redis(RedisHandlerConfig redis) {
        return new RedisConfig(
                URI.create(redis.url().reveal()), redis.queue(), doneWhen(redis.doneWhen()), redis.timeout());
    }

    public static AmqpConfig amqp(ParticipantQueueConfig queue) {
        return new AmqpConfig(
                URI.create(queue.broker().reveal()),
                Optional.empty(),
                new AmqpConfig.Queues(
                        queue.exchange(), queue.queue(), queue.retryDelay(), queue.isDeclared(), queue.queueType()),
                new DoneWhen.Result(queue.resultWithin(), queue.resultWithin()),
                queue.confirmWait());
    }

    public static AmqpConfig amqp(AmqpHandlerConfig amqp) {
        return new AmqpConfig(
                URI.create(amqp.url().reveal()),
                amqp.managementUrl().map(url -> URI.create(url.reveal())),
                new AmqpConfig.Queues(
                        amqp.exchange(), amqp.queue(), amqp.retryDelay(), amqp.isDeclared(), amqp.queueType()),
                doneWhen(amqp.doneWhen()),
                amqp.confirmWait());
    }

    public static KafkaConfig kafka(KafkaHandlerConfig kafka) {
        return new KafkaConfig(
                kafka.servers(), kafka.topic(), client(kafka.client()), doneWhen(kafka.doneWhen()), kafka.timeout());
    }

    private static Map<String, String> client(Optional<Path> file) {
        if (file.isEmpty()) {
            return Map.of();
        }
        Properties read = new Properties();
        try (Reader text = Files.newBufferedReader(file.get())) {
            read.load(text);
        } catch (IOException e) {
            throw new IllegalArgumentException("client-properties cannot be read: " + e.getMessage(), e);
        }
        Map<String, String> settings = new HashMap<>();
        read.stringPropertyNames().forEach(name -> settings.put(name, read.getProperty(name)));
        return Collections.unmodifiableMap(settings);
    }

    private static DoneWhen doneWhen(DoneWhenConfig when) {
        return switch (when.event()) {
            case RESULT -> new DoneWhen.Result(when.resultWait(), when.resultWithin());
            case PUBLISHED -> new DoneWhen.Published();
        };
    }

    public static HttpConfig http(HttpHandlerConfig http) {
        var success = new HttpConfig.SuccessWhen(
                statuses(http.success().status()),
                http.success().body(),
                !http.success().acceptsPages(),
                // A shop's status list, such as the one that init writes, says nothing about its error pages.
                http.format() == HttpHandlerConfig.Format.ORIGINAL
                        || !http.success().isExplicit());
        HttpConfig.Format format = switch (http.format()) {
            case ENVELOPE -> new HttpConfig.Format.Envelope(success);
            case ORIGINAL -> new HttpConfig.Format.Original(success);
        };
        return new HttpConfig(
                http.url(),
                format,
                new HttpConfig.Timeouts(http.timeout(), http.connectTimeout(), http.timeout()),
                http.secrets().stream().map(Secret::reveal).toList(),
                new HttpConfig.Answers(
                        statuses(http.alreadyDone()), statuses(http.retry()), statuses(http.permanent())),
                ClientOptionsLoader.load(http.client()),
                http.body().map(text -> BodyExpression.compile(text)));
    }

    static Set<Integer> statuses(StatusSet statuses) {
        return IntStream.rangeClosed(STATUS_MIN, STATUS_MAX)
                .filter(statuses::contains)
                .boxed()
                .collect(Collectors.toSet());
    }
}
