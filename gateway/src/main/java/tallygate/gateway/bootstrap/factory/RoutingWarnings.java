package tallygate.gateway.bootstrap.factory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tallygate.callback.EffectKind;
import tallygate.callback.handler.BodyExpression;
import tallygate.callback.handler.SelectExpression;
import tallygate.callback.provider.catalog.BookingSettings;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.recipe.RecipeDefinition;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.LogHandlerConfig;
import tallygate.config.ResignConfig;
import tallygate.config.RouteConfig;
import tallygate.config.SagaConfig;
import tallygate.config.SagasConfig;
import tallygate.config.key.Suggestion;
import tallygate.config.source.Origin;
import tallygate.config.source.Problem;
import tallygate.gateway.task.routing.EventSelector;

/** Finds settings that are valid but would lose events or act on the wrong ones. */
public final class RoutingWarnings {
    /** Providers whose events about one effect carry different information. */
    private static final Set<String> WITH_SIBLINGS =
            Set.of("stripe", "paddle", "razorpay", "square", "paypal", "alipay", "midtrans");

    /** Only for Stripe: Paystack signs its webhooks with a key of this form. */
    private static final Pattern STRIPE_API_KEY = Pattern.compile("^[spr]k_(test|live)_");

    private static final Pattern REFUND_TYPE = Pattern.compile("(?i)\\*|refund|adjustment");

    private static final String REVOKE_FROM = "revoke-from";

    private static final String NO_SUCH_FIELD =
            "which no envelope has, so it is always null; the provider's fields begin with"
                    + " payload., and text goes in single quotes";
    private static final String FIELD_OF_ONE_EVENT =
            "but select chooses whole payments, so the result depends on which event"
                    + " arrives first; choose event types with events";

    private RoutingWarnings() {}

    public static List<Problem> of(GatewayConfig config, EndpointBindings bindings) {
        List<Problem> warnings = new ArrayList<>();
        for (EndpointConfig endpoint : config.endpoints()) {
            BookingSettings.limit(endpoint.provider(), Locale.ENGLISH)
                    .ifPresent(text -> warnings.add(endpoint.credentials().problem("provider", text)));
            if (!endpoint.isProduction()) {
                warnings.addAll(EndpointBindings.missingSettings(endpoint, bindings.providers()));
            }
            if (endpoint.provider().equals("stripe")
                    && EndpointBindings.credentials(endpoint).texts("secrets").stream()
                            .anyMatch(STRIPE_API_KEY.asPredicate())) {
                warnings.add(endpoint.credentials()
                        .problem(
                                "secrets",
                                "has a Stripe API key, which verifies no webhook. Use the webhook endpoint's"
                                        + " signing secret, which starts with whsec_"));
            }
            bindings.provider(endpoint.name()).stream()
                    .flatMap(provider -> provider.keys().stream())
                    .filter(key -> !key.id().equals(key.slot())
                            && EndpointBindings.credentials(endpoint)
                                    .byId(REVOKE_FROM)
                                    .containsKey(key.slot()))
                    .forEach(key -> warnings.add(endpoint.credentials()
                            .problem(
                                    REVOKE_FROM,
                                    "names a key by its position " + key.slot()
                                            + ", so it would revoke another key that takes that place; name it by its"
                                            + " id, \""
                                            + key.id() + "\"")));
            unheardRefunds(endpoint, config)
                    .ifPresent(text -> warnings.add(endpoint.credentials().problem("route", text)));
            if (reconcilesOnlyALog(endpoint, config)) {
                warnings.add(endpoint.credentials()
                        .problem(
                                "route",
                                "the main route only logs, and reconciliation looks at no other, so it misses failed"
                                        + " deliveries; make the route that books payments the main one"));
            }
            for (RouteConfig route : config.routes().values()) {
                if (endpoint.feeds(route.name())) {
                    about(route, endpoint.provider(), config.sagas(), bindings.providers())
                            .forEach(text -> warnings.add(
                                    endpoint.credentials().problem("route", "route " + route.name() + " " + text)));
                }
            }
        }
        for (RouteConfig route : config.routes().values()) {
            List<EndpointConfig> endpoints = config.endpoints().stream()
                    .filter(endpoint -> endpoint.feeds(route.name()))
                    .toList();
            List<String> names =
                    endpoints.stream().map(EndpointConfig::provider).distinct().toList();
            for (String entry : endpoints.isEmpty() ? List.<String>of() : route.events()) {
                unknownType(entry.replaceFirst("^" + EventSelector.EXCEPT_PREFIX, ""), names, bindings.providers())
                        .ifPresent(text -> warnings.add(endpoints
                                .getFirst()
                                .credentials()
                                .problem("route", "route " + route.name() + " " + text)));
            }
        }
        for (SagaConfig saga : config.sagas().definitions().values()) {
            if (saga.awaitsPayment() && config.endpointsOfSaga(saga.name()).isEmpty()) {
                warnings.add(new Problem(
                        "sagas.definitions." + saga.name(),
                        Origin.NOWHERE,
                        "no route feeds its step with await-payment, so every saga would roll back; give an endpoint a"
                                + " route with handler: { kind: saga, saga: "
                                + saga.name() + " }"));
            }
        }
        return warnings;
    }

