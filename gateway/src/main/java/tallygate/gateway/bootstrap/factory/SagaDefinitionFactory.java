package tallygate.gateway.bootstrap.factory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tallygate.config.AwaitPaymentConfig;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.SagaConfig;
import tallygate.config.SagaStepConfig;
import tallygate.gateway.database.Database;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.RetryDelays;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.TimeoutRule;
import tallygate.gateway.task.InquiryTasks;

/** Builds saga definitions from the configuration. */
public final class SagaDefinitionFactory {
    private SagaDefinitionFactory() {}

    /**
     * Finds definitions that changed while open sagas still use their version. Works before the schema exists.
     *
     * @return one message per definition
     * @throws tallygate.gateway.runtime.StoreException if the database is unavailable
     */
    public static List<String> changed(Database database, GatewayConfig config) {
        List<String> problems = new ArrayList<>();
        for (SagaConfig saga : config.sagas().definitions().values()) {
            long open = database.definitions().countOpenWithDifferentBody(of(saga));
            if (open > 0) {
                problems.add("sagas.definitions." + saga.name() + ": version " + saga.version()
                        + " differs from the version " + saga.version() + " that " + open
                        + " open sagas started with: increment its version; they will finish with the old one");
            }
        }
        return problems;
    }

    /** Like {@link #changed}, but reports an unavailable database as a problem, which rejects the reload. */
    public static List<String> changedAtReload(Database database, GatewayConfig config) {
        try {
            return changed(database, config);
        } catch (StoreException e) {
            return List.of(
                    "sagas.definitions: could not be compared with the open sagas; reload again once the database"
                            + " responds: "
                            + e.getMessage());
        }
    }

    public static PaymentFeed feed(GatewayConfig config, String saga) {
        return feed(config.routesOfSaga(saga), config.endpointsOfSaga(saga));
    }

    static PaymentFeed feed(List<String> routes, List<EndpointConfig> endpoints) {
        Predicate<EndpointConfig> declares =
                endpoint -> endpoint.credentials().value("environment").isPresent();
        return new PaymentFeed(
                routes,
                endpoints.stream()
                        .map(endpoint -> InquiryTasks.route(endpoint.provider()))
                        .distinct()
                        .toList(),
                endpoints.stream().filter(declares).anyMatch(endpoint -> !EndpointFactory.isTest(endpoint)),
                endpoints.stream()
                        .filter(declares.negate())
                        .map(EndpointConfig::account)
                        .distinct()
                        .toList(),
                List.of());
    }

    public static SagaDefinition of(SagaConfig saga) {
        List<Step> steps = new ArrayList<>();
        int stage = 0;
        for (SagaStepConfig step : saga.steps()) {
            stage += steps.isEmpty() || !step.isParallel() ? 1 : 0;
            steps.add(step(steps.size() + 1, stage, step));
        }
        SagaDefinition.Lock lock = switch (saga.lock()) {
            case WAIT -> SagaDefinition.Lock.WAIT;
            case REFUSE -> SagaDefinition.Lock.REFUSE;
            case NONE -> SagaDefinition.Lock.NONE;
        };
        return new SagaDefinition(saga.name(), saga.version(), saga.timeLimit(), lock, steps);
    }

    private static Step step(int seq, int stage, SagaStepConfig step) {
        if (step.awaitPayment().isPresent()) {
            AwaitPaymentConfig wait = step.awaitPayment().get();
            return Step.awaitingPayment(seq, step.name(), stage, wait.within(), wait.amount(), wait.currency());
        }
        SagaStepConfig.Timeout timeout = step.timeout();
        return new Step(
                seq,
                step.name(),
                stage,
                step.isPivot(),
                new Step.Operations(
                        step.ways().participant(),
                        step.ways().action(),
                        step.ways().compensation(),
                        step.ways().status()),
                new Step.Rules(
                        new RetryDelays(step.pauses().forward()),
                        new RetryDelays(step.pauses().backward()),
                        new TimeoutRule(timeout.initial(), timeout.floor(), timeout.ceiling(), timeout.factor())),
                new Step.Mapping(step.input(), step.output()));
    }
}
