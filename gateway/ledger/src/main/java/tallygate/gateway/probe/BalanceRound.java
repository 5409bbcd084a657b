package tallygate.gateway.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.handler.ShopBalance;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.probe.BalanceStore.Order;
import tallygate.gateway.probe.BalanceStore.Progress;
import tallygate.gateway.probe.BalanceStore.State;

/**
 * Asks a shop once for the balances of some orders, compares them with the ledger, and stores when to ask about each
 * again. It never sends a delivery. An order is compared only when it is <em>at rest</em>: its deliveries have ended,
 * and the probe's delay {@code after} has passed.
 *
 * <p>Example: the ledger has 50.00 and the shop says 0. The first round only notes that. If a round a minute later
 * still finds a difference, it opens {@code shop-differs}, and a later agreement closes it. A probe that has never
 * agreed with the ledger is <em>unproven</em> and opens nothing, since its query may be what is wrong.
 */
final class BalanceRound {
    private static final Duration CONFIRMATION = Duration.ofMinutes(1);

    /** How long an order is counted as not compared, and an accepted difference is watched for a repair. */
    private static final Duration MEMORY = Duration.ofDays(30);

    /** A last question before the alert finds a refund whose webhook has come meanwhile. */
    private static final Duration BEFORE_ALERT =
            DiscrepancyKind.SHOP_DIFFERS.alertDelay().minusSeconds(30);

    /** A statement brings a refund that had no webhook on the next day. */
    private static final Duration STATEMENT_WAIT = Duration.ofDays(2);

    private record Asked(Order order, LedgerSum.Known sum) {}

    /** Gets the balances of these orders, without any {@link ShopBalance.Null}. */
    @FunctionalInterface
    interface Shop {
        Map<String, ShopBalance> balances(Map<String, Instant> orders) throws InterruptedException;
    }

    enum Timing {
        /** An order is asked about once its money is at rest. */
        SCHEDULED,
        /** The shop has sent the balances unasked. */
        GIVEN,
        /** For a person, who waits neither for {@code after} nor for a minute between two rounds. */
        NOW
    }

    private final BalanceStore store;
    private final ShopBooks books;
    private final BalanceContext context;
    private final Timing timing;
    private final List<Order> finished = new ArrayList<>();
    private final Map<String, OrderComparison> results = new LinkedHashMap<>();
    private final List<String> unconfirmed = new ArrayList<>();

    private BalanceStore.Standing standing;
    private BalanceStore.Recent recent = BalanceStore.Recent.NONE;
    private boolean isAnswered = true;
    private boolean areProvidersDown;

    BalanceRound(
            BalanceStore store,
            ShopBooks books,
            BalanceContext context,
            BalanceStore.Standing standing,
            Timing timing) {
        this.store = store;
        this.books = books;
        this.context = context.remembering();
        this.standing = standing;
        this.timing = timing;
    }

    void run(Collection<String> orders, Shop shop) throws InterruptedException {
        List<Asked> asked = new ArrayList<>();
        for (Order order : store.read(books.routes(), orders, false)) {
            switch (LedgerSums.of(books.routes(), context, order.records(), false)) {
                case LedgerSum.NoMoney _ -> keepIfReported(order);
                case LedgerSum.Unknown(BalanceResult why) -> skip(order, why);
                case LedgerSum.Known sum when openReport(order).isPresent() -> asked.add(new Asked(order, sum));
                case LedgerSum.Known sum when !sum.isSettled() -> skip(order, BalanceResult.UNSETTLED);
                case LedgerSum.Known sum
                when timing == Timing.SCHEDULED && untilAtRest(order, sum).isPositive() -> waitForRest(order, sum);
                case LedgerSum.Known sum -> asked.add(new Asked(order, sum));
            }
        }
        // A query stops after a few errors, so the orders that keep failing come last.
        asked.sort(Comparator.comparing(one -> last(one.order()).state() == State.FAILING));
        Map<String, Instant> questions = new LinkedHashMap<>();
        asked.forEach(one ->
                questions.put(one.sum().expected().order(), one.sum().expected().since()));
        Map<String, ShopBalance> balances = shop.balances(questions);

        Map<Asked, OrderComparison> compared = new LinkedHashMap<>();
        for (Asked one : asked) {
            ShopBalance balance = balances.get(one.sum().expected().order());
            if (balance == null) {
                isAnswered = false; // the claim makes the order due again
            } else {
                compared.put(one, one.sum().expected().compare(balance));
            }
        }
        updateStanding(
                balances.values().stream().anyMatch(balance -> !(balance instanceof ShopBalance.Unchecked)),
                compared.values().stream().anyMatch(OrderComparison::provesProbe));
        for (Map.Entry<Asked, OrderComparison> one : compared.entrySet()) {
            take(one.getKey().order(), one.getKey().sum(), one.getValue());
        }
        store.forget(finished);
        if (timing != Timing.NOW && recent.orders() > 0) {
            store.count(books.route(), books.probe().digest(), recent);
        }
    }

    /** What is known of the probe after this round. */
    BalanceStore.Standing standing() {
        return standing;
    }

