package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.callback.PaymentFacts.Basis.LATEST_STATE;
import static tallygate.callback.PaymentFacts.Basis.RUNNING_TOTAL;
import static tallygate.callback.PaymentFacts.Basis.WHOLE_PAYMENT;
import static tallygate.gateway.payment.EventFixture.event;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.lifecycle.Lifecycle;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.payment.PaymentCluster.Received;
import tallygate.gateway.payment.query.OrderTotals;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** From stored events to the receiver's ledger, on two nodes. */
@Tag("slow")
@Tag("mysql-ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PaymentFlowTest {
    private static final long SEED = Long.getLong("tallygate.test.seed", 17);
    private static final int SHUFFLES = Integer.getInteger("tallygate.test.shuffles", 4);
    private static final Actor OPERATOR = new Actor("operator", "test");
    private static final String CONFIG = """
        endpoints:
          - { name: once, provider: stripe, route: once, secrets: [SECRET] }
          - { name: every, provider: stripe, route: every, secrets: [SECRET] }
          - { name: original, provider: stripe, route: original, secrets: [SECRET] }
          - { name: batches, provider: stripe, route: batches, secrets: [SECRET] }
          - { name: waiting, provider: stripe, route: waiting, secrets: [SECRET] }
          - { name: renamed, provider: stripe, route: once, formerly: [previous], secrets: [SECRET] }
          - { name: failing, provider: stripe, route: failing, secrets: [SECRET] }
          - { name: sandbox, provider: stripe, route: once, environment: test, secrets: [SECRET] }
          - { name: fan-out, provider: stripe, route: payments, additional-routes: [disputes, every, refusing], secrets: [SECRET] }
          - { name: refusing, provider: stripe, route: refusing, secrets: [SECRET] }
          - { name: no-amounts, provider: revolut, route: once, secrets: [SECRET] }
          - { name: debits, provider: gocardless, route: once, access-token: madeup, api-url: "RECEIVER/api", secrets: [SECRET] }
          - { name: older, provider: stripe, route: once, api-key: rk_madeup, api-url: "RECEIVER/api", secrets: [SECRET] }
        routes:
          once: { handler: { kind: http, url: "RECEIVER/once" } }
          every: { handler: { kind: http, url: "RECEIVER/every" }, effects: every-event }
          original: { handler: { kind: http, url: "RECEIVER/original", format: original }, early: { first: 100ms } }
          batches: { handler: { kind: http, url: "RECEIVER/batches", format: original }, early: { first: 100ms }, retry: { schedule: [100ms] } }
          waiting: { handler: { kind: http, url: "RECEIVER/waiting" }, order-wait: 1h }
          payments: { handler: { kind: http, url: "RECEIVER/payments" }, events: ["charge.*"] }
          disputes: { handler: { kind: http, url: "RECEIVER/disputes" }, events: ["effect:charged-back"] }
          failing: { handler: { kind: http, url: "RECEIVER/failing" }, retry: { schedule: [100ms] } }
          refusing: { handler: { kind: http, url: "RECEIVER/refusing" } }
        """;
    private static final PaymentEvent CHARGE =
            event("charge.succeeded", "paid:pay_1", 4200).build();
    private static final PaymentEvent SESSION =
            event("session", "paid:pay_1", 4200).order("A").build();
    private static final PaymentEvent REFUND =
            event("refund", "refunded:r1", 1000).build();

    private PaymentCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException, SQLException {
        // The providers' samples have fixed times, and an event older than dedup.memory would be held.
        cluster = new PaymentCluster(folder, CONFIG, Instant.parse("2026-12-15T12:00:00Z"));
        StubReceiver receiver = cluster.gateway().receiver();
        receiver.respond("/refusing", 422);
        receiver.respond("/batches", 500);
        receiver.respond(
                "/failing",
                call -> StubReceiver.Reply.of(call.json().path("attempt").asInt() == 1 ? 500 : 429));
    }

    @AfterAll
    void stop() throws SQLException {
        cluster.close();
    }

    private record Scenario(String name, List<PaymentEvent> events, Map<String, Long> net) {
        static Scenario of(String name, long net, EventFixture... events) {
            return new Scenario(name, Stream.of(events).map(EventFixture::build).toList(), Map.of("A", net));
        }
    }

    private record Run(String account, String route, Scenario scenario, List<PaymentEvent> arrivals) {}

    private static Stream<Scenario> ruleScenarios() {
        EventFixture paid = event("paid", "paid:pay_1", 100).order("A");
        return Stream.of(
                Scenario.of(
                        "running totals",
                        55,
                        paid,
                        event("r1", "refunded:1", 10).basis(RUNNING_TOTAL).second(1),
                        event("r2", "refunded:2", 20).second(2),
                        event("r3", "refunded:3", 45).basis(RUNNING_TOTAL).second(3)),
                Scenario.of(
                        "failed refunds",
                        80,
                        paid,
                        event("r1", "refunded:1", 10),
                        event("r2", "refunded:2", 20),
                        event("f1").effect("refund-reversed:1").reverses("refunded:1"),
                        event("f3", "refund-reversed:3", 5).reverses("refunded:3")),
                Scenario.of(
                        "failed capture",
                        40,
                        event("c1", "captured:1", 60).order("A"),
                        event("c2", "captured:2", 40).order("A"),
                        event("f", "payment-reversed:1", 60).reverses("captured:1")),
                Scenario.of(
                        "won dispute",
                        100,
                        paid,
                        event("d", "charged-back:1", 100),
                        event("w", "chargeback-reversed:x", 100).reverses("charged-back:*")),
                Scenario.of(
                        "chain of ids",
                        100,
                        event("s").ids("in_1").order("A"),
                        event("link").ids("pay_1", "ch_1", "in_1"),
                        event("c", "paid:pay_1", 100)),
                Scenario.of(
                        "partial capture",
                        70,
                        event("c", "paid:pay_1", 70).uncaptured(30).order("A"),
                        event("r", "refunded:1", 30)),
                Scenario.of(
                        "amount from a sibling",
                        100,
                        paid,
                        event("thin").effect("paid:pay_1").order("A")),
                Scenario.of(
                        "debit collected again",
                        100,
                        event("c1", "paid:pay_1", 100).basis(LATEST_STATE).order("A"),
                        event("f")
                                .effect("payment-reversed:f")
                                .basis(LATEST_STATE)
                                .second(1),
                        event("c2", "paid:pay_1", 100).basis(LATEST_STATE).second(2)));
    }

    @Test
    void shuffledLifecyclesWithDuplicatesEndAtTheNetAmount() throws Exception {
        var random = new Random(SEED);
        List<Run> runs = new ArrayList<>();
        Stream<Scenario> providers = Lifecycle.all().stream()
                .map(lifecycle -> new Scenario(lifecycle.name(), lifecycle.events(), lifecycle.net()));
        for (Scenario scenario : Stream.concat(ruleScenarios(), providers).toList()) {
            for (int i = 0; i < SHUFFLES; i++) {
                List<PaymentEvent> arrivals = new ArrayList<>(scenario.events());
                scenario.events().stream().filter(_ -> random.nextInt(3) == 0).forEach(arrivals::add);
                Collections.shuffle(arrivals, random);
                runs.add(new Run("shuffled-" + runs.size(), i % 2 == 0 ? "once" : "every", scenario, arrivals));
            }
        }
        // Two events of a payment at a time race on the two nodes; later ones find them delivered.
        int longest = runs.stream().mapToInt(run -> run.arrivals().size()).max().orElseThrow();
        for (int from = 0; from < longest; from += 2) {
            int skipped = from;
            cluster.gateway().whileNodesWork(() -> {
                for (int i = 0; i < runs.size(); i++) {
                    Run run = runs.get(i);
                    run.arrivals().stream()
                            .skip(skipped)
                            .limit(2)
                            .forEach(event -> cluster.send(run.route(), run.account(), event));
                    if (i % 50 == 0) {
                        cluster.gateway().clock().pass(Duration.ofMillis(250));
                    }
                }
            });
            if (from == 0) {
                cluster.gateway().restart();
            }
        }
        cluster.runUntilDelivered("shuffled-");
        assertThat(runs.stream().flatMap(run -> mismatch(run).stream()))
                .as("seed %d", SEED)
                .isEmpty();
    }

    private Optional<String> mismatch(Run run) {
        Map<String, Long> expected = new HashMap<>(run.scenario().net());
        expected.values().removeIf(net -> net == 0);
        Map<String, Long> actual = cluster.ledger(run.route(), run.account());
        return actual.equals(expected)
                ? Optional.empty()
                : Optional.of("%s on %s: %s instead of %s after %s"
                        .formatted(
                                run.scenario().name(),
                                run.route(),
                                actual,
                                expected,
                                run.arrivals().stream()
                                        .map(PaymentEvent::eventType)
                                        .toList()));
    }

    @Test
    void aFinishedCarrierIsDeliveredAgainWithItsOrderUnderTheSameKey() {
        deliver("once", "again", CHARGE);
        deliver("once", "again", SESSION);
        assertLedger("once", "again", 4200);
        assertThat(cluster.received("once", "again"))
                .extracting(Received::key)
                .containsExactly("again:paid:pay_1", "again:paid:pay_1");
    }

    @Test
    void runningTotalCountsUncapturedAmountOnceInEitherOrder() {
        PaymentEvent capture =
                event("c", "paid:pay_1", 70).uncaptured(30).order("A").build();
        PaymentEvent refund =
                event("r", "refunded:1", 40).basis(RUNNING_TOTAL).order("A").build();
        deliver("once", "capture-first", capture);
        assertLedger("once", "capture-first", 70);
        deliver("once", "capture-first", refund);
        assertLedger("once", "capture-first", 60);
        deliver("once", "total-first", refund);
        deliver("once", "total-first", capture);
        assertLedger("once", "total-first", 60);
    }

    @Test
    void everyEventDeliversSiblingsWithoutTheEffect() {
        deliver("every", "all", SESSION);
        deliver("every", "all", CHARGE);
        List<Received> calls = cluster.received("every", "all");
        assertThat(calls).extracting(Received::key).containsExactly("all:event:session", "all:event:charge.succeeded");
        assertThat(calls.getFirst().body().get("effect").toString())
                .isEqualTo("{\"kind\":\"paid\",\"deltaMinor\":4200,\"currency\":\"EUR\",\"paymentId\":\"pay_1\"}");
        assertWithoutEffect(calls.getLast(), "all:paid:pay_1");
        assertThat(calls.getLast().body().path("bizId").asText()).isEqualTo("A");
    }

    @Test
    void aSuppressedSiblingShowsTheStatusOfItsCarrier() {
        deliver("refusing", "status", SESSION);
        assertThat(task(deliver("refusing", "status", CHARGE)).displayStatus()).isEqualTo("failed");
    }

    @Test
    void aRouteWithOrderWaitDeliversOnceTheOrderIsKnown() {
        TaskId charge = cluster.send("waiting", "wait", CHARGE);
        cluster.gateway().advance(Duration.ofSeconds(10));
        assertThat(task(charge).waitReason()).isEqualTo(WaitReason.EARLY);
        deliver("waiting", "wait", SESSION);
        assertThat(cluster.received("waiting", "wait")).hasSize(1);
        assertLedger("waiting", "wait", 4200);
    }

    @Test
    void eachRouteGetsTheEventsItSelectsAndTheOrderCountsThemOnce() {
        String order = "long-".repeat(60);
        TaskId session = deliver(
                "fan-out",
                "fan",
                event("session", "paid:pay_1", 4200).order(order).build());
        Stream.of(
                        CHARGE,
                        CHARGE,
                        REFUND,
                        event("dispute", "charged-back:d1", 200).build())
                .forEach(event -> cluster.send("fan-out", "fan", event));
        cluster.runUntilDelivered("fan");

        assertThat(task(session).displayStatus()).isEqualTo("ignored");
        assertThat(cluster.ledger("payments", "fan")).isEqualTo(Map.of(order, 4200L));
        assertThat(cluster.ledger("every", "fan")).isEqualTo(Map.of(order, 3000L));
        assertThat(cluster.received("disputes", "fan"))
                .extracting(Received::key)
                .containsExactly("fan:charged-back:d1");
        assertThat(cluster.totals(order)).containsExactly(new OrderTotals("EUR", 4200, 1000, 200, 3000, 0, 0, 0));
        assertThat(cluster.stores().orders().elsewhere("fan", List.of(order))).isEmpty();
        assertThat(cluster.stores().statements().byEffects("fan", List.of("paid:pay_1", "refunded:r1")))
                .containsOnlyKeys("paid:pay_1", "refunded:r1");
        assertThat(cluster.stores().accounts().unconfigured(Set.of("fan"), Instant.EPOCH))
                .noneMatch(account -> account.startsWith("fan"));
    }

    @Test
    void anUnknownAmountIsReportedInsteadOfDeliveredAsPaid() throws SQLException {
        deliver("once", "unknown", event("thin").effect("paid:pay_1").order("A").build());
        assertWithoutEffect(cluster.received("once", "unknown").getFirst(), "unknown:paid:pay_1");
        assertThat(cluster.number(
                        "SELECT COUNT(*) FROM discrepancy WHERE source = 'unknown' AND kind = 'amount-unknown'"))
                .isOne();
    }

    @Test
    void aProviderThatNeverSendsAmountsDeliversTheEffectKeyAlone() throws SQLException {
        deliver("no-amounts", "keyed", event("completed").effect("paid:pay_1").build());
        Received call = cluster.received("once", "keyed").getFirst();
        assertThat(call.key()).isEqualTo("keyed:paid:pay_1");
        assertThat(call.body().path("effectKey").asText()).isEqualTo(call.key());
        assertThat(call.body().has("effect")).isFalse();
        assertThat(cluster.number("SELECT COUNT(*) FROM discrepancy WHERE source = 'keyed'"))
                .isZero();
    }

    @Test
    void aPaymentReportedAsCapturedAndPaidKeepsBothKeysAndCountsOnce() {
        deliver(
                "once",
                "stages",
                event("c", "captured:pay_1", 90).basis(WHOLE_PAYMENT).order("W").build());
        deliver(
                "once",
                "stages",
                event("p", "paid:pay_1", 90).basis(WHOLE_PAYMENT).order("W").build());
        assertThat(cluster.received("once", "stages"))
                .extracting(call -> call.body().path("effectKey").asText() + " "
                        + call.body().path("amountMinor") + " " + call.body().at("/effect/deltaMinor"))
                .containsExactly("stages:captured:pay_1 90 90", "stages:paid:pay_1 90 0");
        assertThat(cluster.totals("W")).containsExactly(new OrderTotals("EUR", 90, 0, 0, 90, 0, 0, 0));
    }

    @Test
    void aMissingAmountIsAskedFromTheProvider() {
        cluster.serveApi(
                "/payments/PM01",
                "{\"payments\":{\"id\":\"PM01\",\"amount\":1500,\"currency\":\"EUR\",\"status\":\"confirmed\"}}");
        deliver(
                "debits",
                "asked",
                event("confirmed")
                        .effect("paid:PM01")
                        .transaction("PM01")
                        .ids("PM01")
                        .order("A")
                        .build());
        assertLedger("once", "asked", 1500);
    }

    @Test
    void testEventsAreHeldOnceTheAccountIsLiveUnlessTheEndpointAllowsThem() {
        deliver("once", "mode", event("before").mode(PaymentFacts.Mode.TEST).build());
        deliver("once", "mode", event("live-1").mode(PaymentFacts.Mode.LIVE).build());
        deliver("once", "mode", event("live-2").mode(PaymentFacts.Mode.LIVE).build());
        TaskId after = deliver(
                "once", "mode", event("after").mode(PaymentFacts.Mode.TEST).build());
        deliver("sandbox", "mode", event("allowed").mode(PaymentFacts.Mode.TEST).build());
        assertThat(task(after).waitReason()).isEqualTo(WaitReason.HELD);
        assertThat(cluster.received("once", "mode"))
                .extracting(call -> call.body().path("test").asBoolean())
                .containsExactly(true, false, false, true);
    }

    @Test
    void theRestOfABatchFailsOnceItsSenderHasEndedUndelivered() throws SQLException {
        List<TaskId> tasks = sendFailingBatch("ended-batch");
        TaskId sender = senderOf(tasks);
        int requests = cluster.gateway().receiver().requests("/batches").size();

        change(sender, TaskStatus.FAILED, TaskStatus.COMPENSATED);
        cluster.runUntilDelivered("ended-batch");

        assertThat(cluster.gateway().receiver().requests("/batches")).hasSize(requests);
        assertThat(cluster.number("SELECT COUNT(*) FROM async_task WHERE source = 'ended-batch' AND status = 3"
                        + " AND last_error LIKE '%" + sender + "%by hand%'"))
                .isEqualTo(tasks.size() - 1);
    }

    @Test
    void anEndedEventIsReportedWheneverItsBatchIsForwarded() throws SQLException {
        List<TaskId> tasks = sendFailingBatch("partial-batch");
        TaskId sender = senderOf(tasks);
        TaskId other = tasks.get(tasks.getFirst().equals(sender) ? 1 : 0);
        String reports = " FROM discrepancy WHERE kind = 'correction-undelivered' AND source = 'partial-batch'";
        change(sender, TaskStatus.FAILED, TaskStatus.PENDING);
        cluster.gateway().advance(Duration.ofSeconds(5));
        assertThat(cluster.number("SELECT COUNT(*)" + reports)).isZero();

        change(other, TaskStatus.PENDING, TaskStatus.COMPENSATED);
        for (int round = 1; round <= 2; round++) {
            change(sender, TaskStatus.FAILED, TaskStatus.PENDING);
            cluster.gateway().advance(Duration.ofSeconds(5));

            assertThat(cluster.number("SELECT COUNT(*)" + reports)).isEqualTo(round);
            long id = cluster.number("SELECT id" + reports + " AND status <> 2 AND task_id = " + other);
            var open = cluster.stores().discrepancies().find(id).orElseThrow();
            assertThat(open.finding().detail()).contains("route batches", "delivery " + sender);
            cluster.stores()
                    .discrepancies()
                    .move(id, open.version(), new DiscrepancyMove.Resolve("not in the shop"), OPERATOR);
        }
    }

    /** Returns once the task that forwards it has failed. */
    private List<TaskId> sendFailingBatch(String account) {
        byte[] body = "{}".getBytes(StandardCharsets.UTF_8);
        List<PaymentEvent> items = IntStream.range(0, 3)
                .mapToObj(i -> event(account + i, "paid:" + i, 1)
                        .ids(account + i)
                        .order(account + i)
                        .build()
                        .withContent(body))
                .toList();
        List<TaskId> tasks = cluster.send("batches", account, body, items);
        cluster.gateway().advance(Duration.ofSeconds(5));
        return tasks;
    }

    private TaskId senderOf(List<TaskId> tasks) {
        return new TaskId(cluster.number("SELECT task_id FROM batch_delivery WHERE task_id BETWEEN " + tasks.getFirst()
                + " AND " + tasks.getLast()));
    }

    private void change(TaskId task, TaskStatus from, TaskStatus to) {
        cluster.stores().admin().change(new StateChange(task, from, to, OPERATOR, "checked"));
    }

    @Test
    void aBatchIsStoredOnceForwardedOnceAndRemovedWithItsLastPayload() throws SQLException {
        byte[] body =
                ("{\"source\":\"batch\",\"items\":\"" + "x".repeat(100_000) + "\"}").getBytes(StandardCharsets.UTF_8);
        List<PaymentEvent> items = IntStream.range(0, 40)
                .mapToObj(i -> event("item" + i, "paid:" + i, 1)
                        .ids("p" + i)
                        .order("A")
                        .build()
                        .withContent(body))
                .toList();
        List<TaskId> tasks = cluster.send("original", "batch", body, items);
        cluster.send("original", "batch", body, items);
        cluster.runUntilDelivered("batch");

        assertThat(cluster.received("original", "batch")).hasSize(1);
        assertThat(cluster.stores()
                        .admin()
                        .content(tasks.getLast())
                        .orElseThrow()
                        .content())
                .isEqualTo(body);
        assertThat(cluster.number("SELECT SUM(LENGTH(payload)) + (SELECT SUM(LENGTH(request)) FROM batch_request) FROM"
                        + " async_task WHERE source = 'batch'"))
                .isLessThan(110_000);

        deliver("once", "after-batch", SESSION);
        cluster.execute("UPDATE async_task SET status = 3 WHERE id = " + tasks.getFirst());
        emptyPayloads();
        assertThat(cluster.number("SELECT COUNT(*) FROM batch_request")).isOne();
        cluster.execute("UPDATE async_task SET status = 2 WHERE id = " + tasks.getFirst());
        emptyPayloads();
        assertThat(cluster.number("SELECT COUNT(*) FROM batch_request")).isZero();
    }

    private void emptyPayloads() throws SQLException {
        cluster.execute("UPDATE retention_mark SET last_id = 0, next_step_time = UTC_TIMESTAMP(3)");
        assertThat(cluster.stores()
                        .retention()
                        .step(RetentionStore.Pass.PAYLOADS, Duration.ZERO, 1_000_000, Duration.ZERO))
                .isInstanceOf(RetentionStore.Step.Done.class);
    }

    @Test
    void eventsOfAnEarlierVersionStayDuplicatesAndGiveARefundItsOrder() throws SQLException {
        cluster.execute("""
            INSERT INTO async_task (id, source, route, event_id, provider_txn_id, biz_id, amount_minor, content_digest,
                                    effect_key, effect_of, status, lease_epoch)
            VALUES (1, 'old', 'once', 'e1', 'ch_1', '', 4200, UNHEX(REPEAT('00', 32)), 'old:paid:pay_1', NULL, 2, 1),
                   (2, 'old', 'once', 'e2', 'cs_1', 'A', 4200, UNHEX(REPEAT('00', 32)), NULL, 1, 2, 0)
            """);
        cluster.enterHistory();
        assertThat(deliver("once", "old", event("corrected").formerId("e1").build()))
                .isEqualTo(new TaskId(1));
        deliver("once", "old", REFUND);
        assertLedger("once", "old", -1000);
        assertThat(task(new TaskId(1)).leaseEpoch())
                .as("an old payment may have been booked by hand")
                .isOne();
        assertThat(task(deliver(
                                "once",
                                "old",
                                event("rekeyed", "captured:x", 4200)
                                        .formerEffect("paid:pay_1")
                                        .build()))
                        .effectOf())
                .contains(new TaskId(1));
    }

    @Test
    void aRenamedAccountKeepsItsEventsEffectsAndTotals() {
        TaskId paid = deliver("once", "previous", SESSION);
        deliver(
                "once",
                "previous",
                event("r1", "refunded:1", 10).basis(RUNNING_TOTAL).build());
        assertThat(deliver("renamed", "renamed", SESSION)).isEqualTo(paid);
        assertThat(task(deliver("renamed", "renamed", CHARGE)).effectOf()).contains(paid);
        deliver(
                "renamed",
                "renamed",
                event("r2", "refunded:2", 30).basis(RUNNING_TOTAL).build());
        assertLedger("once", "renamed", -20);
    }

    @Test
    void anUnknownOutcomeSurvivesLaterRefusals() {
        TaskRow failed = task(deliver("failing", "doubt", SESSION));
        assertThat(failed.lastError().english()).contains("429");
        assertThat(failed.lastOutcome()).isEqualTo(LastOutcome.UNKNOWN);
    }

    private TaskId deliver(String endpoint, String account, PaymentEvent event) {
        TaskId task = cluster.send(endpoint, account, event);
        cluster.runUntilDelivered(account);
        return task;
    }

    private TaskRow task(TaskId id) {
        return cluster.stores().admin().find(id).orElseThrow();
    }

    private void assertLedger(String route, String account, long net) {
        assertThat(cluster.ledger(route, account)).isEqualTo(Map.of("A", net));
    }

    private static void assertWithoutEffect(Received call, String relatedKey) {
        assertThat(call.body().has("effect")).isFalse();
        assertThat(call.body().path("effectKey").asText()).isEmpty();
        assertThat(call.body().path("relatedEffectKey").asText()).isEqualTo(relatedKey);
    }

    @Test
    void runningNodesDeleteExpiredRejectedRequests() throws Exception {
        var request = new RawRequest("POST", "http", "localhost", "/", List.of(), new byte[] {1}, "127.0.0.1");
        Instant arrived = cluster.gateway().now().minus(Duration.ofDays(40));
        cluster.stores()
                .rejected()
                .record(
                        List.of(
                                new Rejection(
                                        "expired",
                                        "stripe",
                                        Reason.SIGNATURE_MISSING,
                                        "",
                                        arrived,
                                        Duration.ofDays(35),
                                        request),
                                new Rejection(
                                        "current",
                                        "stripe",
                                        Reason.SIGNATURE_MISSING,
                                        "",
                                        arrived,
                                        Duration.ofDays(45),
                                        request)),
                        new RejectedStore.Quotas(10, 10));
        cluster.gateway().restart().advance(Duration.ofMinutes(1));
        String count = "SELECT COUNT(*) FROM rejected_callback WHERE endpoint = ";
        assertThat(cluster.number(count + "'expired'")).isZero();
        assertThat(cluster.number(count + "'current'")).isOne();
    }

    private TaskId sendStripe(String endpoint, String account, String type, String object) {
        byte[] body =
                "{\"id\":\"evt_%s\",\"type\":\"%s\",\"data\":{\"object\":{\"amount\":1000,\"currency\":\"eur\",%s}}}"
                        .formatted(UUID.randomUUID(), type, object.replace('\'', '"'))
                        .getBytes(StandardCharsets.UTF_8);
        var request = new RawRequest("POST", "https", "pay.example", "/", List.of(), body, "");
        return cluster.send(endpoint, account, body, cluster.provider(endpoint).readProven(request))
                .getFirst();
    }

    @Test
    void refundOfAPaymentOlderThanTheGatewayGetsItsOrderFromTheApi() {
        cluster.serveApi("/v1/payment_intents/pi_old", "{\"id\":\"pi_old\",\"amount\":9000,\"metadata\":{}}");
        cluster.serveApi("/v1/checkout/sessions", "{\"data\":[{\"id\":\"cs_1\",\"client_reference_id\":\"OLD-1\"}]}");
        cluster.serveApi("/v1/invoice_payments", "{\"data\":[]}");

        sendStripe("older", "older", "refund.created", "'id':'re_1','status':'succeeded','payment_intent':'pi_old'");
        cluster.runUntilDelivered("older");

        assertThat(cluster.received("once", "older")).hasSize(1);
        assertThat(cluster.ledger("once", "older")).isEqualTo(Map.of("OLD-1", -1000L));
        assertThat(cluster.stores().ledger().ofOrder("OLD-1")).hasSize(1);
    }

    @Test
    void refundNoticeWithItsOwnReferenceGetsThePaymentsOrder() {
        sendStripe("once", "notice", "payment_intent.succeeded", "'id':'pi_1','metadata':{'order_id':'N-1'}");
        cluster.runUntilDelivered("notice");
        sendStripe(
                "once",
                "notice",
                "refund.created",
                "'id':'re_1','status':'pending','payment_intent':'pi_1','metadata':{'order_id':'OWN'}");
        cluster.runUntilDelivered("notice");

        assertThat(cluster.received("once", "notice"))
                .extracting(call -> call.body().path("bizId").asText())
                .containsExactly("N-1", "N-1");
    }
}
