package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.stepped.FaultyOrder.LAST_TICK;
import static tallygate.gateway.stepped.FaultyOrder.PRICE;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import tallygate.callback.provider.read.JsonReader;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.FaultProxy;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.saga.start.SagaStarter;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.stepped.FaultyOrder.Back;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.imitation.StripeEvents;
import tallygate.project.Seeds;

/**
 * No goods leave twice or for money that has gone back, and no order that has left is cancelled. Each seed is one order
 * with an outage of the shop and a refund or dispute. Up to 100 share two nodes, broken commits, crashes, and in every
 * second run a restore; since they start at different ticks, each fault meets each point of a checkout. Replay or
 * extend a run with {@code -Dcheckout.seed=N -Dcheckout.seeds=2000}.
 */
@Tag("slow")
class CheckoutFaultSimulationTest {
    private static final long FIRST_SEED = Long.getLong("checkout.seed", 1);
    private static final int SEEDS =
            Integer.getInteger("checkout.seeds", Math.max(200, Integer.getInteger("sim.histories", 0) / 15));
    private static final int ORDERS_PER_RUN = 100;
    private static final Duration TICK = Duration.ofSeconds(20);
    private static final Actor OPERATOR = new Actor("operator", "test");
    private static final String PIVOT_REQUEST = ":s4";

    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: checkout }]
        routes: { checkout: { handler: { kind: saga, saga: checkout } } }
        work: { crashes-max: 10 }
        sagas:
          participants: { shop: { url: "RECEIVER/shop" } }
          definitions:
            checkout:
              time-limit: 15m
              steps:
                - { name: stock, participant: shop, action: /freeze, compensation: /unfreeze, timeout: 20s, timeout-floor: 20s }
                - { name: pay, await-payment: { within: 10m, amount: /payload/amountMinor, currency: USD } }
                - { name: pack, participant: shop, action: /pack, compensation: /unpack, timeout: 20s, timeout-floor: 20s }
                - { name: ship, participant: shop, action: /ship, pivot: true, timeout: 20s, timeout-floor: 20s }
        """;

    private final Map<String, FaultyOrder> orders = new LinkedHashMap<>();
    private volatile int tick;
    private SteppedGateway gateway;
    private FaultProxy proxy;
    private int webhooks;

    static LongStream runs() {
        return LongStream.iterate(FIRST_SEED, seed -> seed < FIRST_SEED + SEEDS, seed -> seed + ORDERS_PER_RUN);
    }

    @ParameterizedTest
    @MethodSource("runs")
    void noGoodsLeaveTwiceOrForRefundedMoney(long first, @TempDir Path folder) throws Exception {
        LongStream.range(first, Math.min(first + ORDERS_PER_RUN, FIRST_SEED + SEEDS))
                .mapToObj(FaultyOrder::new)
                .forEach(order -> orders.put(order.order, order));
        var database = TestDatabases.embedded();
        try (var faultProxy = new FaultProxy(database.port());
                var started = new SteppedGateway(folder, CONFIG, database.through(faultProxy.port()));
                var backup = new Backup(database)) {
            proxy = faultProxy;
            gateway = started;
            gateway.receiver()
                    .respond(
                            "/shop",
                            call -> Reply.of(
                                    orders.get(call.json().path("bizId").asText())
                                            .respond(
                                                    call.target().substring("/shop".length()),
                                                    call.json().path("sagaId").asText(),
                                                    tick)));
            gateway.addNode();
            playDay(new SplittableRandom(~first), first / ORDERS_PER_RUN % 2 == 0, backup);
            finish();
            verify(first);
        }
    }

    private void playDay(SplittableRandom faults, boolean isRestored, Backup backup) throws Exception {
        int backupTick = faults.nextInt(2, 12);
        int lossTick = isRestored ? backupTick + faults.nextInt(1, 9) : -1;
        for (int next = 0; next <= LAST_TICK; next++) {
            tick = next;
            for (FaultyOrder order : orders.values()) {
                act(order);
            }
            gateway.runUntilIdle();
            meet(faults.nextInt(6));
            if (tick == backupTick) {
                backup.take();
            } else if (tick == lossTick) {
                restore(backup);
            }
        }
    }

    private void meet(int fault) throws InterruptedException {
        if (fault < 3) {
            proxy.breakAtCommitOf(fault == 0 ? FaultProxy.Cut.BEFORE : FaultProxy.Cut.AFTER, PIVOT_REQUEST);
        }
        gateway.pass(TICK);
        if (fault == 3) {
            // The node dies while the steps that it has just claimed are under way.
            gateway.node().scheduler().runDue();
            gateway.crashAndRestart();
        }
        gateway.runDueJobs();
        proxy.heal();
    }

    /** As the manual says: start paused, start the checkouts again, recover the payments, and resume. */
    private void restore(Backup backup) throws Exception {
        backup.restorePaused(gateway, Duration.ofHours(2));
        gateway.addNode();
        long shipments =
                orders.values().stream().filter(FaultyOrder::hasShipped).count();
        gateway.advance(Duration.ofMinutes(20));
        for (FaultyOrder order : orders.values()) {
            order.restoredAt(tick);
            if (order.startTick <= tick) {
                checkOut(order);
            }
            for (String event : order.events) {
                deliver(event);
            }
        }
        gateway.advance(Duration.ofMinutes(20));
        assertThat(orders.values().stream().filter(FaultyOrder::hasShipped).count())
                .as("shipments while paused")
                .isEqualTo(shipments);
        gateway.stores().lanes().resume("checkout", OPERATOR, "recovered");
    }

    private void act(FaultyOrder order) throws Exception {
        if (tick == order.startTick) {
            checkOut(order);
        }
        if (tick == order.payTick) {
            order.paid();
            send(order, gateway.payment(order.order, PRICE));
        }
        if (tick == order.backTick) {
            sendBack(order);
        }
        if (tick == order.settleTick) {
            settle(order);
        }
    }

    private void sendBack(FaultyOrder order) throws Exception {
        if (order.back == Back.NOTHING) {
            return;
        }
        boolean isPartial = order.back.returnsPart();
        // A call that is under way cannot be stopped, and a pending refund finds its order through the payment.
        gateway.runDueJobs();
        order.beforeMoneyGoesBack();
        send(
                order,
                switch (order.back) {
                    case DISPUTE -> event(order, "charge.dispute.funds_withdrawn", "dispute", "needs_response", PRICE);
                    case REFUND, PARTIAL_REFUND ->
                        event(order, "refund.created", "refund", "succeeded", isPartial ? PRICE - 1 : PRICE);
                    default -> event(order, "refund.created", "refund", "pending", isPartial ? PRICE - 1 : PRICE);
                });
        order.moneyIsGoingBack(!isPartial);
    }

    private void settle(FaultyOrder order) throws Exception {
        if (order.back == Back.PENDING_REFUND_FAILS) {
            order.moneyIsGoingBack(false);
            send(order, event(order, "refund.updated", "refund", "failed", PRICE));
        } else if (order.back == Back.PENDING_REFUND_SUCCEEDS) {
            send(order, event(order, "refund.updated", "refund", "succeeded", PRICE));
        }
    }

    private String event(FaultyOrder order, String type, String object, String status, long amount) {
        String id = object.substring(0, 2) + "_" + order.order;
        return StripeEvents.event(
                "evt_" + status + order.order,
                type,
                gateway.now(),
                StripeEvents.moneyBack(id, object, order.order, amount, status));
    }

    private void send(FaultyOrder order, String event) throws Exception {
        order.events.add(event);
        deliver(event);
    }

    private void deliver(String event) throws Exception {
        SteppedNode node = gateway.nodes().get(webhooks++ % 2);
        assertThat(gateway.stripe(node, "shop", event, SteppedGateway.SECRET)).isEqualTo(200);
    }

    private void checkOut(FaultyOrder order) {
        var stores = gateway.stores();
        new SagaStarter(stores.sagas(), stores.definitions(), stores.arrivals())
                .begin(
                        "checkout",
                        order.order,
                        order.order,
                        JsonReader.readOrNothing("{\"amountMinor\": 5000}"),
                        () -> false);
    }

    private void finish() throws Exception {
        tick = LAST_TICK + 1;
        gateway.advance(Duration.ofMinutes(25));
        for (FaultyOrder order : orders.values()) {
            act(order);
        }
        gateway.advance(Duration.ofMinutes(12));
        finishHeldSagas();
        gateway.advance(Duration.ofMinutes(3));
    }

    /** The operator asks the warehouse, and follows the runbook. */
    private void finishHeldSagas() {
        var sagas = gateway.stores().sagaAdmin();
        for (SagaAdminStore.Letter letter : sagas.deadLetters(true, ORDERS_PER_RUN)) {
            FaultyOrder order = orders.get(letter.bizId());
            order.held();
            assertThat(
                            order.hasShipped()
                                    ? sagas.skip(letter.requestId(), OPERATOR, "it has left")
                                    : sagas.compensateAfterCheck(letter.saga(), OPERATOR, "it has not left"))
                    .as("%s", letter)
                    .isEqualTo(SagaAdminStore.ActionResult.MADE);
        }
    }

    private void verify(long first) throws Exception {
        Map<String, Integer> ends = new TreeMap<>();
        List<String> undone = new ArrayList<>();
        Seeds.playAll(first, orders.size(), seed -> {
            FaultyOrder order = orders.get("o" + seed);
            List<String> saga =
                    gateway.column("SELECT CONCAT_WS(' ', status, last_error) FROM saga_instance WHERE biz_id = '"
                            + order.order + "'");
            ends.merge(order.verify(saga.toString()), 1, Integer::sum);
            assertThat(saga).as(order.order).singleElement().asString().startsWith(order.hasShipped() ? "2" : "4");
            if (!order.hasShipped() && order.payTick >= 0 && !order.back.returnsAll()) {
                undone.add(order.order);
            }
        });
        LoggerFactory.getLogger(getClass()).warn("checkout seeds from {}: {}", first, ends);
        assertThat(gateway.column("SELECT biz_id FROM discrepancy WHERE status <> 2 AND kind = 'paid-but-undone'"))
                .containsExactlyInAnyOrderElementsOf(undone);
        assertThat(gateway.command("ledger", "verify").exit()).isZero();
    }
}