    /** By order. It lacks those of other routes, and those that wait for {@code after}. */
    Map<String, OrderComparison> results() {
        return results;
    }

    /** The orders whose difference another round would report. */
    List<String> unconfirmed() {
        return unconfirmed;
    }

    /** False if the shop failed or left out an order, so that the caller does not start the next batch at once. */
    boolean isAnswered() {
        return isAnswered;
    }

    private void updateStanding(boolean hasBalance, boolean hasAgreed) {
        boolean isFirstAgreement = hasAgreed && !standing.hasAgreed();
        if (isFirstAgreement || (hasBalance && !standing.givesBalances())) {
            standing = new BalanceStore.Standing(
                    true, hasAgreed || standing.hasAgreed(), standing.routes(), standing.recent());
            for (String route : isFirstAgreement ? books.routes() : Set.of(books.route())) {
                store.recordBalance(route, books.probe().digest(), standing.hasAgreed());
            }
        }
    }

    private void keepIfReported(Order order) {
        if (openReport(order).isPresent()) {
            retry(order, State.WAITING, Sentence.EMPTY);
        } else {
            finished.add(order);
        }
    }

    private void skip(Order order, BalanceResult why) {
        Progress last = last(order);
        results.put(order.key(), OrderComparison.skipped(order.records().order(), why));
        if (why.staysUncompared() && (last.state() != State.INCOMPARABLE || last.asked() == 0)) {
            recent = recent.plus(new BalanceStore.Recent(1, 1, Optional.of(why)));
        }
        if (!why.staysUncompared()) {
            retry(order, State.WAITING, Sentence.EMPTY);
        } else if (why == BalanceResult.LEFT_OUT
                || why == BalanceResult.NO_ORDER
                || openReport(order).isPresent()
                || (last.state() == State.INCOMPARABLE && hasLasted(order, MEMORY))) {
            keepIfReported(order);
        } else {
            keep(order, next(order, State.INCOMPARABLE, 0, 0, Sentence.EMPTY), MEMORY);
        }
    }

    private void take(Order order, LedgerSum.Known sum, OrderComparison found) throws InterruptedException {
        results.put(order.key(), found);
        switch (found.result()) {
            case FAILED -> {
                isAnswered = false;
                retry(order, State.FAILING, found.error());
            }
            case AGREES -> {
                boolean endsMissing = sum.isSettled()
                        && order.records().isReported()
                        && !books.probe().knowsDeliveries();
                if (openReport(order).isPresent() || endsMissing) {
                    store.close(order, Sentence.of("note.balance-agrees"), endsMissing);
                }
                if (sum.isSettled()) {
                    recent = recent.plus(new BalanceStore.Recent(1, 0, Optional.empty()));
                    finished.add(order);
                } else {
                    retry(order, State.WAITING, Sentence.EMPTY);
                }
            }
            case DIFFERS ->
                takeDifference(order, sum, found.amounts().orElseThrow().shopMinor());
            default -> skip(order, found.result());
        }
    }

    /**
     * Looks for another explanation first: an unfinished delivery or refund, an open {@code effect-missing}, an
     * operator's acceptance of this very difference, or a refund without a webhook. Only then is the difference
     * confirmed.
     */
    private void takeDifference(Order order, LedgerSum.Known sum, long shopMinor) throws InterruptedException {
        long ledgerMinor = sum.total().minor();
        if (!sum.isSettled()) {
            skip(order, BalanceResult.UNSETTLED);
        } else if (order.records().isReported()) {
            closeForOtherReport(order);
        } else if (timing != Timing.NOW && untilAtRest(order, sum).isPositive()) {
            waitForRest(order, sum);
        } else if (isAccepted(order, shopMinor - ledgerMinor)) {
            Progress accepted = next(order, State.ACCEPTED, ledgerMinor, shopMinor, Sentence.EMPTY);
            // If the order is repaired after all, the same difference is news when it comes again.
            Optional<Duration> delay = Optional.of(backoff(order))
                    .filter(_ -> order.now().isBefore(accepted.since().plus(MEMORY)));
            store.keep(books.route(), order, accepted, delay, Optional.empty());
            results.put(order.key(), OrderComparison.skipped(order.records().order(), BalanceResult.ACCEPTED));
        } else if (store.hasPendingRefund(order)) {
            skip(order, BalanceResult.UNSETTLED);
        } else if (shopMinor < ledgerMinor && isRefundUnbooked(order, sum, shopMinor)) {
            awaitRefund(order, sum, shopMinor);
        } else if (openReport(order).filter(BalanceFindings::isOfRefund).isPresent()) {
            closeForOtherReport(order);
        } else {
            confirm(order, sum, shopMinor);
        }
    }

    private void closeForOtherReport(Order order) {
        if (openReport(order).isPresent()) {
            store.close(order, Sentence.of("note.other-report"), false);
        }
        retry(order, State.WAITING, Sentence.EMPTY);
    }

