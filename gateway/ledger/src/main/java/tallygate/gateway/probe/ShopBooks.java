package tallygate.gateway.probe;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tallygate.callback.handler.BalanceProbe;
import tallygate.gateway.worker.policy.ProbeRule;

/**
 * One route's access to a shop's order balances. Routes whose probes have the same digest read the same books, so their
 * entries are added up together and they share one alert.
 *
 * @param routes all whose probes read the same books, this one included
 * @param probe the query or URL that gives the balances
 * @param after how long the shop gets to book a delivery before it is asked
 */
public record ShopBooks(String route, SortedSet<String> routes, BalanceProbe probe, Duration after) {
    /** By route, for those whose probes can ask for balances. */
    static Map<String, ShopBooks> of(Map<String, ProbeRule> rules) {
        Map<String, SortedSet<String>> byDigest = new HashMap<>();
        Map<String, ShopBooks> books = new HashMap<>();
        rules.forEach((route, rule) -> {
            if (rule.probe() instanceof BalanceProbe probe) {
                SortedSet<String> routes = byDigest.computeIfAbsent(probe.digest(), _ -> new TreeSet<>());
                routes.add(route);
                books.put(route, new ShopBooks(route, routes, probe, rule.after()));
            }
        });
        return Map.copyOf(books);
    }

    /** The routes that have had a probe and are gone, as after a renaming. They may have left questions. */
    static List<String> formerRoutes(BalanceStore.Standing standing, Set<String> configured) {
        return standing.routes().stream()
                .filter(route -> !configured.contains(route))
                .toList();
    }

    ShopBooks withFormer(BalanceStore.Standing standing, Set<String> configured) {
        SortedSet<String> all = new TreeSet<>(routes);
        all.addAll(formerRoutes(standing, configured));
        return new ShopBooks(route, all, probe, after);
    }

    /** One route has the alert for all of them. */
    boolean isFirst() {
        return routes.first().equals(route);
    }
}
