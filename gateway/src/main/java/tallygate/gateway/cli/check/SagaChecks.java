package tallygate.gateway.cli.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tallygate.config.AlertChannelConfig.Severity;
import tallygate.config.GatewayConfig;
import tallygate.config.SagaConfig;
import tallygate.config.SagaStepConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.value.DurationText;
import tallygate.gateway.cli.support.OutputChannels;
import tallygate.gateway.database.check.Evidence;

/**
 * The points of {@code tallygate checklist} about sagas. What only a remote participant can guarantee needs an
 * <em>attestation</em>: the operator's own statement, given with {@code --attest}.
 */
final class SagaChecks {
    private static final Duration LETTER_AGE_MAX = Duration.ofDays(1);

    private final GatewayConfig config;
    private final Evidence evidence;
    private final Map<String, String> attested;

    SagaChecks(GatewayConfig config, Evidence evidence, Map<String, String> attested) {
        this.config = config;
        this.evidence = evidence;
        this.attested = attested;
    }

    List<Checkpoint> evaluate() {
        return List.of(
                point("saga-compensation", Checkpoint.text("checklist.compensation.title"), this::compensation),
                point("saga-idempotent", Checkpoint.text("checklist.idempotency.title"), this::idempotent),
                point("saga-persisted", Checkpoint.text("checklist.persistence.title"), this::persisted),
                point("saga-timeouts", Checkpoint.text("checklist.timeouts.title"), this::timeouts),
                point("saga-dead-letter", Checkpoint.text("checklist.dead-letters.title"), this::deadLetter),
                point("saga-intermediate", Checkpoint.text("checklist.isolation.title"), this::intermediate));
    }

    private record Observation(boolean hasPassed, BilingualText evidence, BilingualText remedy) {}

    private Checkpoint point(String key, BilingualText point, Supplier<Observation> observation) {
        if (config.sagas().definitions().isEmpty()) {
            return Checkpoint.notApplicable(key, point, Checkpoint.text("checklist.sagas.not-applicable"));
        }
        Observation seen = observation.get();
        return Checkpoint.evaluated(key, point, seen.hasPassed(), seen.evidence(), seen.remedy());
    }

    private Stream<SagaConfig> sagas() {
        return config.sagas().definitions().values().stream();
    }

    /** Fails if a compensation has the same participant and path as an action or another compensation of its saga. */
    private Observation compensation() {
        List<String> pairs = new ArrayList<>();
        List<String> shared = new ArrayList<>();
        sagas().forEach(saga -> {
            Set<String> operations = new HashSet<>();
            saga.calls()
                    .forEach(step -> operations.add(operation(step, step.ways().action())));
            for (SagaStepConfig step : saga.calls()) {
                Optional<String> compensation = step.ways().compensation();
                String name = saga.name() + "/" + step.name();
                pairs.add(name + " " + step.ways().action() + " ← " + compensation.orElse("–"));
                if (compensation.isPresent() && !operations.add(operation(step, compensation.get()))) {
                    shared.add(name);
                }
            }
        });
        boolean hasPassed = shared.isEmpty();
        return new Observation(
                hasPassed,
                BilingualText.same(String.join("; ", hasPassed ? pairs : shared)),
                Checkpoint.text("checklist.compensation.remedy"));
    }

    /** Ignores parameters when comparing operations. */
    private static String operation(SagaStepConfig step, String path) {
        return step.ways().participant() + " " + path.replaceFirst("[?#;].*$", "");
    }

    /** Needs the gateway's unique indexes, and a {@code saga_guard} table for each participant or an attestation. */
    private Observation idempotent() {
        Map<String, String> wanted = Map.of(
                "saga_instance.uk_saga", "unique saga_id",
                "saga_log.PRIMARY", "unique request_id",
                "compensation_dead_letter.uk_request", "unique request_id");
        boolean hasUniqueIndexes = wanted.equals(found(wanted.keySet()));
        int participants = config.sagas().participants().size();
        List<String> guards = evidence.guards();
        boolean areParticipantsGuarded = guards.size() >= participants || attested.containsKey("saga-idempotent");
        return new Observation(
                hasUniqueIndexes && areParticipantsGuarded,
                Checkpoint.text(
                        "checklist.idempotency.evidence",
                        found(wanted.keySet()),
                        guards,
                        participants,
                        statement("saga-idempotent")),
                Checkpoint.text("checklist.idempotency.remedy"));
    }

