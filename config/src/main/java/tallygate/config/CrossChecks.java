package tallygate.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.config.key.Section;
import tallygate.config.key.Setting;
import tallygate.config.key.Suggestion;
import tallygate.config.source.Origin;
import tallygate.config.source.Problem;
import tallygate.config.source.Problems;
import tallygate.config.value.DurationText;
import tallygate.config.value.Size;

/** Validates constraints that span configuration sections. */
record CrossChecks(Section root, ServerConfig server) {
    private static final String RESPONSE_DEADLINE = "server.callbacks.limits.response-deadline";

    void validate(List<EndpointConfig> endpoints, Map<String, RouteConfig> routes, WorkConfig work, DedupConfig dedup) {
        checkLease(work);
        orderingConflicts(server, routes).forEach(this::report);
        checkUniqueNamesAndPaths(endpoints);
        checkAccounts(endpoints);
        endpoints.forEach(endpoint -> checkRoute(endpoint, root.namesBelow("routes")));
        endpoints.forEach(this::checkBodyLimit);
        endpoints.forEach(this::checkClientNames);
        checkRetryDurations(routes, dedup);
        if (endpoints.isEmpty() && !root.isWritten("endpoints")) {
            root.reading()
                    .warnings()
                    .add("endpoints", Origin.NOWHERE, "none are configured, so no webhook is accepted");
        }
    }

    private void checkLease(WorkConfig work) {
        requireAboveResponseDeadline(server, "work.lease", work.lease()).ifPresent(this::report);
    }

    /** An acknowledged task must be committed before a later one with the same business id may run. */
    static List<Conflict> orderingConflicts(ServerConfig server, Map<String, RouteConfig> routes) {
        List<Conflict> conflicts = new ArrayList<>();
        routes.forEach((name, route) -> route.dispatch()
                .order()
                .filter(order -> !order.isImplied())
                .flatMap(order ->
                        requireAboveResponseDeadline(server, "routes." + name + ".order.settle", order.settle()))
                .ifPresent(conflicts::add));
        return conflicts;
    }

    private static Optional<Conflict> requireAboveResponseDeadline(ServerConfig server, String path, Duration value) {
        Duration deadline = server.callbacks().limits().deadlines().response();
        String text = "%s (%s) must be above %s (%s)"
                .formatted(path, DurationText.format(value), RESPONSE_DEADLINE, DurationText.format(deadline));
        return value.compareTo(deadline) > 0
                ? Optional.empty()
                : Optional.of(new Conflict(path, RESPONSE_DEADLINE, text));
    }

    /** Two incompatible values. */
    record Conflict(String path, String otherPath, String text) {}

    /** Reports a conflict at the first path that is set, unless one of the values is already invalid. */
    private void report(Conflict conflict) {
        List<String> paths = List.of(conflict.path(), conflict.otherPath());
        String text = conflict.text();
        Problems problems = root.reading().problems();
        if (paths.stream().anyMatch(problems::touch)) {
            return;
        }
        for (String path : paths) {
            Optional<Origin> origin = root.reading().settings().stream()
                    .filter(setting -> setting.path().equals(path))
                    .map(Setting::origin)
                    .filter(o -> !o.equals(Origin.NOWHERE))
                    .findFirst();
            if (origin.isPresent()) {
                problems.add(path, origin.get(), text);
                return;
            }
        }
        throw new IllegalStateException("conflicting defaults: " + text);
    }

    private void checkUniqueNamesAndPaths(List<EndpointConfig> endpoints) {
        Map<String, EndpointConfig> byName = new HashMap<>();
        Map<String, EndpointConfig> byPath = new HashMap<>();
        for (EndpointConfig endpoint : endpoints) {
            EndpointConfig sameName = byName.putIfAbsent(endpoint.name(), endpoint);
            if (sameName != null) {
                report(
                        endpoint,
                        "name",
                        "\"" + endpoint.name() + "\" is the name of another endpoint too (" + location(sameName, "name")
                                + ")");
            }
            endpoint.path().ifPresent(path -> {
                EndpointConfig samePath = byPath.putIfAbsent(path, endpoint);
                if (samePath != null) {
                    report(
                            endpoint,
                            "path",
                            "\"" + path + "\" is the path of endpoint " + samePath.name() + " too ("
                                    + location(samePath, "path") + ")");
                }
            });
        }
    }

    /** Two channels of one provider report the same payments under the same ids, so they belong in one account. */
    private static String company(EndpointConfig endpoint) {
        return switch (endpoint.provider()) {
            case "paypal-ipn" -> "paypal";
            case "mollie-legacy" -> "mollie";
            case "wechatpay-v2", "wechatpay-v3-sm" -> "wechatpay-v3";
            default -> endpoint.provider();
        };
    }

