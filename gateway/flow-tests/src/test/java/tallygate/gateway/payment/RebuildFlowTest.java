package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.SteppedGateway;

/** No rebuild makes right books wrong. Order A has paid 100.00 and got 15.00 back; the dump is from before that refund. */
@Tag("slow")
@Tag("mysql")
class RebuildFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        """;

    private static final String CHANGED_RECORD = "UPDATE payment SET state = REPLACE(state, ':10000,', ':90000,')";
    private static final String COPIED_ROW = """
        INSERT INTO ledger_entry
        SELECT occurred_at, 'shop:paid:pi_X', account, provider, kind, delta_minor, currency, order_id, 'pi_X', corrects,
               task_id, is_test, is_unverified, entered_at, overlong
          FROM ledger_entry WHERE kind = 'paid'
        """;

    private SteppedGateway gateway;
    private StripeShop shop;
    private String olderRecord;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        shop = new StripeShop(gateway);
        shop.checkout("A", 10_000);
        olderRecord = "UPDATE payment SET state = 0x"
                + gateway.column("SELECT HEX(state) FROM payment WHERE state IS NOT NULL")
                        .getFirst() + " WHERE state IS NOT NULL";
        shop.refund("A", "re_1", 1500);
    }

    @AfterEach
    void stop() throws SQLException {
        gateway.close();
    }

    private void expire() throws SQLException {
        gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
        gateway.execute("DELETE FROM async_task");
    }

    private void assertBooks(long net) throws SQLException {
        assertThat(shop.net("A")).isEqualTo(net);
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", net));
        assertThat(LedgerDifferences.in(gateway.stores().ledgerCheck())).isEmpty();
    }

    private void assertRefused(String cause) throws Exception {
        long net = shop.net("A");
        var result = gateway.command("ledger", "rebuild", "shop:pi_A", "--reason", "differs");
        gateway.advance(Duration.ofMinutes(3));
        assertThat(result.exit()).isOne();
        assertThat(result.out()).contains("Nothing was changed", cause);
        assertThat(shop.net("A")).isEqualTo(net);
        assertThat(shop.open("ledger-differs")).hasSize(1);
        assertThat(gateway.number("SELECT COUNT(*) FROM approval")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOlderRecordDeletesNoRefund(boolean hasExpired) throws Exception {
        if (hasExpired) {
            expire();
        }
        gateway.execute(olderRecord);
        assertThat(shop.approved("ledger", "rebuild", "shop:pi_A")).contains("EUR 85.00 before and EUR 85.00 after");
        assertBooks(8500);
        assertThat(gateway.receiver().requests("/orders")).hasSize(2);
    }

    @Test
    void aPaymentThatBothTablesLackIsPreviewedAndThenRestoredFromItsTasks() throws Exception {
        String rows = "SELECT CONCAT_WS(' ', occurred_at, effect_key, delta_minor, order_id, payment_id, task_id) FROM"
                + " ledger_entry";
        List<String> before = gateway.column(rows);
        gateway.execute("DELETE FROM payment");
        gateway.execute("DELETE FROM ledger_entry");

        assertThat(gateway.command("ledger", "rebuild", "shop:pi_A", "--dry-run")
                        .out())
                .contains("before: 0", "after: EUR 85.00");
        assertThat(gateway.command("ledger", "rebuild", "shop:pi_A", "--reason", "lost")
                        .out())
                .doesNotContain("The payment adds up");
        assertThat(shop.net("A")).isZero();

        shop.approved("ledger", "rebuild", "shop:pi_A");
        assertThat(gateway.column(rows)).isEqualTo(before);
        assertBooks(8500);
    }

    @Test
    void aRefundBetweenRequestAndApprovalOutdatesTheRequest() throws Exception {
        gateway.execute("DELETE FROM ledger_entry");
        gateway.command("ledger", "rebuild", "shop:pi_A", "--reason", "lost");
        shop.refund("A", "re_2", 300);
        assertThat(gateway.stores()
                        .approvals()
                        .decide(gateway.number("SELECT id FROM approval"), true, new Actor("approver", "test"), ""))
                .isEqualTo(ApprovalStore.Outcome.OVERTAKEN);
    }

    @Test
    void aRefundThatCameAfterTheRecordWasLostJoinsItsPayment() throws Exception {
        gateway.execute("DELETE FROM payment");
        shop.refund("A", "re_2", 300);
        shop.approved("ledger", "rebuild", "shop:pi_A");
        assertBooks(8200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CHANGED_RECORD,
                "UPDATE payment SET state = REPLACE(state, '\"A\"', '\"Z\"')",
                "UPDATE payment SET state = REPLACE(state, '\"time\":1', '\"time\":2')"
            })
    void theTasksOverruleAChangedRecord(String damage) throws Exception {
        List<String> times = gateway.column("SELECT occurred_at FROM ledger_entry");
        gateway.execute(damage);
        shop.approved("ledger", "rebuild", "shop:pi_A");
        assertBooks(8500);
        assertThat(gateway.column("SELECT occurred_at FROM ledger_entry")).isEqualTo(times);
    }

    @Test
    void bookingWithAChangedRecordLeavesWhatTheReceiverWasTold() throws Exception {
        gateway.execute(CHANGED_RECORD);
        gateway.execute("UPDATE async_task SET link_due = UTC_TIMESTAMP(3)");
        gateway.advance(Duration.ofSeconds(10));
        assertThat(gateway.number("SELECT MAX(amount_minor) FROM async_task")).isEqualTo(10_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopiedRowBecomesNoPayment(boolean hasExpired) throws Exception {
        if (hasExpired) {
            expire();
        }
        gateway.execute(COPIED_ROW);
        assertThat(shop.approved("ledger", "rebuild", "shop:pi_X")).contains("EUR 100.00 before and 0 after");
        assertBooks(8500);
    }

    @Test
    void aTaskThatContradictsBothTablesIsRefused() throws Exception {
        gateway.execute("UPDATE async_task SET amount_minor = 150 WHERE event_id = 'refund_re_1'");
        assertRefused(shop.task("refund_re_1"));
    }

    @Test
    void aChangedTaskDoesNotSupplyALostRowAgainstTheRecord() throws Exception {
        gateway.execute("UPDATE async_task SET amount_minor = 150 WHERE event_id = 'refund_re_1'");
        gateway.execute("DELETE FROM ledger_entry");
        assertRefused(shop.task("refund_re_1"));
    }

    @Test
    void tablesThatDisagreeWithoutATaskAreRefused() throws Exception {
        expire();
        gateway.execute(CHANGED_RECORD);
        assertRefused("paid:pi_A");
    }

    @Test
    void rowsAreNotTrustedIfTheirTasksAreTooYoungToHaveExpired() throws Exception {
        gateway.execute("DELETE FROM async_task");
        gateway.execute("DELETE FROM payment");
        assertRefused("has not expired");
    }

    @Test
    void aRebuildLeavesTheAlarmAboutALostDeliveryOpen() throws Exception {
        gateway.execute("DELETE FROM async_task WHERE event_id = 'refund_re_1'");
        gateway.advance(Duration.ofMinutes(3));
        shop.approved("ledger", "rebuild", "shop:pi_A");
        assertThat(shop.open("ledger-differs")).hasSize(1);
        assertThat(shop.net("A")).isEqualTo(8500);
    }
}
