package tallygate.gateway.cli.check;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tallygate.config.GatewayConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.gateway.bootstrap.factory.RouteChecks;
import tallygate.gateway.probe.BalanceStore;
import tallygate.gateway.probe.RouteCheck;

/** The checklist's point about how far the routes' shops are checked. */
final class BookedChecks {
    private static final String POINT = "shop-books";

    private BookedChecks() {}

    /** Advice only, since not every shop stores what it was paid. */
    static Checkpoint routes(GatewayConfig config, BalanceStore store) {
        BilingualText point = Checkpoint.text("checklist.shop-books.title");
        Map<String, RouteCheck> checks = new TreeMap<>();
        config.routes().values().stream()
                .filter(route -> config.endpoints().stream().anyMatch(endpoint -> endpoint.feeds(route.name())))
                .forEach(route -> RouteChecks.of(route, store).ifPresent(check -> checks.put(route.name(), check)));
        if (checks.isEmpty()) {
            return Checkpoint.notApplicable(POINT, point, Checkpoint.text("checklist.shop-books.none"));
        }
        Function<Language, String> lines = language -> checks.entrySet().stream()
                .map(check ->
                        check.getKey() + ": " + check.getValue().sentence().in(language))
                .collect(Collectors.joining(" "));
        var evidence = new BilingualText(lines.apply(Language.ENGLISH), lines.apply(Language.CHINESE));
        return checks.values().stream().allMatch(check -> check.level() == RouteCheck.Level.BALANCE)
                ? Checkpoint.evaluated(POINT, point, true, evidence, BilingualText.NONE)
                : Checkpoint.advised(POINT, point, evidence, Checkpoint.text("checklist.shop-books.advice"));
    }
}