    private void checkAccounts(List<EndpointConfig> endpoints) {
        Map<String, EndpointConfig> byAccount = new HashMap<>();
        for (EndpointConfig endpoint : endpoints) {
            EndpointConfig first = byAccount.putIfAbsent(endpoint.account(), endpoint);
            if (first != null && !company(first).equals(company(endpoint))) {
                report(
                        endpoint,
                        "account",
                        "\"" + endpoint.account() + "\" is an account of provider " + first.provider() + " (endpoint "
                                + first.name() + "); different providers cannot share an account");
            }
        }
        for (EndpointConfig endpoint : endpoints) {
            for (String former : endpoint.formerly()) {
                if (byAccount.containsKey(former)) {
                    report(
                            endpoint,
                            "formerly",
                            "\"" + former + "\" is still the account of endpoint "
                                    + byAccount.get(former).name());
                }
            }
        }
    }

    private void checkRoute(EndpointConfig endpoint, List<String> routes) {
        checkRoute(endpoint, "route", endpoint.route(), routes);
        Set<String> seen = new HashSet<>(Set.of(endpoint.route()));
        for (String name : endpoint.additionalRoutes()) {
            checkRoute(endpoint, "additional-routes", name, routes);
            if (!seen.add(name)) {
                report(endpoint, "additional-routes", "\"" + name + "\" is already a route of this endpoint");
            }
        }
    }

    private void checkRoute(EndpointConfig endpoint, String key, String name, List<String> routes) {
        if (!routes.contains(name)) {
            String advice = Suggestion.nearest(name, routes)
                    .map(near -> "did you mean " + near + "?")
                    .orElse(routes.isEmpty() ? "there are no routes" : "routes: " + String.join(", ", routes));
            report(endpoint, key, "\"" + name + "\" is not a route; " + advice);
        }
    }

    private void checkBodyLimit(EndpointConfig endpoint) {
        Size all = server.callbacks().limits().sizes().bodyBytesMax();
        endpoint.bodyBytesMax()
                .filter(own -> own.compareTo(all) > 0)
                .ifPresent(own -> report(
                        endpoint,
                        "body-bytes-max",
                        "(" + own + ") must not be above server.callbacks.limits.body-bytes-max (" + all + ")"));
    }

    private void checkClientNames(EndpointConfig endpoint) {
        boolean requestsCertificates = server.callbacks()
                .tls()
                .filter(tls -> tls.clientAuth() != ClientAuth.NONE)
                .isPresent();
        if (!endpoint.clientNames().isEmpty() && !requestsCertificates) {
            report(endpoint, "client-names", "needs client certificates; set client-ca in server.callbacks.tls");
        }
    }

    private void checkRetryDurations(Map<String, RouteConfig> routes, DedupConfig dedup) {
        retriesOutlastingDedup(routes, dedup).forEach((path, text) -> {
            Origin origin = root.reading().settings().stream()
                    .filter(setting -> setting.path().startsWith(path + ".")
                            && !setting.origin().equals(Origin.NOWHERE))
                    .map(Setting::origin)
                    .findFirst()
                    .orElse(Origin.NOWHERE);
            root.reading().problems().add(path, origin, text);
        });
    }

    /** Returns an error, by path, for each retry policy that outlasts {@code dedup.memory}. */
    static Map<String, String> retriesOutlastingDedup(Map<String, RouteConfig> routes, DedupConfig dedup) {
        Map<String, RetryConfig> policies = new LinkedHashMap<>();
        routes.forEach((name, route) -> {
            policies.put("routes." + name + ".retry", route.retry());
            route.bizTypes()
                    .forEach((type, rules) ->
                            policies.put("routes." + name + ".biz-types." + type + ".retry", rules.retry()));
        });
        Map<String, String> texts = new LinkedHashMap<>();
        policies.forEach((path, retry) -> {
            if (retry.longestChosenTotal().compareTo(dedup.memory()) >= 0) {
                texts.put(
                        path,
                        "may take " + retry.longestChosenTotal().toDays()
                                + " days in total, but must end within dedup.memory ("
                                + DurationText.format(dedup.memory()) + "); shorten it");
            }
        });
        return texts;
    }

    private void report(EndpointConfig endpoint, String key, String text) {
        root.reading().problems().add(endpoint.credentials().problem(key, text));
    }

    private static String location(EndpointConfig endpoint, String key) {
        Problem there = endpoint.credentials().problem(key, "");
        return there.origin().toString();
    }
}
