package tallygate.gateway.cli.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.Loading;
import tallygate.config.RouteConfig;
import tallygate.config.source.Problems;
import tallygate.config.text.Decoding;
import tallygate.config.value.Secret;
import tallygate.gateway.admin.web.GivenTime;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.bootstrap.factory.ShopProbes;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.RelativeTime;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.privacy.DisplayText;
import tallygate.gateway.probe.BalanceResult;
import tallygate.gateway.probe.ComparisonSummary;
import tallygate.gateway.probe.OrderComparison;

/**
 * Compares each order of a period in the ledger with the balance that the route's shop has booked, and exits with 1 if
 * one differs. The API asks the shop, and opens or closes discrepancies. With {@code --dry-run}, the command only
 * fetches the ledger's sums and asks the shop itself, so it changes nothing and can try a new query.
 */
@Command(name = "shop", mixinStandardHelpOptions = true)
final class ReconcileShopCommand extends BaseCommand implements Callable<Integer> {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

    @Mixin
    private ReconcileMixin common;

    @Option(names = "--route", paramLabel = "ROUTE")
    private Optional<String> routeName = Optional.empty();

    @Option(names = "--since", paramLabel = "TIME", defaultValue = "7d", converter = RelativeTime.class)
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", converter = RelativeTime.class)
    private Optional<String> until = Optional.empty();

    @Option(names = "--dry-run")
    private boolean isDryRun;

    @Option(names = "--sql", paramLabel = "QUERY")
    private Optional<String> sql = Optional.empty();

    @Option(names = "--database", paramLabel = "JDBC_URL")
    private Optional<String> databaseUrl = Optional.empty();

    @Option(names = "--username", paramLabel = "NAME")
    private Optional<String> username = Optional.empty();

    @Option(names = "--password-file", paramLabel = "FILE")
    private Optional<Path> passwordFile = Optional.empty();

    private final ComparisonSummary summary = new ComparisonSummary();

    /** False if the probe has never agreed with the ledger, so that a difference may be the probe's fault. */
    private boolean isProven = true;

    @Override
    public Integer call() throws InterruptedException {
        checkOptions();
        var unavailable = new Problems();
        Loading loading = common.load(unavailable);
        if (!(loading instanceof Loading.Loaded loaded)) {
            return fail(
                    Exit.CONFIG,
                    ((Loading.Broken) loading).problems().getFirst().toString());
        }
        GatewayConfig config = loaded.config();
        RouteConfig route = route(config);
        String path = "routes." + route.name() + ".";
        Optional<?> missing = unavailable.inOrder().stream()
                .filter(problem -> problem.path().startsWith(path + "probe")
                        || problem.path().startsWith(path + "handler.database"))
                .findFirst();
        if (missing.isPresent() && databaseUrl.isEmpty()) {
            return fail(Exit.CONFIG, missing.get().toString());
        }
        return common.run((_, endpoint) -> !isDryRun && endpoint.feeds(route.name()), api -> {
            if (isDryRun) {
                tryProbe(api, config, route);
            } else {
                compare(api, route);
            }
            return print(route);
        });
    }

    private void checkOptions() {
        if (sql.isPresent() && !isDryRun) {
            throw usageError(text("shop.sql-needs-dry-run"));
        }
        if (databaseUrl.isPresent() ? sql.isEmpty() : username.isPresent() || passwordFile.isPresent()) {
            throw usageError(text("shop.usage"));
        }
        Instant from = time(since).start(ZoneOffset.UTC);
        if (until.filter(end -> !from.isBefore(time(end).end(ZoneOffset.UTC))).isPresent()) {
            throw usageError(text("shop.reversed"));
        }
    }

    private GivenTime time(String given) {
        try {
            return GivenTime.parse(given);
        } catch (DateTimeException _) {
            throw usageError(text("shop.no-time", given));
        }
    }

    /** Without a name, the only route that can be meant. */
    private RouteConfig route(GatewayConfig config) {
        List<RouteConfig> candidates = config.routes().values().stream()
                .filter(route -> routeName
                        .map(route.name()::equals)
                        .orElse(sql.isPresent() || ShopProbes.digest(route).isPresent()))
                .toList();
        if (candidates.size() != 1 && (routeName.isPresent() || !candidates.isEmpty())) {
            throw usageError(text(
                    routeName.isPresent() ? "shop.no-route" : "shop.which-route",
                    String.join(", ", config.routes().keySet())));
        }
        if (candidates.isEmpty()
                || (sql.isEmpty() && ShopProbes.digest(candidates.getFirst()).isEmpty())) {
            throw usageError(text("shop.no-probe"));
        }
        return candidates.getFirst();
    }

    private void compare(ReconcileApi api, RouteConfig route)
            throws ApiAccess.Unreachable, IOException, InterruptedException {
        readParts(after -> api.post(path(route, "compare", after, Optional.empty()), Map.of()), part -> {
            isProven = part.path("proven").asBoolean();
            return ShopComparisonClient.compared(part.path("orders"));
        });
    }