    /** A log with {@code select} drops some payments on purpose. */
    private static boolean reconcilesOnlyALog(EndpointConfig endpoint, GatewayConfig config) {
        Predicate<RouteConfig> isLog = route -> route.handler() instanceof LogHandlerConfig;
        Collection<RouteConfig> routes = config.routes().values();
        return routes.stream()
                        .anyMatch(route -> route.name().equals(endpoint.route())
                                && isLog.test(route)
                                && route.select().isEmpty())
                && routes.stream().anyMatch(route -> endpoint.feeds(route.name()) && !isLog.test(route));
    }

    /**
     * A warning if the endpoint feeds a saga that awaits payments, and no other route takes its refunds. The saga
     * passes no money on, so the shop would never hear of a refund or dispute.
     */
    static Optional<String> unheardRefunds(EndpointConfig endpoint, GatewayConfig config) {
        List<RouteConfig> routes = config.routes().values().stream()
                .filter(route -> endpoint.feeds(route.name()))
                .toList();
        Predicate<RouteConfig> isCheckout = route -> config.sagas().isContinuedBy(route.handler());
        if (routes.stream().filter(isCheckout.negate()).anyMatch(RoutingWarnings::mayTakeRefunds)) {
            return Optional.empty();
        }
        return routes.stream()
                .filter(isCheckout)
                .findFirst()
                .map(route -> "route " + route.name() + " only continues a saga, so no refund or dispute reaches the"
                        + " shop; add a route that takes them to your receiver, as in additional-routes: [payments]");
    }

    /** Only a provider knows which of its event types refund, so a type counts if it has a wildcard or says so. */
    private static boolean mayTakeRefunds(RouteConfig route) {
        List<String> included = route.events().stream()
                .filter(entry -> !entry.startsWith(EventSelector.EXCEPT_PREFIX))
                .toList();
        return included.isEmpty()
                || new EventSelector(included).selectsKind(EffectKind.REFUNDED.code())
                || included.stream()
                        .filter(entry -> !entry.startsWith(EventSelector.EFFECT_PREFIX))
                        .anyMatch(REFUND_TYPE.asPredicate());
    }

    /**
     * A warning if a route's {@code events} names a type that is probably misspelt. Most definitions list only the
     * types that concern money. Another type is therefore wrong only if it is one typing slip away from a listed one,
     * or if every provider of the route has a complete definition that does not match it.
     */
    private static Optional<String> unknownType(String type, List<String> names, Providers providers) {
        List<String> patterns = names.stream()
                .flatMap(name -> providers.eventTypes(name).stream())
                .toList();
        if ((type.contains("*") && patterns.stream().anyMatch(pattern -> mayOverlap(type, pattern)))
                || type.startsWith(EventSelector.EFFECT_PREFIX)
                || type.startsWith("tallygate.")
                || EffectKind.of(type).isPresent()
                || patterns.contains(type)
                || names.stream().anyMatch(name -> providers.eventTypes(name).isEmpty())) {
            return Optional.empty();
        }
        List<String> known = new ArrayList<>(patterns);
        known.removeIf(pattern -> pattern.contains("*"));
        known.add(EventSelector.EFFECT_PREFIX + "*");
        boolean isComplete = names.stream()
                .allMatch(name -> providers.notes(name).orElseThrow().knowsAllTypes());
        if (known.stream().noneMatch(word -> Suggestion.isSlip(type, word))
                && (!isComplete || new EventSelector(patterns).selectsType(type))) {
            return Optional.empty();
        }
        return Optional.of("names " + type + " in events, which is no known event type of " + String.join(" or ", names)
                + Suggestion.nearest(type, known)
                        .map(near -> "; did you mean " + near + "?")
                        .orElse(""));
    }

