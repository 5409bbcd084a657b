package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stripe repeats a missed Checkout or invoice event after newer ones have reached a plugin. */
@Tag("slow")
@Tag("mysql")
class LateBillingFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: shop }]
        routes:
          shop: { handler: { kind: http, url: "RECEIVER/shop", format: original } }
          books: { handler: { kind: http, url: "RECEIVER/books" } }
        """;

    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private String event(String id, String type, String fields) {
        gateway.pass(Duration.ofSeconds(2));
        return "{'id':'%s','type':'%s','created':%d,'data':{'object':{'currency':'eur',%s}}}"
                .formatted(id, type, gateway.now().getEpochSecond(), fields)
                .replace('\'', '"');
    }

    private String invoice(String id, String type, String subscription, String fields) {
        return event(
                id,
                "invoice." + type,
                "'id':'in_%s','amount_due':500,'amount_paid':%d,'status':'%s',%s'parent':{'subscription_details':{'subscription':'%s'}}"
                        .formatted(
                                id,
                                type.equals("paid") ? 500 : 0,
                                type.equals("paid") ? "paid" : "open",
                                fields.replace("#", id),
                                subscription));
    }

    private void send(String... events) throws Exception {
        for (String event : events) {
            assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        }
        gateway.advance(Duration.ofSeconds(2));
    }

    private void sendLate(String... events) throws Exception {
        gateway.skip(Duration.ofMinutes(5));
        send(events);
    }

    private List<String> reported() throws Exception {
        return gateway.column("SELECT reference FROM discrepancy WHERE kind = 'out-of-order'");
    }

    private List<String> received() {
        return gateway.receiver().requests("/shop").stream()
                .map(request -> request.json().path("id").asText())
                .toList();
    }

    @Test
    void aCheckoutIsReportedOnlyIfItWasStillUnpaid() throws Exception {
        String session = "'id':'cs_%1$s','payment_intent':'pi_%1$s','amount_total':500,'payment_status':'%2$s'";
        String unpaid = event("unpaid", "checkout.session.completed", session.formatted("A", "unpaid"));
        String paid = event("paid", "checkout.session.completed", session.formatted("B", "paid"));
        send(
                event("cleared", "checkout.session.async_payment_succeeded", session.formatted("A", "paid")),
                event("intent", "payment_intent.succeeded", "'id':'pi_B','amount_received':500"));
        sendLate(unpaid, paid);

        assertThat(received()).containsExactlyInAnyOrder("cleared", "intent", "unpaid", "paid");
        assertThat(reported()).containsExactly("pi_A");
    }

    @Test
    void anEarlierPeriodIsReportedAfterAFailedOneHoweverTheInvoicesNameTheirOrder() throws Exception {
        gateway.reload(CONFIG.replace("route: shop", "route: books, additional-routes: [shop]"));
        List<String> forms = List.of(
                "",
                "'payment_intent':'pi_#',",
                "'metadata':{'order_id':'shared'},",
                "'customer':'cus_1','metadata':{'order_id':'order-#'},");
        String[] missed = new String[forms.size()];
        for (int i = 0; i < forms.size(); i++) {
            missed[i] = invoice("may" + i, "paid", "sub_" + i, forms.get(i));
            send(invoice("june" + i, "payment_failed", "sub_" + i, forms.get(i)));
        }
        gateway.restart();
        sendLate(missed);

        assertThat(received()).doesNotHaveDuplicates();
        assertThat(reported()).containsExactlyInAnyOrder("sub_0", "sub_1", "sub_2", "sub_3");
    }

    @Test
    void anInvoiceIsComparedWithTheLatestStateOfItsOwnSubscription() throws Exception {
        String customer = "'customer':'cus_1',";
        String recovered = invoice("a1", "paid", "sub_a", customer);
        String other = invoice("b1", "paid", "sub_b", customer);
        String failed = invoice("c1", "payment_failed", "sub_c", customer);
        send(
                invoice("a2", "payment_failed", "sub_a", customer),
                invoice("a3", "paid", "sub_a", customer),
                invoice("c2", "paid", "sub_c", customer),
                invoice("d1", "payment_failed", "sub_d", customer));
        sendLate(recovered, other, failed);

        assertThat(reported()).containsExactly("sub_c");
    }

    @ParameterizedTest
    @CsvSource({"updated, deleted", "updated, paused", "created, deleted", "resumed, deleted", "invoice, deleted"})
    void anEventThatIsSecondsLateDoesNotUndoACancellation(String late, String end) throws Exception {
        String older = late.equals("invoice")
                ? invoice("late", "paid", "sub_a", "")
                : event("late", "customer.subscription." + late, "'id':'sub_a','status':'active'");
        send(event("end", "customer.subscription." + end, "'id':'sub_a','status':'canceled'"));
        send(older);

        assertThat(received()).containsExactly("end", "late", "end");
        assertThat(reported()).containsExactly("sub_a");
    }

    @Test
    void otherPromptWebhooksMaySwapUnreported() throws Exception {
        String created = event("created", "customer.subscription.created", "'id':'sub_a','status':'incomplete'");
        String paid = invoice("paid", "paid", "sub_a", "");
        send(event("active", "customer.subscription.updated", "'id':'sub_a','status':'active'"));
        send(created, paid);
        String end = event("end", "customer.subscription.deleted", "'id':'sub_a','status':'canceled'");
        send(end, end.replace("\"end\"", "\"same-second\"").replace("deleted", "updated"));

        assertThat(received()).hasSize(5).doesNotHaveDuplicates();
        assertThat(reported()).isEmpty();
    }

    @Test
    void anUpdateRightAfterAnInvoiceIsRepeatedOnlyIfItDisagrees() throws Exception {
        String agreeing = invoice("a", "paid", "sub_a", "");
        String disagreeing = invoice("b", "paid", "sub_b", "");
        send(
                event("active", "customer.subscription.updated", "'id':'sub_a','status':'active'"),
                event("past_due", "customer.subscription.updated", "'id':'sub_b','status':'past_due'"));
        sendLate(agreeing);
        send(disagreeing);

        assertThat(received())
                .containsExactlyInAnyOrder("active", "past_due", "a", "b", "past_due")
                .endsWith("b", "past_due");
        assertThat(reported()).containsExactly("sub_b");
    }
}