    private void tryProbe(ReconcileApi api, GatewayConfig config, RouteConfig route)
            throws ApiAccess.Unreachable, IOException, InterruptedException {
        Optional<String> with = Optional.of(String.join(",", ShopProbes.sharing(config, route)));
        try (BalanceProbe probe = probe(config, route)) {
            readParts(
                    after -> api.get(path(route, "balances", after, with)),
                    part -> ShopComparisonClient.askShop(part, probe, ShopProbes.batch(route)));
        }
    }

    private BalanceProbe probe(GatewayConfig config, RouteConfig route) throws IOException {
        UnaryOperator<HandlerDatabaseConfig> embedded = database -> DatabaseSource.withEmbeddedSchema(database, config);
        try {
            if (sql.isEmpty()) {
                return ShopProbes.open(route, ShopProbes.tools(config), embedded)
                        .orElseThrow();
            }
            Duration timeout = route.dispatch()
                    .databaseProbe()
                    .map(DatabaseProbeConfig::timeout)
                    .orElse(QUERY_TIMEOUT);
            return ShopProbes.open(
                    route.name(),
                    DatabaseProbeConfig.ofBalances(database(route), sql.get(), timeout),
                    System::nanoTime,
                    embedded);
        } catch (IllegalArgumentException e) {
            throw usageError(text("shop.unusable", String.valueOf(e.getMessage())));
        }
    }

    private HandlerDatabaseConfig database(RouteConfig route) throws IOException {
        if (databaseUrl.isEmpty()) {
            return route.dispatch()
                    .databaseProbe()
                    .map(DatabaseProbeConfig::database)
                    .or(route::handlerDatabase)
                    .orElseThrow(() -> usageError(text("shop.no-database")));
        }
        if (!databaseUrl.get().matches("jdbc:[^:]+:.+")) {
            throw usageError(text("shop.no-database"));
        }
        Optional<Secret> password = passwordFile.isPresent()
                ? Optional.of(new Secret(
                        Decoding.utf8(Files.readAllBytes(passwordFile.get())).strip()))
                : Optional.empty();
        return new HandlerDatabaseConfig(databaseUrl.map(Secret::new), username, password, 1);
    }

    private String path(RouteConfig route, String action, Optional<String> after, Optional<String> with) {
        return ShopComparisonClient.path(
                route.name(),
                action,
                Map.of("since", Optional.of(since), "until", until, "after", after, "with", with));
    }

    @FunctionalInterface
    private interface Request {
        ApiAccess.Response send(Optional<String> after) throws ApiAccess.Unreachable, IOException;
    }

    @FunctionalInterface
    private interface Comparison {
        List<OrderComparison> of(JsonNode part) throws InterruptedException;
    }

    /** Stops at a part for which the probe has only failed. */
    private void readParts(Request request, Comparison comparison)
            throws ApiAccess.Unreachable, IOException, InterruptedException {
        long shownAt = System.nanoTime();
        Optional<String> after = Optional.empty();
        do {
            JsonNode part = ReconcileMixin.body(request.send(after));
            List<OrderComparison> orders = comparison.of(part);
            summary.add(orders);
            after = ShopComparisonClient.next(part);
            if (after.isPresent()
                    && orders.stream().anyMatch(order -> order.result() == BalanceResult.FAILED)
                    && orders.stream().allMatch(order -> order.amounts().isEmpty())) {
                err().println(text("shop.stopped"));
                return;
            }
            if (System.nanoTime() - shownAt > PROGRESS_INTERVAL.toNanos() && after.isPresent()) {
                shownAt = System.nanoTime();
                err().println(text(
                        "shop.progress",
                        summary.total(),
                        summary.differing().size(),
                        LedgerStore.Cursor.parse(after.get()).time()));
                err().flush();
            }
        } while (after.isPresent());
    }

    private int print(RouteConfig route) {
        if (common.asJson()) {
            out().println(AdminApiMixin.json(json(route)));
        } else {
            Stream.of(
                            summary.differing().stream().map(ComparisonSummary::describe),
                            summary.sentences().stream(),
                            Stream.of(Sentence.of("compared.unproven"))
                                    .filter(_ ->
                                            !isProven && !summary.differing().isEmpty()))
                    .flatMap(Function.identity())
                    .forEach(line -> out().println(DisplayText.text(line.in(ReconcileMixin.language()))));
        }
        if (!summary.differing().isEmpty()) {
            return Exit.REFUSED;
        }
        return summary.failure().isPresent() ? Exit.UNAVAILABLE : Exit.OK;
    }

    private JsonNode json(RouteConfig route) {
        ObjectNode result = PlainJson.MAPPER
                .createObjectNode()
                .put("route", route.name())
                .put("agreeing", summary.count(BalanceResult.AGREES));
        ArrayNode differing = result.putArray("differing");
        summary.differing()
                .forEach(order -> order.amounts()
                        .ifPresent(amounts -> differing
                                .addObject()
                                .put("orderId", order.order())
                                .put("currency", amounts.ledger().currency())
                                .put("ledgerMinor", amounts.ledger().minor())
                                .put("shopMinor", amounts.shopMinor())));
        ObjectNode skipped = result.putObject("skipped");
        summary.skipped().forEach((why, orders) -> skipped.put(why.code(), orders));
        summary.failure().ifPresent(error -> result.put("error", error.english()));
        return result;
    }

    private static String text(String key, Object... arguments) {
        return ReconcileMixin.messages().get(key, arguments);
    }
}
