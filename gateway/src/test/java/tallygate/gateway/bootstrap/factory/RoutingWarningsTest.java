package tallygate.gateway.bootstrap.factory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;

class RoutingWarningsTest {
    private static Loading load(String endpoint, String route) {
        return GatewayConfig.parse("""
            endpoints: [{ name: shop, provider: stripe, secrets: [whsec_0123456789abcdef], route: r%s }]
            routes: { r: { %s } }
            sagas:
              participants: { stock: { url: "http://127.0.0.1/" } }
              definitions: { order: { steps: [{ name: reserve, participant: stock, action: /do, compensation: /undo }] } }
            """.formatted(endpoint, route), Path.of("/"), Map.of());
    }

    private static List<String> warnings(String route) {
        GatewayConfig config = ((Loading.Loaded) load("", route)).config();
        return RoutingWarnings.of(config, EndpointBindings.of(config.endpoints(), Providers.builtIn())).stream()
                .map(Object::toString)
                .toList();
    }

    @Test
    void warnsOnlyWhereASelectedTypeMayBeSuppressed() {
        assertThat(warnings("handler: { kind: log }, events: ['charge.*', 'checkout.*']"))
                .singleElement()
                .asString()
                .contains("suppresses sibling");
        assertThat(warnings("handler: { kind: log }")).isEmpty();
        assertThat(warnings("handler: { kind: log }, events: ['charge.*'], effects: every-event"))
                .isEmpty();
        assertThat(warnings("handler: { kind: log }, events: ['effect:*']")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, '', '', true",
        "alipay, '', '', true",
        "stripe, payments, '', false",
        "alipay, payments, effect:paid, true",
        "alipay, payments, effect:*, false",
        "stripe, payments, effect:refunded, false",
        "stripe, payments, payment_intent.succeeded, true",
        "stripe, payments, charge.refunded, false"
    })
    void warnsOfACheckoutWhoseRefundsReachNoShop(String provider, String second, String events, boolean isWarned) {
        Loading loading = GatewayConfig.parse(
                """
                endpoints: [{ name: shop, provider: %s, route: checkout, additional-routes: [%s] }]
                routes:
                  checkout: { handler: { kind: saga, saga: checkout } }
                  payments: { handler: { kind: http, url: "http://127.0.0.1/" }%s }
                sagas:
                  definitions: { checkout: { steps: [{ name: pay, await-payment: { within: 1h, amount: 1, currency: CNY } }] } }
                """.formatted(provider, second, events.isEmpty() ? "" : ", events: ['" + events + "']"),
                Path.of("/"),
                Map.of());
        GatewayConfig config = ((Loading.Loaded) loading).config();

        assertThat(RoutingWarnings.of(config, EndpointBindings.of(config.endpoints(), Providers.builtIn())))
                .filteredOn(warning -> warning.toString().contains("no refund or dispute reaches the shop"))
                .hasSize(isWarned ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        eventType == 'charge.refunded'                 | eventType
        bizId != 'A' && !starts_with(bizType, 'ref')   | bizType
        payload.type == 'charge.refunded'              | payload.type
        payload.data.object.type == 'card'             |
        payload.eventType == 'charge.refunded'         |
        payload.items[?eventType == 'a']               |
        bizId == 'eventType'                           |
        """)
    void warnsOfASelectThatDependsOnTheFirstEvent(String select, String field) {
        List<String> warnings = warnings("handler: { kind: log }, select: \"" + select + "\"");

        assertThat(warnings)
                .hasSize(field == null ? 0 : 1)
                .allMatch(text -> text.contains("reads " + field + ", but select chooses whole payments"));
    }

    @ParameterizedTest
    @CsvSource({"log, shop, true", "shop, log, false", "log, '', false", "log, drop, false", "drop, shop, false"})
    void warnsOfAMainRouteThatOnlyLogsBesideOneThatBooks(String main, String additional, boolean isWarned) {
        Loading loading = GatewayConfig.parse("""
            endpoints: [{ name: shop, provider: stripe, route: %s, additional-routes: [%s] }]
            routes:
              log: { handler: { kind: log } }
              drop: { handler: { kind: log }, select: "bizId == 'X'" }
              shop: { handler: { kind: http, url: "http://127.0.0.1/" } }
            """.formatted(main, additional), Path.of("/"), Map.of());
        GatewayConfig config = ((Loading.Loaded) loading).config();

        assertThat(RoutingWarnings.of(config, EndpointBindings.of(config.endpoints(), Providers.builtIn())))
                .filteredOn(warning -> warning.toString().contains("only logs"))
                .hasSize(isWarned ? 1 : 0);
    }

    private static List<String> typeWarnings(Providers providers, String entry, String... names) {
        String endpoints = Stream.of(names)
                .map("{ name: %1$s, provider: %1$s, route: r }"::formatted)
                .collect(Collectors.joining(", "));
        GatewayConfig config = ((Loading.Loaded)
                        GatewayConfig.parse("""
                            endpoints: [%s]
                            routes: { r: { handler: { kind: log }, effects: every-event, events: ["%s"] } }
                            """.formatted(endpoints, entry), Path.of("/"), Map.of()))
                .config();
        return RoutingWarnings.of(config, EndpointBindings.of(config.endpoints(), providers)).stream()
                .filter(warning -> warning.path().endsWith(".route"))
                .map(Object::toString)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, payment_intent.suceeded, did you mean payment_intent.succeeded?",
        "stripe, payment_intent.success, did you mean payment_intent.succeeded?",
        "stripe, checkout.session.complete, did you mean checkout.session.completed?",
        "stripe, !charge.refundd, did you mean charge.refunded?",
        "stripe, efect:*, did you mean effect:*?",
        "paypal, effect.*, did you mean effect:*?",
        "stripe, paymentintent.*, no known event type of stripe",
        "stripe, PAYMENT.CAPTURE.COMPLETED, no known event type of stripe",
        "stripe paypal, PAYMENT.CAPTURE.COMPLETE, did you mean PAYMENT.CAPTURE.COMPLETED?",
        "paypal, payment.capture.completed, did you mean PAYMENT.CAPTURE.COMPLETED?",
        "adyen, AUTHORIZATION, did you mean AUTHORISATION?",
        "wechatpay-v3, TRANSACTION.SUCESS, did you mean TRANSACTION.SUCCESS?"
    })
    void warnsAboutATypeThatTheProviderDoesNotHave(String providers, String entry, String expected) {
        assertThat(typeWarnings(Providers.builtIn(), entry, providers.split(" ", -1)))
                .singleElement()
                .asString()
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, payment_intent.succeeded",
        "stripe, customer.subscription.deleted",
        "stripe, payout.paid",
        "stripe, payment_intent.*",
        "stripe, customer.subscription.*",
        "stripe, refund.created*",
        "stripe, *.succeeded",
        "paypal, BILLING.*",
        "stripe, effect:paid",
        "stripe, tallygate.correction",
        "stripe paypal, PAYMENT.CAPTURE.DENIED",
        "stripe svix, charge.succeded",
        "paypal, BILLING.SUBSCRIPTION.ACTIVATED",
        "lemonsqueezy, subscription_unpaused",
        "github, push"
    })
    void acceptsEveryTypeThatTheProviderMayHave(String providers, String entry) {
        assertThat(typeWarnings(Providers.builtIn(), entry, providers.split(" ", -1)))
                .isEmpty();
    }

    @Test
    void doesNotJudgeTheTypesOfAnOwnDefinition() throws IOException {
        try (var square = Providers.class.getResourceAsStream("/tallygate/callback/provider/providers/square.yaml")) {
            String yaml =
                    new String(square.readAllBytes(), StandardCharsets.UTF_8).replace("name: square", "name: own");
            Providers providers =
                    ((Providers.Loading.Loaded) Providers.withFiles(Map.of("own.yaml", yaml))).providers();

            assertThat(typeWarnings(providers, "payment.update", "square")).hasSize(1);
            assertThat(typeWarnings(providers, "payment.update", "own")).isEmpty();
        }
    }

    @Test
    void warnsAboutFieldsThatNoEnvelopeHas() {
        assertThat(warnings("handler: { kind: http, url: 'http://127.0.0.1/', body: '{order: bizID}' }, events:"
                        + " ['effect:*'], select: 'site'"))
                .satisfiesExactly(
                        select -> assertThat(select).contains("select that reads site"),
                        body -> assertThat(body).contains("body that reads bizID"));
    }

    @Test
    void warnsAboutAMisspeltEffectKind() {
        assertThat(warnings("handler: { kind: log }, events: ['effect:payed']"))
                .singleElement()
                .asString()
                .contains("effect:payed");
    }

    @Test
    void warnsOnlyIfTheOriginalFormatRepeatsTheTimestamp() {
        assertThat(warnings("handler: { kind: http, url: 'http://127.0.0.1/', format: original }"))
                .isEmpty();
        assertThat(warnings("handler: { kind: http, url: 'http://127.0.0.1/', format: original, resign: off }"))
                .singleElement()
                .asString()
                .contains("timestamp");
    }

    @Test
    void refusesUnknownAndRepeatedAdditionalRoutes() {
        assertThat(((Loading.Broken) load(", additional-routes: [r, other]", "handler: { kind: log }"))
                        .problems()
                        .toString())
                .contains("already a route", "is not a route");
    }

    @Test
    void warnsAboutASagaForEveryEventType() {
        assertThat(warnings("handler: { kind: saga, saga: order }"))
                .singleElement()
                .asString()
                .contains("every event type");
        assertThat(warnings("handler: { kind: saga, saga: order }, events: ['effect:paid']"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"stripe, sk_test_, 1", "stripe, rk_live_, 1", "stripe, pk_test_, 1", "paystack, sk_test_, 0"})
    void warnsAboutAnApiKeyInPlaceOfTheSigningSecret(String provider, String prefix, int count) {
        GatewayConfig config = ((Loading.Loaded)
                        GatewayConfig.parse("""
                            endpoints: [{ name: shop, provider: %s, secrets: [%s0123456789abcdef], route: r }]
                            routes: { r: { handler: { kind: log } } }
                            """.formatted(provider, prefix), Path.of("/"), Map.of()))
                .config();
        assertThat(RoutingWarnings.of(config, EndpointBindings.of(config.endpoints(), Providers.builtIn())))
                .filteredOn(warning -> warning.toString().contains("whsec_"))
                .hasSize(count);
    }
}
