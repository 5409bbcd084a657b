package tallygate.gateway.payment.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tallygate.callback.Outcome;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.database.GatewayStoreRig;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.probe.BalanceContext;
import tallygate.gateway.probe.BalanceProbes;
import tallygate.gateway.probe.OutcomeProbeJob;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.worker.WorkerRig;
import tallygate.gateway.worker.policy.ProbeRule;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.signature.RawRequest;

/** Runs the real probe job against the {@link CarelessShop}s of a money history, and judges what it reports. */
final class SimulatedBalanceProbes {
    static final Duration AFTER = Duration.ofNanos(1_000);

    private final GatewayStoreRig rig;
    private final Consumer<String> sql;
    private final CarelessShop main;
    private final CarelessShop additional;
    private final OutcomeProbeJob job;
    private long nanos;

    SimulatedBalanceProbes(
            GatewayStoreRig rig,
            Consumer<String> sql,
            BookingContext context,
            SimulatedReceiver main,
            SimulatedReceiver additional,
            long seed) {
        this.rig = rig;
        this.sql = sql;
        this.main = new CarelessShop("main", main, seed);
        this.additional = new CarelessShop("additional", additional, ~seed);
        var runtime =
                new RuntimeContext(Clock.systemUTC(), () -> nanos, new SplittableRandom(0), new SimpleMeterRegistry());
        var stores = rig.stores();
        var balances = new BalanceProbes(
                stores.balances(context),
                stores.admin(),
                new BalanceContext(context, _ -> Instant.EPOCH, (_, _) -> BalanceContext.Refund.NONE),
                runtime);
        this.job = new OutcomeProbeJob(
                stores.probes(),
                stores.admin(),
                stores.discrepancies(),
                Optional.empty(),
                Optional.of(balances),
                AFTER,
                runtime);
        sql.accept("DELETE FROM balance_probe");
        sql.accept("DELETE FROM probe_query");
        // Other orders have proven both probes.
        sql.accept("INSERT INTO probe_query (route, digest, has_said_yes) VALUES ('orders', 'main', TRUE), ('audit',"
                + " 'additional', TRUE)");
    }

    /** The context of a configuration whose routes all ask for balances. */
    static BookingContext asking(BookingContext plain) {
        return new BookingContext() {
            @Override
            public Optional<Route> route(PaymentTask.Event event, String name, boolean isMain) {
                return plain.route(event, name, isMain);
            }

            @Override
            public Optional<Duration> balanceDelay(String route) {
                return Optional.of(AFTER);
            }

            @Override
            public List<PaymentEvent> read(String endpoint, RawRequest request) {
                return plain.read(endpoint, request);
            }
        };
    }

    CarelessShop shop(String route) {
        return route.equals(SimulatedRoutes.ADDITIONAL) ? additional : main;
    }

    /** Lets the time pass after which every stored question is asked, twice. */
    void run(SimulatedRoutes routes) {
        job.routes(Stream.of(routes.mainName(), SimulatedRoutes.ADDITIONAL)
                .filter(routes::feeds)
                .map(name -> WorkerRig.route(name, _ -> new Outcome.Done("")))
                .map(route -> new WorkRoute(
                        route.name(),
                        route.version(),
                        route.handler(),
                        route.policy(),
                        route.limits(),
                        WorkerRig.probedBy(
                                RouteRules.DEFAULT, new ProbeRule(shop(route.name()), AFTER, 100, 1, false))))
                .toList());
        for (int round = 0; round < 2; round++) {
            sql.accept("DO SLEEP(0.002)");
            sql.accept("UPDATE balance_probe SET due_at = UTC_TIMESTAMP(3), since = since - INTERVAL 1 MINUTE WHERE"
                    + " due_at IS NOT NULL");
            nanos += Duration.ofMinutes(1).toNanos();
            job.runOnce();
        }
    }

    /**
     * Every wrong order is reported, no right one is, and all ends with a repair.
     *
     * @param uncompared the orders on which the shop may have money that the ledger lacks
     * @return how many orders were wrong
     */
    int judge(SimulatedRoutes routes, Collection<String> uncompared) {
        List<String> names = routes.hasAdditional()
                ? List.of(routes.mainName(), SimulatedRoutes.ADDITIONAL)
                : List.of(routes.mainName());
        run(routes);
        int wrong = 0;
        for (String route : names) {
            Set<String> expected = new TreeSet<>(shop(route).wrongOrders());
            expected.removeAll(uncompared);
            assertThat(reported(route, uncompared))
                    .as("the orders that are reported for %s", route)
                    .containsExactlyInAnyOrderElementsOf(expected);
            wrong += expected.size();
            shop(route).repair();
            run(routes);
            assertThat(reported(route, uncompared))
                    .as("the same after the repair")
                    .isEmpty();
        }
        return wrong;
    }

    private List<String> reported(String route, Collection<String> except) {
        return rig.stores().discrepancies().list(DiscrepancyQuery.unsettled(200)).stream()
                .map(DiscrepancyRow::finding)
                .filter(finding -> finding.kind().equals("shop-differs")
                        && finding.detail().contains("route " + SimulatedRoutes.ADDITIONAL)
                                == route.equals(SimulatedRoutes.ADDITIONAL))
                .map(DiscrepancyFinding::bizId)
                .filter(order -> !except.contains(order))
                .toList();
    }
}