    /** A shop may know of a refund for which the provider sends no webhook. An unproven probe costs no query. */
    private boolean isRefundUnbooked(Order order, LedgerSum.Known sum, long shopMinor) throws InterruptedException {
        long ledgerMinor = sum.total().minor();
        if (openReport(order).isPresent()) {
            return openReport(order)
                    .filter(report ->
                            BalanceFindings.isOfRefund(report) && differenceOf(report) == shopMinor - ledgerMinor)
                    .isPresent();
        }
        if (last(order).state() == State.REFUNDED && last(order).ledgerMinor() == ledgerMinor) {
            return true;
        }
        if (!standing.hasAgreed() || areProvidersDown) {
            return false;
        }
        BalanceContext.Refund refund = context.providers().ask(order.records().order(), sum.accounts());
        areProvidersDown = refund == BalanceContext.Refund.NO_ANSWER;
        return refund == BalanceContext.Refund.UNBOOKED;
    }

    private void awaitRefund(Order order, LedgerSum.Known sum, long shopMinor) {
        Progress waiting = next(order, State.REFUNDED, sum.total().minor(), shopMinor, Sentence.EMPTY);
        Optional<DiscrepancyFinding> finding = Optional.of(BalanceFindings.ofRefund(books.route(), sum, waiting))
                .filter(_ -> openReport(order).isEmpty()
                        && order.now().isAfter(waiting.since().plus(STATEMENT_WAIT)));
        store.keep(books.route(), order, waiting, Optional.of(backoff(order)), finding);
        results.put(order.key(), OrderComparison.skipped(order.records().order(), BalanceResult.REFUND_UNNOTIFIED));
    }

    private void confirm(Order order, LedgerSum.Known sum, long shopMinor) {
        long ledgerMinor = sum.total().minor();
        if (last(order).state() != State.DIFFERS || last(order).ledgerMinor() != ledgerMinor) {
            keep(
                    order,
                    new Progress(State.DIFFERS, order.now(), 0, ledgerMinor, shopMinor, Sentence.EMPTY),
                    CONFIRMATION);
            unconfirmed.add(order.key());
        } else if (timing != Timing.NOW && !hasLasted(order, CONFIRMATION)) {
            keep(
                    order,
                    last(order),
                    Duration.between(order.now(), last(order).since().plus(CONFIRMATION)));
        } else {
            Progress confirmed = next(order, State.DIFFERS, ledgerMinor, shopMinor, Sentence.EMPTY);
            Optional<DiscrepancyFinding> finding = Optional.of(BalanceFindings.of(
                            books.route(), sum, confirmed, openReport(order).map(DiscrepancyRow::finding)))
                    .filter(_ -> standing.hasAgreed());
            store.keep(books.route(), order, confirmed, Optional.of(beforeAlert(order, backoff(order))), finding);
        }
    }

    private static boolean isAccepted(Order order, long differenceMinor) {
        return order.report()
                .filter(report -> report.isAccepted() && differenceOf(report) == differenceMinor)
                .isPresent();
    }

    private static long differenceOf(DiscrepancyRow report) {
        return report.finding().theirsMinor().orElse(0)
                - report.finding().oursMinor().orElse(0);
    }

    /** A shop may respond first and book later, so each movement gets the probe's {@code after}. */
    private Duration untilAtRest(Order order, LedgerSum.Known sum) {
        return Duration.between(order.now(), sum.lastEnd().plus(books.after()));
    }

    private void waitForRest(Order order, LedgerSum.Known sum) {
        keep(order, next(order, State.WAITING, 0, 0, Sentence.EMPTY), untilAtRest(order, sum));
    }

    private void retry(Order order, State state, Sentence error) {
        keep(
                order,
                next(order, state, 0, 0, error),
                state == State.FAILING ? OutcomeProbeJob.retryDelay(0) : backoff(order));
    }

    private void keep(Order order, Progress progress, Duration delay) {
        store.keep(books.route(), order, progress, Optional.of(beforeAlert(order, delay)), Optional.empty());
    }

    private static Duration backoff(Order order) {
        return OutcomeProbeJob.retryDelay(last(order).asked());
    }

    private static Duration beforeAlert(Order order, Duration delay) {
        return openReport(order)
                .map(report -> Duration.between(order.now(), report.openedAt().plus(BEFORE_ALERT)))
                .filter(left -> left.isPositive() && left.compareTo(delay) < 0)
                .orElse(delay);
    }

    private static Progress next(Order order, State state, long ledgerMinor, long shopMinor, Sentence error) {
        Progress last = last(order);
        return new Progress(
                state,
                last.state() == state ? last.since() : order.now(),
                last.asked() + 1,
                ledgerMinor,
                shopMinor,
                error);
    }

    private static Progress last(Order order) {
        return order.questions().isEmpty()
                ? new Progress(State.WAITING, order.now(), 0, 0, 0, Sentence.EMPTY)
                : order.questions().getFirst().progress();
    }

    private static boolean hasLasted(Order order, Duration time) {
        return !order.now().isBefore(last(order).since().plus(time));
    }

    private static Optional<DiscrepancyRow> openReport(Order order) {
        return order.report().filter(report -> report.status() != DiscrepancyStatus.RESOLVED);
    }
}
