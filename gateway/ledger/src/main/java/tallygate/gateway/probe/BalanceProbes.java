package tallygate.gateway.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.ShopBalance;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.admin.AdminStore;

/**
 * The part of {@link OutcomeProbeJob} that compares orders' balances with the ledger. It finds the due orders, gives
 * them to a {@link BalanceRound}, and alerts about a probe that cannot be relied on.
 *
 * <p>A <em>probe</em> is a query on the shop's database, or a URL of the receiver, that says what the shop has booked
 * for an order. A URL need not give balances, so it is asked for them only once it has given one unasked.
 */
public final class BalanceProbes {
    private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(15);

    /** For a URL that has never given a balance, in case it has given one to another node. */
    private static final Duration IDLE_REVIEW_INTERVAL = Duration.ofMinutes(10);

    /** After so many orders without a balance, a URL is no longer shown as giving balances. */
    private static final int WITHOUT_BALANCE_MAX = 20;

    /**
     * What the database knew of a route's probe at the last review.
     *
     * @param asksBalances it is a query, or a URL that has once given a balance
     */
    private record Review(String digest, long atNanos, boolean asksBalances, BalanceStore.Standing standing) {}

    private final BalanceStore store;
    private final BalanceContext context;
    private final RuntimeContext runtime;
    private final ProbeAlerts alerts;
    private final Map<String, Review> reviews = new HashMap<>();

    /** By route, how many orders in a row have got an answer without a balance. */
    private final Map<String, Integer> withoutBalance = new HashMap<>();

    private Set<String> configured = Set.of();

    public BalanceProbes(BalanceStore store, AdminStore tasks, BalanceContext context, RuntimeContext runtime) {
        this.store = store;
        this.context = context;
        this.runtime = runtime;
        this.alerts = new ProbeAlerts(runtime.alerts(), tasks);
    }

    /**
     * Ends the alerts of all routes but these, whose probes can ask for balances.
     *
     * @param configured all routes, also those without a probe
     */
    void retain(Set<String> routes, Set<String> configured) {
        this.configured = configured;
        for (String route : List.copyOf(reviews.keySet())) {
            if (!routes.contains(route)) {
                reviews.remove(route);
                alerts.resolve(route);
            }
        }
    }

    /**
     * Asks about the route's due orders.
     *
     * @return whether there may be more to do at once
     */
    boolean run(ShopBooks books, int batch) throws InterruptedException {
        Review review = review(books, batch);
        if (!review.asksBalances()) {
            return false;
        }
        List<String> due = new ArrayList<>(store.claim(books.route(), batch, OutcomeProbeJob.retryDelay(0)));
        for (String former :
                books.isFirst() ? ShopBooks.formerRoutes(review.standing(), configured) : List.<String>of()) {
            due.addAll(store.claim(former, batch - due.size(), OutcomeProbeJob.retryDelay(0)));
        }
        return !due.isEmpty() && compare(books, review, due, Map.of()) && due.size() == batch;
    }

    /** Compares the balances that have come with the answers about deliveries. */
    void take(ShopBooks books, int batch, Map<String, ShopBalance> byOrder) throws InterruptedException {
        Map<String, ShopBalance> given = new HashMap<>(byOrder);
        given.values().removeIf(ShopBalance.Unchecked.class::isInstance);
        Review review = review(books, batch);
        if (!given.isEmpty()) {
            withoutBalance.remove(books.route());
            compare(books, review, given.keySet(), given);
        } else if (review.standing().givesBalances()
                && withoutBalance.merge(books.route(), byOrder.size(), Integer::sum) >= WITHOUT_BALANCE_MAX) {
            store.recordNoBalance(review.digest());
            withoutBalance.remove(books.route());
        }
    }

    private boolean compare(ShopBooks books, Review review, Collection<String> orders, Map<String, ShopBalance> given)
            throws InterruptedException {
        BalanceProbe probe = books.probe();
        var round = new BalanceRound(
                store,
                books.withFormer(review.standing(), configured),
                context,
                review.standing(),
                given.isEmpty() ? BalanceRound.Timing.SCHEDULED : BalanceRound.Timing.GIVEN);
        round.run(orders, asked -> probe.resolveNulls(given.isEmpty() ? probe.balances(asked) : given));
        round.results().values().forEach(found -> count(books.route(), found.result()));
        if (!round.standing().equals(review.standing())) {
            reviews.replaceAll((_, known) -> known.digest().equals(review.digest())
                    ? new Review(known.digest(), known.atNanos(), true, round.standing())
                    : known);
        }
        return round.isAnswered();
    }

    private void count(String route, BalanceResult result) {
        String answer = switch (result) {
            case AGREES -> "balance-agrees";
            case DIFFERS, ACCEPTED, REFUND_UNNOTIFIED -> "balance-differs";
            case FAILED -> "unknown";
            default -> "";
        };
        if (!answer.isEmpty()) {
            runtime.meters()
                    .counter("tallygate.probe", "route", route, "answer", answer)
                    .increment();
        }
    }

    /** By account, the time that a question about one of its deliveries gives as {@code since}. */
    Function<String, Instant> openings() {
        return context.remembering().openings();
    }

    /** Returns what is known of the route's probe. When that is stale, reads it again and updates the route's alert. */
    private Review review(ShopBooks books, int batch) {
        String route = books.route();
        String digest = books.probe().digest();
        long now = runtime.nanos().getAsLong();
        Review last = reviews.get(route);
        boolean isKnown = last != null && last.digest().equals(digest);
        if (last != null
                && isKnown
                && now - last.atNanos() < (last.asksBalances() ? REVIEW_INTERVAL : IDLE_REVIEW_INTERVAL).toNanos()) {
            return last;
        }
        BalanceStore.Standing standing = store.standing(digest);
        boolean isQuery = !books.probe().knowsDeliveries();
        var review = new Review(digest, now, isQuery || standing.givesBalances() || standing.hasAgreed(), standing);
        if (!isKnown) {
            store.register(route, digest);
        }
        if (isQuery) {
            store.takeOver(route, batch);
        }
        if (!review.asksBalances()) {
            // Booking has scheduled these without knowing that.
            store.forget(store.read(Set.of(route), store.claim(route, batch, IDLE_REVIEW_INTERVAL), false));
        }
        if (review.asksBalances() && books.isFirst()) {
            alerts.update(
                    books,
                    books.routes().stream()
                            .flatMap(one -> store.lastingError(one).stream())
                            .findFirst(),
                    standing.hasAgreed()
                            ? List.of()
                            : books.routes().stream()
                                    .flatMap(one -> store.someDifferences(one).stream())
                                    .toList(),
                    isQuery || standing.givesBalances() ? standing.recent() : BalanceStore.Recent.NONE);
        } else {
            alerts.resolve(route);
        }
        reviews.put(route, review);
        return review;
    }
}
