package tallygate.gateway.cli.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.handler.AmqpConfig;
import tallygate.config.AlertChannelConfig.Severity;
import tallygate.config.AmqpHandlerConfig;
import tallygate.config.DoneWhenConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HandlerConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.KafkaHandlerConfig;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.LogHandlerConfig;
import tallygate.config.RedisHandlerConfig;
import tallygate.config.SagaHandlerConfig;
import tallygate.config.key.BilingualText;
import tallygate.gateway.audit.AuditChainStore;
import tallygate.gateway.cli.drill.LastDrill;
import tallygate.gateway.cli.support.OutputChannels;
import tallygate.gateway.database.check.Evidence;

/**
 * The go-live checks for webhooks, retries, backups and auditing. Each method gives one point of
 * {@code tallygate checklist}. What the gateway cannot verify passes if the operator has <em>attested</em> it with
 * {@code --attest}.
 */
final class CallbackChecks {
    private static final Duration DRILL_AGE_MAX = Duration.ofDays(90);
    /** Messages delayed longer are hard to observe, and are lost if the broker loses its state. */
    private static final Duration TTL_MAX = Duration.ofMinutes(10);

    record Audit(AuditChainStore.Verdict chain, List<String> unexplained) {}

    private final GatewayConfig config;
    private final Evidence evidence;
    private final Audit audit;
    private final Map<String, String> attested;

    CallbackChecks(GatewayConfig config, Evidence evidence, Audit audit, Map<String, String> attested) {
        this.config = config;
        this.evidence = evidence;
        this.audit = audit;
        this.attested = attested;
    }

    /** @param operators the active users who may change something */
    List<Checkpoint> evaluate(Optional<LastDrill> drill, List<String> operators) {
        return List.of(
                index(),
                zones(),
                alerting(),
                restored(),
                drilled(drill),
                approvals(operators),
                audited(),
                consumers(),
                bounds());
    }

    private Checkpoint index() {
        String plan = evidence.value("plan of claim");
        // A full scan is a valid plan for an almost empty table.
        boolean isUsed = plan.contains("key=k_due") || evidence.isOk("plan of claim");
        return Checkpoint.evaluated(
                "scan-index",
                Checkpoint.text("checklist.index.title"),
                evidence.isOk("indexes of async_task") && isUsed,
                BilingualText.same("k_due = " + evidence.indexes().getOrDefault("async_task.k_due", "missing")
                        + "; EXPLAIN: " + plan),
                Checkpoint.text("checklist.index.remedy"));
    }

    private Checkpoint zones() {
        List<String> wanted = List.of("time_zone", "milliseconds", "clock");
        return Checkpoint.evaluated(
                "time-zones",
                Checkpoint.text("checklist.time.title"),
                wanted.stream().allMatch(evidence::isOk),
                BilingualText.same(String.join(
                        "; ",
                        wanted.stream()
                                .map(what -> what + "=" + evidence.value(what))
                                .toList())),
                Checkpoint.text("checklist.time.remedy"));
    }

    private Checkpoint alerting() {
        List<String> channels = OutputChannels.receiving(config.alerts(), Severity.WARNING);
        String percent = config.alerts().failedPercent() + " %";
        String delay = config.alerts().delay().toSeconds() + " s";
        return Checkpoint.evaluated(
                "both-metrics-alert",
                Checkpoint.text("checklist.alerts.title"),
                !channels.isEmpty(),
                Checkpoint.text("checklist.alerts.evidence", percent, delay, channels),
                Checkpoint.text("checklist.alerts.remedy"));
    }

    /** A restore is tried on another server, so only the operator knows of it. */
    private Checkpoint restored() {
        String key = "restore-tried";
        return Checkpoint.evaluated(
                key,
                Checkpoint.text("checklist.restore.title"),
                attested.containsKey(key),
                Checkpoint.text("checklist.restore.evidence", Attestation.words(attested, key)),
                Checkpoint.text("checklist.restore.remedy", key));
    }

    /** The drill is optional, but a recent one that found a violation counts. */
    private Checkpoint drilled(Optional<LastDrill> drill) {
        String key = "drill-dated";
        BilingualText point = Checkpoint.text("checklist.drill.title");
        return drill.filter(last -> last.at().plus(DRILL_AGE_MAX).isAfter(evidence.now()))
                .filter(last -> last.hasPassedInFull() || last.broken() > 0)
                .map(last -> Checkpoint.evaluated(
                        key,
                        point,
                        last.hasPassedInFull(),
                        Checkpoint.text(
                                "checklist.drill.evidence", last.at(), last.rounds(), last.exercises(), last.broken()),
                        Checkpoint.text("checklist.drill.remedy")))
                .orElseGet(() -> Checkpoint.notApplicable(
                        key, point, Checkpoint.text("checklist.drill.missing", config.dataDir())));
    }

