package tallygate.gateway.payment.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.EventSelector;

/** The configuration of the simulated endpoint, which a run can change. */
record SimulatedRoutes(
        Kind main,
        boolean everyEvent,
        boolean isRenamed,
        boolean hasAdditional,
        boolean hasSecondAccount,
        Select select) {
    static final String ACCOUNT = "shop";
    /** Another endpoint of the same provider account, with the same routes. */
    static final String SECOND_ACCOUNT = "shop2";

    static final String ADDITIONAL = "audit";

    private static final Map<SimulatedRoutes, GatewayConfig> PARSED = new ConcurrentHashMap<>();

    enum Kind {
        HTTP(List.of()),
        /** It selects no reversal, so it cannot take a correction. */
        NARROW(List.of("effect:paid", "effect:captured", "effect:refunded")),
        SAGA(List.of("effect:*")),
        /** It has {@code format: original}. */
        PLUGIN(List.of()),
        /** It takes envelopes, and the additional route has {@code format: original}. */
        BESIDE_PLUGIN(List.of());

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<String> events;

        Kind(List<String> events) {
            this.events = events;
        }
    }

    /** Which route has {@code select}, and whether that matches one event of the payment or none. */
    enum Select {
        NONE,
        MAIN,
        MAIN_MISTYPED,
        ADDITIONAL,
        ADDITIONAL_MISTYPED;

        boolean isOfMain() {
            return this == MAIN || this == MAIN_MISTYPED;
        }

        boolean isOfAdditional() {
            return this == ADDITIONAL || this == ADDITIONAL_MISTYPED;
        }

        Select changed() {
            return switch (this) {
                case NONE -> NONE;
                case MAIN -> MAIN_MISTYPED;
                case MAIN_MISTYPED -> MAIN;
                case ADDITIONAL -> ADDITIONAL_MISTYPED;
                case ADDITIONAL_MISTYPED -> ADDITIONAL;
            };
        }

        private String settings() {
            List<String> events = this == MAIN || this == ADDITIONAL
                    ? List.of("intent", "paid", "authorised", "settled")
                    : List.of("typo");
            return events.stream()
                    .map("payload.id == '%s'"::formatted)
                    .collect(Collectors.joining(" || ", ", select-wait: 0s, select: \"", "\""));
        }
    }

    SimulatedRoutes(Kind main, boolean everyEvent, boolean isRenamed, boolean hasAdditional) {
        this(main, everyEvent, isRenamed, hasAdditional, false, Select.NONE);
    }

    SimulatedRoutes with(boolean hasSecondAccount, Select select) {
        return new SimulatedRoutes(main, everyEvent, isRenamed, hasAdditional, hasSecondAccount, select);
    }

    String mainName() {
        return isRenamed ? "orders-v2" : "orders";
    }

    boolean hasPlugin() {
        return main == Kind.PLUGIN || main == Kind.BESIDE_PLUGIN;
    }

    boolean feeds(String route) {
        return route.equals(mainName()) || (hasAdditional && route.equals(ADDITIONAL));
    }

    EventRouting routing() {
        var additional =
                new EventRouting.Subscription(ADDITIONAL, EventSelector.ALL, !everyEvent, main == Kind.BESIDE_PLUGIN);
        return new EventRouting(
                new EventRouting.Subscription(
                        mainName(), new EventSelector(main.events), everyEvent, main == Kind.PLUGIN),
                hasAdditional ? List.of(additional) : List.of(),
                true,
                List.of(),
                Optional.empty(),
                false,
                false,
                false);
    }

    GatewayConfig config() {
        return PARSED.computeIfAbsent(this, SimulatedRoutes::parse);
    }

    private GatewayConfig parse() {
        String http = "{ kind: http, url: \"http://127.0.0.1:9/\" }";
        String original = "{ kind: http, url: \"http://127.0.0.1:9/\", format: original }";
        String text = """
            mode: development
            endpoints:
              - { name: shop, provider: stripe, secrets: [whsec_simulated], route: %1$s, additional-routes: [%2$s] }
              %7$s- { name: shop2, provider: stripe, secrets: [whsec_simulated2], route: %1$s, additional-routes: [%2$s] }
            routes:
              %1$s: { handler: %3$s, order-wait: %4$s%5$s%8$s }
              audit: { handler: %6$s, order-wait: 0s%9$s }
            sagas:
              participants: { stock: { url: "http://127.0.0.1:9/" } }
              definitions: { order: { steps: [{ name: book, participant: stock, action: /book, compensation: /undo }] } }
            """.formatted(
                        mainName(),
                        hasAdditional ? ADDITIONAL : "",
                        main == Kind.SAGA ? "{ kind: saga, saga: order }" : main == Kind.PLUGIN ? original : http,
                        main == Kind.SAGA ? "1h" : "0s",
                        main.events.isEmpty() ? "" : ", events: [\"" + String.join("\", \"", main.events) + "\"]",
                        (main == Kind.BESIDE_PLUGIN ? original : http).replace(":9/", ":9/audit"),
                        hasSecondAccount ? "" : "#",
                        select.isOfMain() ? select.settings() : "",
                        select.isOfAdditional() ? select.settings() : "");
        Loading loading = GatewayConfig.parse(text, Path.of("."), Map.of());
        if (loading instanceof Loading.Loaded loaded) {
            return loaded.config();
        }
        throw new IllegalStateException(loading.toString());
    }
}
