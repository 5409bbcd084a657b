package tallygate.gateway.cli.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.ShopBalance;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.WorkRouteFactory;
import tallygate.gateway.local.DatabaseBalanceProbe;
import tallygate.gateway.local.ShopQuery;

/** Tries a route's probe for balances. An unreachable shop leaves it unproven. */
final class BalanceChecks {
    /** An order's balance, and by how much the test deliveries should have changed it by then. */
    record Reading(ShopBalance balance, long changeMinor) {}

    private final String route;
    private final Supplier<BalanceProbe> probes;

    private BalanceChecks(String route, Supplier<BalanceProbe> probes) {
        this.route = route;
        this.probes = probes;
    }

    /** Empty if the route's probe cannot ask for balances. */
    static Optional<BalanceChecks> of(RouteConfig route, GatewayConfig config) {
        Optional<Supplier<BalanceProbe>> byUrl = route.care()
                .probe()
                .map(probe -> () -> WorkRouteFactory.httpProbe(
                        probe, ReceiverChecks.tools(ClientOptionsLoader.load(config.outbound()))));
        return byUrl.map(probes -> new BalanceChecks(route.name(), probes))
                .or(() -> route.care()
                        .databaseProbe()
                        .filter(DatabaseProbeConfig::asksBalance)
                        .map(query -> of(route.name(), query)));
    }

    static BalanceChecks of(String route, DatabaseProbeConfig query) {
        return new BalanceChecks(route, () -> new DatabaseBalanceProbe(route, query, System::nanoTime));
    }

    ShopBalance read(String order) throws InterruptedException {
        try (BalanceProbe probe = probes.get()) {
            ShopBalance balance = probe instanceof DatabaseBalanceProbe query
                    ? query.check(order).reply()
                    : probe.balances(List.of(order)).getOrDefault(order, new ShopBalance.Unchecked());
            return probe.resolveNulls(Map.of(order, balance)).getOrDefault(order, balance);
        } catch (IllegalArgumentException e) {
            return new ShopBalance.Failed(Sentence.verbatim(String.valueOf(e.getMessage())));
        }
    }

    /** Whether a query runs, and finds nothing for an order that does not exist. */
    static ReceiverFinding unknownOrder(String route, DatabaseProbeConfig query) {
        try (var probe = new DatabaseBalanceProbe(route, query, System::nanoTime)) {
            ShopQuery.Checked<ShopBalance> checked = probe.check(BalanceProbe.NO_SUCH_ORDER);
            return switch (checked.reply()) {
                case ShopBalance.Failed(Sentence error) ->
                    checked.isUnreachable()
                            ? ReceiverFinding.unproven("probe.unreachable", error.english())
                            : ReceiverFinding.failed("probe.error", error.english());
                case ShopBalance.Amount(long minor)
                when minor != 0 -> ReceiverFinding.failed("balance.invented", BalanceProbe.NO_SUCH_ORDER, minor);
                case ShopBalance.Amount _, ShopBalance.Null _, ShopBalance.Unchecked _ ->
                    ReceiverFinding.passed("balance.nothing");
            };
        } catch (IllegalArgumentException e) {
            return ReceiverFinding.failed("probe.error", String.valueOf(e.getMessage()));
        }
    }

    /**
     * One order that agrees proves the probe.
     *
     * @param deliveredMinor by order, newest first; not empty
     */
    ReceiverFinding delivered(SequencedMap<String, Long> deliveredMinor) throws InterruptedException {
        List<ReceiverFinding> findings = new ArrayList<>();
        for (Map.Entry<String, Long> order : deliveredMinor.entrySet()) {
            ShopBalance balance = read(order.getKey());
            if (balance.equals(new ShopBalance.Amount(order.getValue()))) {
                return ReceiverFinding.passed("balance.agrees", order.getKey(), order.getValue())
                        .about(route);
            }
            findings.add(judge(
                    order.getKey(),
                    balance,
                    minor -> ReceiverFinding.failed("balance.differs", order.getKey(), minor, order.getValue())));
        }
        return findings.getFirst().about(route);
    }

    /** For a route that takes no test deliveries. */
    ReceiverFinding show(String order) throws InterruptedException {
        return judge(order, read(order), minor -> ReceiverFinding.passed("balance.shown", order, minor))
                .about(route);
    }

    /**
     * @param readings the first is from before the test deliveries
     * @return empty if the receiver gives no balance, which it need not
     */
    static Optional<ReceiverFinding> followed(String order, List<Reading> readings) {
        if (readings.stream().allMatch(reading -> reading.balance() instanceof ShopBalance.Unchecked)) {
            return Optional.empty();
        }
        List<Long> seen = new ArrayList<>();
        for (Reading reading : readings) {
            if (!(reading.balance() instanceof ShopBalance.Amount(long minor))) {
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
            case ShopBalance.Amount(long minor) -> ofAmount.apply(minor);
            case ShopBalance.Failed(Sentence error) -> ReceiverFinding.failed("balance.error", order, error.english());
            case ShopBalance.Null _, ShopBalance.Unchecked _ -> ReceiverFinding.unproven("balance.unchecked", order);
        };
    }
}