    /** Passes if approvals are required, or if there is no second operator who could approve. */
    private Checkpoint approvals(List<String> operators) {
        String key = "approvals";
        boolean isRequired = config.server().management().requiresApproval();
        return Checkpoint.evaluated(
                key,
                Checkpoint.text("checklist.approvals.title"),
                isRequired || operators.size() < 2 || attested.containsKey(key),
                Checkpoint.text(
                        "checklist.approvals.evidence",
                        isRequired ? "required" : "off",
                        operators,
                        Attestation.words(attested, key)),
                Checkpoint.text("checklist.approvals.remedy", key));
    }

    private Checkpoint audited() {
        AuditChainStore.Verdict chain = audit.chain();
        List<String> faults = new ArrayList<>(audit.unexplained());
        chain.firstBreak().map(AuditChainStore.Break::toString).ifPresent(faults::addFirst);
        return Checkpoint.evaluated(
                "audit",
                Checkpoint.text("checklist.audit.title"),
                chain.firstBreak().isEmpty() && audit.unexplained().isEmpty(),
                Checkpoint.text("checklist.audit.evidence", chain.sealed(), chain.unsealed(), faults),
                Checkpoint.text("checklist.audit.remedy"));
    }

    /** Empty for a handler that uses no broker. */
    private static Optional<DoneWhenConfig> doneWhen(HandlerConfig handler) {
        return switch (handler) {
            case AmqpHandlerConfig amqp -> Optional.of(amqp.doneWhen());
            case RedisHandlerConfig redis -> Optional.of(redis.doneWhen());
            case KafkaHandlerConfig kafka -> Optional.of(kafka.doneWhen());
            case HttpHandlerConfig _, LocalHandlerConfig _, LogHandlerConfig _, SagaHandlerConfig _ -> Optional.empty();
        };
    }

    /** Passes if broker routes count a delivery as done only at the consumer's result, not when it is published. */
    private Checkpoint consumers() {
        String key = "consumer-commits-first";
        BilingualText point = Checkpoint.text("checklist.consumers.title");
        List<String> seen = new ArrayList<>();
        List<String> doneAtPublish = new ArrayList<>();
        config.routes()
                .forEach((name, route) -> doneWhen(route.handler()).ifPresent(done -> {
                    seen.add(name + " done-when=" + done.event().name().toLowerCase(Locale.ROOT));
                    if (done.event() != DoneWhenConfig.Event.RESULT) {
                        doneAtPublish.add(name);
                    }
                }));
        if (seen.isEmpty()) {
            return Checkpoint.notApplicable(key, point, Checkpoint.text("checklist.consumers.not-applicable"));
        }
        BilingualText attestation = Attestation.words(attested, key);
        return Checkpoint.evaluated(
                key,
                point,
                doneAtPublish.isEmpty() || attested.containsKey(key),
                Checkpoint.text("checklist.consumers.evidence", String.join("; ", seen), attestation),
                Checkpoint.text("checklist.consumers.remedy", doneAtPublish, key));
    }

    /** A RabbitMQ delay queue for rejected messages. */
    private record DelayQueue(String name, Duration ttl, boolean isDeclared) {}

    private List<DelayQueue> delayQueues() {
        List<DelayQueue> queues = new ArrayList<>();
        config.routes().forEach((name, route) -> {
            if (route.handler() instanceof AmqpHandlerConfig amqp) {
                queues.add(new DelayQueue(name, amqp.retryDelay(), amqp.isDeclared()));
            }
        });
        config.sagas()
                .participants()
                .forEach((name, participant) -> participant
                        .queue()
                        .ifPresent(queue -> queues.add(
                                new DelayQueue("participant " + name, queue.retryDelay(), queue.isDeclared()))));
        return queues;
    }

    /** Each RabbitMQ delay queue needs a short TTL, and an attestation unless the gateway declares it. */
    private Checkpoint bounds() {
        String key = "broker-bounds";
        BilingualText point = Checkpoint.text("checklist.broker.title");
        List<String> seen = new ArrayList<>();
        List<String> undeclared = new ArrayList<>();
        List<String> tooLong = new ArrayList<>();
        for (DelayQueue queue : delayQueues()) {
            seen.add(queue.name() + " heartbeat=" + AmqpConfig.HEARTBEAT_SECONDS + "s retry TTL="
                    + queue.ttl().toSeconds() + "s declared=" + (queue.isDeclared() ? "gateway" : "nobody"));
            if (!queue.isDeclared()) {
                undeclared.add(queue.name());
            }
            if (queue.ttl().compareTo(TTL_MAX) > 0) {
                tooLong.add(queue.name());
            }
        }
        if (seen.isEmpty()) {
            return Checkpoint.notApplicable(key, point, Checkpoint.text("checklist.broker.not-applicable"));
        }
        BilingualText attestation = Attestation.words(attested, key);
        return Checkpoint.evaluated(
                key,
                point,
                tooLong.isEmpty() && (undeclared.isEmpty() || attested.containsKey(key)),
                Checkpoint.text("checklist.broker.evidence", String.join("; ", seen), attestation),
                Checkpoint.text("checklist.broker.remedy", undeclared, key));
    }
}
