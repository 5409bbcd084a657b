package tallygate.gateway.payment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.payment.EventFixture.event;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** Routes that select payments by content, on two nodes. */
@Tag("slow")
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SelectionFlowTest {
    private static final String CONFIG = """
        endpoints:
          - { name: sites, provider: stripe, route: a, additional-routes: [b], secrets: [SECRET] }
          - { name: hasty, provider: stripe, route: rest, additional-routes: [hasty-b], secrets: [SECRET] }
          - { name: single, provider: stripe, route: hasty-b, secrets: [SECRET] }
          - { name: broken, provider: stripe, route: broken, secrets: [SECRET] }
        routes:
          a: { handler: { kind: http, url: "RECEIVER/a" }, select: "payload.site != 'b'" }
          b: { handler: { kind: http, url: "RECEIVER/b" }, select: "payload.site == 'b'", effects: every-event }
          rest: { handler: { kind: http, url: "RECEIVER/a" }, select: "payload.site != 'b'", select-wait: 0s, order-wait: 0s }
          hasty-b: { handler: { kind: http, url: "RECEIVER/b" }, select: "contains(['b'], payload.site)", select-wait: 0s, order-wait: 0s }
          broken: { handler: { kind: http, url: "RECEIVER/a" }, select: "abs(payload.site) > `1`" }
        """;
    private static final PaymentEvent CHARGE =
            event("charge", "paid:pay_1", 4200).build();
    private static final PaymentEvent REFUND =
            event("refund", "refunded:r1", 1000).build();

    private PaymentCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException, SQLException {
        cluster = new PaymentCluster(folder, CONFIG);
    }

    @AfterAll
    void stop() throws SQLException {
        cluster.close();
    }

    private static PaymentEvent session(String site) {
        return withSite(event("session", "paid:pay_1", 4200).order("A").build(), site);
    }

    private static PaymentEvent withSite(PaymentEvent event, String site) {
        return new PaymentEvent(
                event.eventId(),
                event.eventType(),
                event.bizType(),
                event.bizId(),
                event.providerTxnId(),
                event.amount(),
                event.amountMinor(),
                event.currency(),
                event.status(),
                event.occurredAt(),
                event.effect(),
                event.digest(),
                ("{\"site\":\"" + site + "\"}").getBytes(UTF_8),
                event.hold(),
                event.facts());
    }

    @Test
    void aPaymentReachesOnlyItsSiteInAnyOrderOfArrival() throws SQLException {
        List<String> orders = List.of("012", "021", "102", "120", "201", "210");
        List<String> sites = List.of("a", "b");
        for (int step = 0; step < 3; step++) {
            for (String site : sites) {
                List<PaymentEvent> events =
                        List.of(CHARGE, session(site), withSite(REFUND, site.equals("a") ? "b" : "a"));
                for (String order : orders) {
                    cluster.send("sites", "order-" + site + order, events.get(order.charAt(step) - '0'));
                }
            }
            cluster.gateway().runUntilIdle();
        }
        cluster.runUntilDelivered("order-");

        for (String site : sites) {
            for (String order : orders) {
                String account = "order-" + site + order;
                assertThat(cluster.ledger(site, account)).as(account).isEqualTo(Map.of("A", 3200L));
                assertThat(cluster.received(site.equals("a") ? "b" : "a", account))
                        .as(account)
                        .isEmpty();
            }
        }
        assertThat(cluster.number("SELECT SUM(delta_minor) FROM ledger_entry WHERE account LIKE 'order-%'"))
                .isEqualTo(12 * 3200);
        assertThat(cluster.number("SELECT COUNT(*) FROM discrepancy WHERE source LIKE 'order-%'"))
                .isZero();
    }

    @Test
    void theTasksOfAnotherSiteShowAsIgnored() {
        List<TaskId> tasks = new ArrayList<>();
        for (PaymentEvent event : List.of(session("b"), CHARGE, REFUND)) {
            tasks.add(send("sites", "shown", event));
        }

        assertThat(tasks).extracting(id -> row(id).displayStatus()).containsOnly("ignored");
    }

    @Test
    void aRefundFollowsAPaymentWhoseTasksWereDeleted() throws SQLException {
        send("hasty", "expired", session("b"));
        cluster.execute(LedgerDifferences.ALLOW_EXPIRY);
        cluster.execute("DELETE FROM async_task WHERE source LIKE 'expired%'");
        send("hasty", "expired", REFUND);

        assertThat(cluster.ledger("b", "expired")).isEqualTo(Map.of("A", 3200L));
        assertThat(cluster.received("a", "expired")).isEmpty();
    }

    @Test
    void aPaymentAfterTheWaitBringsBackItsIgnoredRefund() throws SQLException {
        send("single", "late", REFUND);
        assertThat(openDiscrepancies("late", "not-selected")).isOne();
        send("single", "late", session("b"));

        assertThat(cluster.ledger("b", "late")).isEqualTo(Map.of("A", 3200L));
        cluster.gateway().advance(Duration.ofMinutes(1));
        assertThat(openDiscrepancies("late", "not-selected")).isZero();
    }

    @Test
    void aPaymentTakenByDefaultStaysAndTheConflictIsReported() throws SQLException {
        send("hasty", "moved", REFUND);
        send("hasty", "moved", session("b"));
        cluster.runUntilDelivered("moved");

        assertThat(cluster.ledger("a", "moved")).isEqualTo(Map.of("A", 3200L));
        assertThat(cluster.received("b", "moved")).isEmpty();
        assertThat(openDiscrepancies("moved", "selection-conflict")).isOne();
    }

    @Test
    void aPaymentThatIsMovedByHandWithItsLaterRefundCountsOnce() throws SQLException {
        send("hasty", "advised", REFUND);
        send("hasty", "advised", session("b"));
        cluster.runUntilDelivered("advised");
        assertThat(cluster.gateway()
                        .column("SELECT detail FROM discrepancy WHERE source = 'advised' AND kind ="
                                + " 'selection-conflict'"))
                .singleElement()
                .asString()
                .contains("Move it by hand, as well as any later refund, which route rest gets too");

        send("hasty", "advised", withSite(event("later", "refunded:r2", 200).build(), "b"));
        cluster.runUntilDelivered("advised");

        assertThat(cluster.ledger("a", "advised"))
                .as("what is moved equals what the provider holds")
                .isEqualTo(Map.of("A", 4200L - 1000 - 200));
        assertThat(cluster.received("b", "advised")).isEmpty();
    }

    @Test
    void anEarlyEventWithoutMoneyDecidesNothing() {
        send("hasty", "early", event("created").build());
        send("hasty", "early", session("b"));

        assertThat(cluster.ledger("b", "early")).isEqualTo(Map.of("A", 4200L));
        assertThat(cluster.ledger("a", "early")).isEmpty();
    }

    @Test
    void moneyThatNoRouteSelectsIsReportedAndDeliveredAfterTheFix() throws Exception {
        send("single", "orphan", session("c"));
        assertThat(cluster.received("b", "orphan")).isEmpty();
        assertThat(cluster.number("SELECT SUM(delta_minor) FROM ledger_entry WHERE account = 'orphan'"))
                .isEqualTo(4200);
        assertThat(openDiscrepancies("orphan", "not-selected")).isOne();

        cluster.reconfigure(CONFIG.replace("['b']", "['b', 'c']"));
        cluster.gateway().advance(Duration.ofMinutes(1));
        assertThat(openDiscrepancies("orphan", "not-selected")).isZero();
        cluster.runUntilDelivered("orphan");

        assertThat(cluster.ledger("b", "orphan")).isEqualTo(Map.of("A", 4200L));
    }

    @Test
    void aFailingExpressionKeepsTheTaskWithTheCause() {
        TaskRow task = row(send("broken", "failing", session("a")));

        assertThat(task.displayStatus()).isEqualTo("failed");
        assertThat(task.lastError().english()).contains("the select expression failed", "event session");
        assertThat(cluster.received("a", "failing")).isEmpty();
    }

    private TaskId send(String endpoint, String account, PaymentEvent event) {
        TaskId task = cluster.send(endpoint, account, event);
        cluster.runUntilDelivered(account);
        return task;
    }

    private TaskRow row(TaskId id) {
        return cluster.stores().admin().find(id).orElseThrow();
    }

    private long openDiscrepancies(String account, String kind) throws SQLException {
        return cluster.number("SELECT COUNT(*) FROM discrepancy WHERE resolved_at IS NULL AND source = '" + account
                + "' AND kind = '" + kind + "'");
    }
}
