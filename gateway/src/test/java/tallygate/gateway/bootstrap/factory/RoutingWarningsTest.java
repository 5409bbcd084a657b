package tallygate.gateway.bootstrap.factory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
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
}