    private Map<String, String> found(Set<String> names) {
        Map<String, String> found = new TreeMap<>();
        names.forEach(name -> found.put(name, evidence.indexes().getOrDefault(name, "missing")));
        return found;
    }

    private Observation persisted() {
        List<String> wanted =
                List.of("engine", "innodb_flush_log_at_trx_commit", "sync_binlog", "innodb_doublewrite", "read_only");
        List<String> seen =
                wanted.stream().map(what -> what + "=" + evidence.value(what)).toList();
        boolean hasPassed = wanted.stream().allMatch(evidence::isOk)
                && evidence.indexes().containsKey("saga_instance.PRIMARY")
                && evidence.indexes().containsKey("saga_log.PRIMARY");
        return new Observation(
                hasPassed,
                BilingualText.same("saga_instance, saga_log: " + String.join("; ", seen)),
                Checkpoint.text("checklist.persistence.remedy"));
    }

    private Observation timeouts() {
        List<String> faults = new ArrayList<>();
        List<String> measured = new ArrayList<>();
        sagas().forEach(saga -> saga.calls().forEach(step -> {
            String name = saga.name() + "/" + step.name();
            Optional<Evidence.StepTimeout> set = evidence.timeouts().stream()
                    .filter(one -> one.isForward()
                            && one.saga().equals(saga.name())
                            && one.step().equals(step.name()))
                    .findFirst();
            set.ifPresent(one -> measured.add(name + " P99 " + one.p99().toMillis() + " ms → "
                    + one.timeout().toMillis() + " ms"));
            if (set.isEmpty()) {
                faults.add(name + ": P99 not measured (100 calls)");
            } else if (set.get().p99().multipliedBy(3).compareTo(step.timeout().ceiling()) > 0) {
                faults.add(name + ": 3 × P99 > timeout-ceiling");
            }
            if (step.timeout().factor() < 3 || step.timeout().factor() > 5) {
                faults.add(name + ": timeout-factor " + step.timeout().factor());
            }
            if (!isBackoff(step.pauses().forward())) {
                faults.add(name + ": retry "
                        + step.pauses().forward().stream()
                                .map(DurationText::format)
                                .toList());
            }
            if (step.ways().compensation().isPresent()
                    && !isBackoff(step.pauses().backward())) {
                faults.add(name + ": retry-compensation "
                        + step.pauses().backward().stream()
                                .map(DurationText::format)
                                .toList());
            }
        }));
        return new Observation(
                faults.isEmpty(),
                BilingualText.same(String.join("; ", faults.isEmpty() ? measured : faults)),
                Checkpoint.text("checklist.timeouts.remedy"));
    }

    private static boolean isBackoff(List<Duration> pauses) {
        boolean isGrowing = pauses.size() > 1;
        for (int i = 1; i < pauses.size(); i++) {
            isGrowing &= pauses.get(i).compareTo(pauses.get(i - 1)) > 0;
        }
        return isGrowing;
    }

    private Observation deadLetter() {
        List<String> channels = OutputChannels.receiving(config.alerts(), Severity.WARNING);
        Evidence.Letters letters = evidence.letters();
        boolean hasPassed = !channels.isEmpty()
                && config.sagas().reportAt().size() >= 2
                && letters.oldest().compareTo(LETTER_AGE_MAX) <= 0;
        String hours = letters.oldest().toHours() + " h";
        return new Observation(
                hasPassed,
                Checkpoint.text(
                        "checklist.dead-letters.evidence",
                        channels,
                        config.sagas().reportAt(),
                        letters.open(),
                        hours),
                Checkpoint.text("checklist.dead-letters.remedy"));
    }

    /** No half-done saga may show outside: each definition must lock, and the operator must attest the rest. */
    private Observation intermediate() {
        List<String> unlocked = sagas().filter(saga -> saga.lock() == SagaConfig.Lock.NONE)
                .map(SagaConfig::name)
                .toList();
        return new Observation(
                unlocked.isEmpty() && attested.containsKey("saga-intermediate"),
                Checkpoint.text("checklist.isolation.evidence", unlocked, statement("saga-intermediate")),
                Checkpoint.text("checklist.isolation.remedy"));
    }

    private BilingualText statement(String key) {
        return Attestation.words(attested, key);
    }
}
