package tallygate.gateway.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.ShopBalance;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.bootstrap.factory.ShopProbes;
import tallygate.gateway.cli.reconcile.ShopComparisonClient;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.local.DatabaseBalanceProbe;
import tallygate.gateway.local.ShopQuery;
import tallygate.gateway.privacy.DisplayText;
import tallygate.gateway.probe.BalanceResult;
import tallygate.gateway.probe.ComparisonSummary;

/**
 * Tests a route's balance probe, which asks the shop how much it has booked for an order. An invented order must have
 * nothing, real orders must agree with the ledger, and a test order must follow its deliveries. The results are
 * findings for {@code check-receiver} and {@code check-config}. An unreachable shop leaves the probe unproven.
 */
final class BalanceChecks {
    /** An order's balance, and by how much the test deliveries should have changed it by then. */
    record Reading(ShopBalance balance, long changeMinor) {}

    private static final int LATEST_ORDERS = 20;
    private static final int PARTS_MAX = 10;

    private final RouteConfig route;
    private final GatewayConfig config;

    private BalanceChecks(RouteConfig route, GatewayConfig config) {
        this.route = route;
        this.config = config;
    }

    /** Empty if the route's probe cannot ask for balances. */
    static Optional<BalanceChecks> of(RouteConfig route, GatewayConfig config) {
        return ShopProbes.digest(route).map(_ -> new BalanceChecks(route, config));
    }

    private BalanceProbe open() {
        return ShopProbes.open(
                        route,
                        ShopProbes.tools(config),
                        database -> DatabaseSource.withEmbeddedSchema(database, config))
                .orElseThrow();
    }

    ShopBalance read(String order) throws InterruptedException {
        try (BalanceProbe probe = open()) {
            ShopBalance balance = probe instanceof DatabaseBalanceProbe query
                    ? query.check(order).reply()
                    : probe.balances(Map.of(order, Instant.EPOCH)).getOrDefault(order, new ShopBalance.Unchecked());
            return probe.resolveNulls(Map.of(order, balance)).getOrDefault(order, balance);
        } catch (IllegalArgumentException e) {
            return new ShopBalance.Failed(Sentence.verbatim(String.valueOf(e.getMessage())));
        }
    }

    /** Whether the route's query runs, and finds nothing for an order that does not exist. */
    ReceiverFinding unknownOrder() {
        try (var probe = (DatabaseBalanceProbe) open()) {
            ShopQuery.Checked<ShopBalance> checked =
                    ProbeChecks.invented(probe::check, ShopBalance.Failed.class::isInstance);
            return switch (checked.reply()) {
                case ShopBalance.Failed(Sentence error) ->
                    checked.isUnreachable()
                            ? ReceiverFinding.unproven("probe.unreachable", error.english())
                            : ReceiverFinding.failed("probe.error", error.english());
                case ShopBalance.Amount(long minor, boolean _)
                when minor != 0 -> ReceiverFinding.failed("balance.invented", BalanceProbe.NO_SUCH_ORDER, minor);
                case ShopBalance.Amount _, ShopBalance.Null _, ShopBalance.Unchecked _ ->
                    ReceiverFinding.passed("balance.nothing");
            };
        } catch (IllegalArgumentException e) {
            return ReceiverFinding.failed("probe.error", String.valueOf(e.getMessage()));
        }
    }

    /** Compares the latest orders, whose sums the running gateway gives, as {@code reconcile shop --dry-run} does. */
    ReceiverFinding latestOrders(ApiAccess gateway) throws ApiAccess.Unreachable, InterruptedException {
        var summary = new ComparisonSummary();
        Optional<String> with = Optional.of(String.join(",", ShopProbes.sharing(config, route)));
        Optional<String> after = Optional.empty();
        int parts = 0;
        try (BalanceProbe probe = open()) {
            do {
                JsonNode part = AdminApiMixin.body(gateway.get(
                        ShopComparisonClient.path(route.name(), "balances", Map.of("after", after, "with", with))));
                summary.add(ShopComparisonClient.askShop(part, probe, ShopProbes.batch(route)));
                after = ShopComparisonClient.next(part);
            } while (after.isPresent() && summary.total() < LATEST_ORDERS && ++parts < PARTS_MAX);
        }
        Sentence text = Stream.concat(
                        summary.differing().stream()
                                .limit(1)
                                .map(order -> Sentence.of("compared.first", ComparisonSummary.describe(order))),
                        summary.sentences().stream())
                .reduce(Sentence::then)
                .orElseThrow();
        ReceiverFinding.Kind kind = !summary.differing().isEmpty()
                        || summary.failure().isPresent()
                ? ReceiverFinding.Kind.FAILED
                : summary.count(BalanceResult.AGREES) > 0 ? ReceiverFinding.Kind.PASSED : ReceiverFinding.Kind.UNPROVEN;
        return new ReceiverFinding(
                        kind,
                        new BilingualText(
                                DisplayText.text(text.english()), DisplayText.text(text.in(Language.CHINESE))))
                .about(route.name());
    }

    /** Only shows an order's balance, for a route that takes no test deliveries. */
    ReceiverFinding show(String order) throws InterruptedException {
        return judge(order, read(order), minor -> ReceiverFinding.passed("balance.shown", order, minor))
                .about(route.name());
    }

    /**
     * Whether the balance has changed as each test delivery demands. One that never moved is unproven, not wrong.
     *
     * @param readings the first is from before the test deliveries
     * @return empty if the receiver gives no balance, which it need not
     */
    static Optional<ReceiverFinding> followed(String order, List<Reading> readings) {
        if (readings.stream().allMatch(reading -> reading.balance() instanceof ShopBalance.Unchecked)) {
            return Optional.empty();
        }
        List<Long> seen = new ArrayList<>();
        for (Reading reading : readings) {
            if (!(reading.balance() instanceof ShopBalance.Amount(long minor, boolean _))) {
                return Optional.of(
                        judge(order, reading.balance(), _ -> ReceiverFinding.unproven("balance.unchecked", order)));
            }
            seen.add(minor);
        }
        List<Long> expected = readings.stream()
                .map(reading -> seen.getFirst() + reading.changeMinor())
                .toList();
        if (seen.equals(expected)) {
            return Optional.of(ReceiverFinding.passed("balance.follows", order, seen));
        }
        return Optional.of(
                Set.copyOf(seen).size() == 1
                        ? ReceiverFinding.unproven("balance.unmoved", order, seen.getFirst())
                        : ReceiverFinding.failed("balance.wrong", order, seen, expected));
    }

    private static ReceiverFinding judge(String order, ShopBalance balance, LongFunction<ReceiverFinding> ofAmount) {
        return switch (balance) {
            case ShopBalance.Amount(long minor, boolean _) -> ofAmount.apply(minor);
            case ShopBalance.Failed(Sentence error) -> ReceiverFinding.failed("balance.error", order, error.english());
            case ShopBalance.Null _, ShopBalance.Unchecked _ -> ReceiverFinding.unproven("balance.unchecked", order);
        };
    }
}
