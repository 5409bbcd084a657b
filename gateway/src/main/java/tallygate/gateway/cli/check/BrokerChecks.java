package tallygate.gateway.cli.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import tallygate.callback.handler.KafkaAccess;
import tallygate.config.GatewayConfig;
import tallygate.config.KafkaHandlerConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.gateway.bootstrap.factory.HandlerFactory;

/** Asks the brokers about the topics and rights of every Kafka route and participant. */
final class KafkaChecks {
    private static final int PARALLEL_MAX = 16;

    private KafkaChecks() {}

    static List<ReceiverFinding> of(GatewayConfig config) {
        Map<String, KafkaHandlerConfig> users = new LinkedHashMap<>();
        config.routes().forEach((name, route) -> {
            if (route.handler() instanceof KafkaHandlerConfig kafka) {
                users.put("routes." + name, kafka);
            }
        });
        config.sagas()
                .participants()
                .forEach((name, participant) ->
                        participant.kafka().ifPresent(kafka -> users.put("sagas.participants." + name, kafka)));
        return users.entrySet().stream()
                .gather(Gatherers.mapConcurrent(
                        PARALLEL_MAX,
                        user -> check(user.getValue()).stream()
                                .map(finding -> finding.about(user.getKey()))
                                .toList()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<ReceiverFinding> check(KafkaHandlerConfig kafka) {
        List<ReceiverFinding> findings = new ArrayList<>();
        try {
            KafkaAccess access = KafkaAccess.check(HandlerFactory.kafka(kafka));
            access.missing()
                    .forEach(cause -> findings.add(new ReceiverFinding(
                            ReceiverFinding.Kind.FAILED,
                            new BilingualText(cause.english(), cause.in(Language.CHINESE)))));
            access.unchecked()
                    .ifPresent(why -> findings.add(ReceiverFinding.unproven("kafka.unchecked", kafka.servers(), why)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            findings.add(ReceiverFinding.unproven("kafka.unchecked", kafka.servers(), e.toString()));
        }
        return findings.isEmpty() ? List.of(ReceiverFinding.passed("kafka.ready")) : findings;
    }
}
