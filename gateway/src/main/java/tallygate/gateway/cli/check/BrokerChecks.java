package tallygate.gateway.cli.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import tallygate.callback.handler.BrokerAccess;
import tallygate.callback.handler.KafkaAccess;
import tallygate.config.AmqpHandlerConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HandlerConfig;
import tallygate.config.KafkaHandlerConfig;
import tallygate.config.RedisHandlerConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.gateway.bootstrap.factory.HandlerFactory;

/** Tries the broker of every route and participant that has one. */
final class BrokerChecks {
    private static final int PARALLEL_MAX = 16;

    /** @param user the key of its route or participant */
    private record Check(String user, String broker, Attempt attempt) {}

    private interface Attempt {
        BrokerAccess run() throws InterruptedException;
    }

    private BrokerChecks() {}

    static List<ReceiverFinding> of(GatewayConfig config) {
        List<Check> checks = new ArrayList<>();
        config.routes()
                .forEach((name, route) ->
                        check("routes." + name, route.handler()).ifPresent(checks::add));
        config.sagas().participants().forEach((name, participant) -> {
            String user = "sagas.participants." + name;
            participant.kafka().flatMap(kafka -> check(user, kafka)).ifPresent(checks::add);
            participant
                    .queue()
                    .ifPresent(queue -> checks.add(
                            new Check(user, "RabbitMQ", () -> BrokerAccess.check(HandlerFactory.amqp(queue)))));
        });
        return checks.stream()
                .gather(Gatherers.mapConcurrent(PARALLEL_MAX, BrokerChecks::run))
                .flatMap(List::stream)
                .toList();
    }

    private static Optional<Check> check(String user, HandlerConfig handler) {
        return switch (handler) {
            case KafkaHandlerConfig kafka ->
                Optional.of(new Check(user, "Kafka", () -> KafkaAccess.check(HandlerFactory.kafka(kafka))));
            case AmqpHandlerConfig amqp ->
                Optional.of(new Check(user, "RabbitMQ", () -> BrokerAccess.check(HandlerFactory.amqp(amqp))));
            case RedisHandlerConfig redis ->
                Optional.of(new Check(user, "Redis", () -> BrokerAccess.check(HandlerFactory.redis(redis))));
            default -> Optional.empty();
        };
    }

    private static List<ReceiverFinding> run(Check check) {
        List<ReceiverFinding> findings = new ArrayList<>();
        try {
            BrokerAccess access = check.attempt().run();
            access.missing()
                    .forEach(cause -> findings.add(new ReceiverFinding(
                            ReceiverFinding.Kind.FAILED,
                            new BilingualText(cause.english(), cause.in(Language.CHINESE)))));
            access.unchecked()
                    .ifPresent(why -> findings.add(ReceiverFinding.unproven("broker.unchecked", check.broker(), why)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            findings.add(ReceiverFinding.unproven("broker.unchecked", check.broker(), e.toString()));
        }
        if (findings.isEmpty()) {
            findings.add(ReceiverFinding.passed("broker.ready", check.broker()));
        }
        return findings.stream().map(finding -> finding.about(check.user())).toList();
    }
}