    /** Compares only the text before the first {@code *}. */
    private static boolean mayOverlap(String pattern, String known) {
        String start = pattern.substring(0, pattern.indexOf('*'));
        int wildcard = known.indexOf('*');
        return known.startsWith(start) || (wildcard > 0 && start.startsWith(known.substring(0, wildcard)));
    }

    private static Optional<String> staleSignatures(ResignConfig resign, String provider) {
        String effect = "repeats the provider's signed timestamp; a script that checks its age refuses every retry"
                + " after about five minutes";
        if (!resign.isEnabled()) {
            return Optional.of("has resign: off, so it " + effect);
        }
        return provider.startsWith("wechatpay-v3") && resign.key().isEmpty()
                ? Optional.of("has format: original without signing-key, so it " + effect
                        + " (wechatpay-go does; wechatpay-java and WxJava do not, and need no key)")
                : Optional.empty();
    }

    /** The warnings about one route's {@code events}, {@code select} and {@code body}, for one of its providers. */
    private static List<String> about(RouteConfig route, String provider, SagasConfig sagas, Providers providers) {
        List<String> texts = new ArrayList<>();
        List<String> included = route.events().stream()
                .filter(entry -> !entry.startsWith(EventSelector.EXCEPT_PREFIX))
                .toList();
        boolean namesTypes = included.stream().anyMatch(entry -> !entry.startsWith(EventSelector.EFFECT_PREFIX));
        if (sagas.isContinuedBy(route.handler())) {
            if (!included.isEmpty() && !included.contains("*") && !included.contains("effect:*")) {
                texts.add("continues a saga, which needs every payment, refund and correction; remove its events");
            }
        } else if (sagas.isStartedBy(route.handler())) {
            if (included.isEmpty() || included.contains("*")) {
                texts.add("starts a saga for every event type, failed payments included; select them, as in events:"
                        + " [\"effect:paid\"]");
            }
        } else if (route.sendsOriginal()) {
            if (route.handler() instanceof HttpHandlerConfig http) {
                staleSignatures(http.resign(), provider).ifPresent(texts::add);
            }
        } else if (!route.deliversEveryEvent() && namesTypes && WITH_SIBLINGS.contains(provider)) {
            texts.add("has effects: once, which suppresses sibling events: " + provider
                    + " reports one payment in several events and only the first is delivered; set effects:"
                    + " every-event to get them all");
        }
        List<String> kinds =
                Arrays.stream(EffectKind.values()).map(EffectKind::code).toList();
        for (String entry : route.events()) {
            if (entry.startsWith(EventSelector.EFFECT_PREFIX)
                    && kinds.stream().noneMatch(new EventSelector(List.of(entry))::selectsKind)) {
                texts.add("selects " + entry + ", which matches no built-in effect kind: " + String.join(", ", kinds));
            } else if (kinds.contains(entry)) {
                texts.add("selects the event type " + entry + "; for the effect kind, write effect:" + entry);
            }
        }
        // Of the providers in code, PayPal has its type in the payload.
        List<String> typeFields = providers.named(provider).orElse(null) instanceof RecipeDefinition recipe
                ? recipe.typeFields()
                : List.of("event_type");
        route.select().ifPresent(text -> {
            texts.addAll(readFields(
                    "select",
                    NO_SUCH_FIELD,
                    () -> SelectExpression.compile(text).unknownFields()));
            texts.addAll(readFields(
                    "select",
                    FIELD_OF_ONE_EVENT,
                    () -> SelectExpression.compile(text).fieldsOfOneEvent(typeFields)));
        });
        if (route.handler() instanceof HttpHandlerConfig http) {
            http.body()
                    .ifPresent(text -> texts.addAll(readFields(
                            "body",
                            NO_SUCH_FIELD,
                            () -> BodyExpression.compile(text).unknownFields())));
        }
        return texts;
    }

    private static List<String> readFields(String setting, String fault, Supplier<List<String>> fields) {
        try {
            return fields.get().stream()
                    .map(field -> "has a " + setting + " that reads " + field + ", " + fault)
                    .toList();
        } catch (IllegalArgumentException _) {
            return List.of(); // reported as an error, with the route's other settings
        }
    }
}
