package tallygate.gateway.saga;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.saga.store.NewSaga;

/** Definitions and sagas for tests. */
public final class Sagas {
    public static final Duration LEASE = Duration.ofSeconds(30);
    public static final int CRASHES_MAX = 3;
    public static final long ME = 7_001;
    public static final long OTHER = 7_002;

    private Sagas() {}

    /** Four steps one after the other, as in an order: order, stock, coupon, payment. */
    public static SagaDefinition order() {
        return of(SagaDefinition.Lock.WAIT, "order", "stock", "coupon", "payment");
    }

    public static SagaDefinition of(SagaDefinition.Lock lock, String... names) {
        List<Step> steps = new ArrayList<>();
        for (String name : names) {
            steps.add(step(steps.size() + 1, name, steps.size() + 1, false));
        }
        return new SagaDefinition("order-create", 1, Duration.ofMinutes(10), lock, steps);
    }

    public static Step step(int seq, String name, int stage, boolean isPivot) {
        return new Step(
                seq,
                name,
                stage,
                isPivot,
                new Step.Operations(name, "/do", isPivot ? Optional.empty() : Optional.of("/undo"), Optional.empty()),
                Step.Rules.STANDARD,
                Step.Mapping.WHOLE);
    }

    public static Step withStatusQuery(Step step) {
        Step.Operations ways = step.operations();
        return new Step(
                step.seq(),
                step.name(),
                step.stage(),
                step.isPivot(),
                new Step.Operations(
                        ways.participant(), ways.action(), ways.compensation(), Optional.of("/status/{requestId}")),
                step.rules(),
                step.mapping());
    }

    public static NewSaga saga(String identity, SagaDefinition definition, String bizId) {
        return new NewSaga(
                SagaId.derived(definition.name(), identity),
                new NewSaga.Kind(definition.name(), definition.version()),
                bizId,
                definition.lock(),
                "{\"event\":{},\"payload\":{\"amount\":100}}".getBytes(StandardCharsets.UTF_8),
                Optional.of(new NewSaga.Holder(ME, LEASE)));
    }

    /** A saga in memory as a node has just claimed it. */
    public static SagaSnapshot fresh(SagaDefinition definition) {
        return new SagaSnapshot(
                new SagaLease(1, 1),
                new SagaId("sgtest"),
                definition.name(),
                definition.version(),
                "o-1",
                SagaStatus.CREATED,
                new byte[0],
                Duration.ZERO,
                0,
                0,
                Map.of());
    }
}
