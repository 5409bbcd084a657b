package tallygate.gateway.stepped.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Sentence;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.LostWebhooksFactory;
import tallygate.gateway.reconcile.books.LostWebhooks;

/** What is said about an endpoint's lost webhooks, with one case for each condition. */
class LostWebhookAdviceTest {
    private static final String TOSS = "provider: toss, api-secret-key: test_sk_1, ";
    private static final String REST = """
        mode: development
        routes:
          orders: { handler: { kind: log } }
          plugin: { handler: { kind: http, url: "http://127.0.0.1/plugin", format: original } }
          checkout: { handler: { kind: saga, saga: checkout } }
        sagas:
          participants: { shop: { url: "http://127.0.0.1/shop" } }
          definitions:
            checkout:
              steps:
                - { name: pay, await-payment: { within: 5m, amount: /payload/amountMinor, currency: CNY } }
                - { name: ship, participant: shop, action: /ship, pivot: true }
        """;

    /** Of the endpoint called a. */
    private static LostWebhooks read(String endpoints, String more) {
        Loading loading = GatewayConfig.parse("endpoints: [" + endpoints + "]\n" + REST + more, Path.of("."), Map.of());
        assertThat(loading).isInstanceOf(Loading.Loaded.class);
        GatewayConfig config = ((Loading.Loaded) loading).config();
        EndpointBindings bindings = EndpointBindings.of(config.endpoints(), Providers.builtIn());
        assertThat(bindings.allProblems()).isEmpty();
        return new LostWebhooksFactory(config, bindings).ofEndpoint("a").orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STRIPE api-key: rk_test_1, route: orders | '' | event-list | within minutes, by the event list | ''
        STRIPE api-key: rk_test_1, route: plugin | '' | event-list | within minutes, by the event list | waits-listed
        STRIPE route: orders | '' | none | only if someone uploads a statement | add-keys-for-list fetch
        STRIPE route: orders | statements: { a: { format: stripe, folder: /bills } } | statements | on the next day, by the statement | add-keys-for-list waits-unconfirmed
        STRIPE route: orders | statements: { a: { format: stripe, folder: /bills, recover: statement } } | statements | on the next day, by the statement | add-keys-for-list
        STRIPE route: orders | statements: { a: { format: stripe, fetch: "on", recover: never } } | none | only if someone uploads a statement | add-keys-for-list fetch waits-never
        provider: toss, route: orders | '' | none | only if someone uploads a statement | add-keys-for-orders folder
        TOSS route: orders | '' | none | within minutes if it pays an order that the shop has reported as open; otherwise only if someone uploads a statement | report-orders folder
        TOSS route: checkout | '' | none | within minutes if it pays an order that a checkout saga waits for, or that the shop has reported as open; otherwise only if someone uploads a statement | folder
        TOSS route: checkout | asking: { open-orders: off } | none | only if someone uploads a statement | switch-on folder
        WECHAT route: plugin | statements: { a: { format: wechat, fetch: "on" } } | statements | within minutes if it pays an order that the shop has reported as open; otherwise on the next day, by the statement | report-orders waits-copy
        WECHAT route: orders, order-field: attach | statements: { a: { format: wechat, fetch: "on" } } | statements | on the next day, by the statement | order-field
        """)
    void saysWhenItIsFoundWhatIsSoonerAndWhereItWaits(
            String endpoint, String more, String detection, String when, String rest) throws Exception {
        String settings = endpoint.replace("STRIPE ", "provider: stripe, secrets: [whsec_0123456789abcdef], ")
                .replace("TOSS ", TOSS);
        LostWebhooks lost = read(
                settings.startsWith("WECHAT ")
                        ? OrderProvider.of("wechatpay-v3", "a")
                                .endpoint(settings.replace("WECHAT ", ""))
                                .replace("RECEIVER", "http://127.0.0.1")
                        : "{ name: a, " + settings + " }",
                more);

        assertThat(lost.detection().code()).isEqualTo(detection);
        assertThat(lost.sentences().getFirst().english()).isEqualTo("A lost webhook is found " + when + ".");
        assertThat(String.join(
                                " ",
                                lost.sentences().stream()
                                        .skip(1)
                                        .map(Sentence::key)
                                        .toList())
                        .replace("lost.", ""))
                .isEqualTo(rest);
    }

    @Test
    void aCheckoutThatFourAccountsFeedDependsOnTheShopsReports() {
        List<String> endpoints = List.of("a", "b", "c", "d").stream()
                .map(name -> "{ name: " + name + ", " + TOSS + "route: checkout }")
                .toList();

        assertThat(read(String.join(", ", endpoints), "").openOrders()).isEqualTo(LostWebhooks.OpenOrders.REPORTED);
    }

    @Test
    void anApiThatCoversOnlySomePaymentsSaysSo() {
        assertThat(LostWebhooks.withKeys("google-play").when().english())
                .isEqualTo("within minutes if it is about a refund or chargeback; otherwise only if someone uploads a"
                        + " statement");
        assertThat(LostWebhooks.withKeys("gmo-pg").when().english()).contains("reported as open, by card;");
    }
}
