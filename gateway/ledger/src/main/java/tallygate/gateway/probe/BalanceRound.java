package tallygate.gateway.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.callback.handler.ShopBalance;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.probe.BalanceStore.Order;
import tallygate.gateway.probe.BalanceStore.Progress;
import tallygate.gateway.probe.BalanceStore.State;

/**
 * Compares the balances of some orders with the ledger, once. A difference is reported when a second round confirms it,
 * and never sends anything.
 */
final class BalanceRound {
    private static final Duration CONFIRMATION = Duration.ofMinutes(1);

    /** How long an order is counted as not compared, and an accepted difference is watched for a repair. */
    private static final Duration MEMORY = Duration.ofDays(30);

    /** A last question before the alert finds a refund whose webhook has come meanwhile. */
    private static final Duration BEFORE_ALERT =
            DiscrepancyKind.SHOP_DIFFERS.alertDelay().minusSeconds(30);

    private record Comparison(Order order, LedgerSum.Known sum) {
        String number() {
            return order.records().order();
        }

        /** Agreeing on 0 proves nothing, since a probe that finds no order does that too. */
        boolean isProofBy(@Nullable ShopBalance balance) {
            long minor = sum.total().minor();
            return minor != 0 && new ShopBalance.Amount(minor).equals(balance);
        }
    }

    private final BalanceStore store;
    private final ShopBooks books;
    private final Consumer<String> counter;
    private final List<Order> finished = new ArrayList<>();
    private boolean hasAgreed;
    private boolean hasBalance;
    private boolean isAnswered = true;

    /** @param counter gets a word for each answer */
    BalanceRound(BalanceStore store, ShopBooks books, boolean hasAgreed, Consumer<String> counter) {
        this.store = store;
        this.books = books;
        this.hasAgreed = hasAgreed;
        this.counter = counter;
    }

    /** @param given the balances that the shop has just sent unasked */
    void run(Collection<String> orders, Map<String, ShopBalance> given, BookingContext context)
            throws InterruptedException {
        List<Comparison> compared = new ArrayList<>();
        for (Order order : store.read(books.routes(), orders)) {
            switch (LedgerSums.of(books.routes(), context, order.records())) {
                case LedgerSum.Unknown unknown -> skip(order, unknown);
                case LedgerSum.Known sum -> {
                    if (given.isEmpty()
                            && openReport(order).isEmpty()
                            && untilAtRest(order, sum).isPositive()) {
                        waitForRest(order, sum);
                    } else {
                        compared.add(new Comparison(order, sum));
                    }
                }
            }
        }
        // A query stops after a few errors, so the orders that keep failing come last.
        List<String> asked = compared.stream()
                .sorted(Comparator.comparing(one -> last(one.order()).state() == State.FAILING))
                .map(Comparison::number)
                .toList();
        Map<String, ShopBalance> balances =
                books.probe().resolveNulls(given.isEmpty() ? books.probe().balances(asked) : given);
        hasBalance = balances.values().stream().anyMatch(balance -> !(balance instanceof ShopBalance.Unchecked));
        hasAgreed |= compared.stream().anyMatch(one -> one.isProofBy(balances.get(one.number())));
        compared.forEach(one -> take(one.order(), one.sum(), balances.get(one.number())));
        store.forget(finished);
    }

    /** Whether the probe has ever agreed on a sum other than 0. */
    boolean hasAgreed() {
        return hasAgreed;
    }

    /** Whether the shop has given a balance, or tried to. */
    boolean hasBalance() {
        return hasBalance;
    }

    boolean isAnswered() {
        return isAnswered;
    }

    private void skip(Order order, LedgerSum.Unknown why) {
        Progress last = last(order);
        if (why == LedgerSum.Unknown.UNSETTLED || openReport(order).isPresent()) {
            retry(order, State.WAITING, Sentence.EMPTY);
        } else if (why == LedgerSum.Unknown.NO_MONEY
                || (last.state() == State.INCOMPARABLE && hasLasted(order, MEMORY))) {
            finished.add(order);
        } else {
            keep(order, next(order, State.INCOMPARABLE, 0, 0, Sentence.EMPTY), MEMORY);
        }
    }

    /** @param balance null if the shop was not asked; the claim then makes the order due again */
    private void take(Order order, LedgerSum.Known sum, @Nullable ShopBalance balance) {
        switch (balance) {
            case null -> isAnswered = false;
            case ShopBalance.Failed(Sentence error) -> {
                isAnswered = false;
                counter.accept("unknown");
                retry(order, State.FAILING, error);
            }
            case ShopBalance.Unchecked _, ShopBalance.Null _ -> skip(order, LedgerSum.Unknown.NO_MONEY);
            case ShopBalance.Amount(long minor)
            when minor == sum.total().minor() -> {
                counter.accept("balance-agrees");
                boolean endsMissing =
                        order.records().isReported() && !books.probe().knowsDeliveries();
                if (openReport(order).isPresent() || endsMissing) {
                    store.close(order, Sentence.of("note.balance-agrees"), endsMissing);
                }
                finished.add(order);
            }
            case ShopBalance.Amount(long minor) -> {
                counter.accept("balance-differs");
                takeDifference(order, sum, minor);
            }
        }
    }

    private void takeDifference(Order order, LedgerSum.Known sum, long shopMinor) {
        long ledgerMinor = sum.total().minor();
        if (order.records().isReported()) {
            if (openReport(order).isPresent()) {
                store.close(order, Sentence.of("note.other-report"), false);
            }
            retry(order, State.WAITING, Sentence.EMPTY);
        } else if (untilAtRest(order, sum).isPositive()) {
            waitForRest(order, sum);
        } else if (isAccepted(order, shopMinor - ledgerMinor)) {
            Progress accepted = next(order, State.ACCEPTED, ledgerMinor, shopMinor, Sentence.EMPTY);
            // If the order is repaired after all, the same difference is news when it comes again.
            Optional<Duration> delay = Optional.of(backoff(order))
                    .filter(_ -> order.now().isBefore(accepted.since().plus(MEMORY)));
            store.keep(books.route(), order, accepted, delay, Optional.empty());
        } else if (store.hasPendingRefund(order)) {
            retry(order, State.WAITING, Sentence.EMPTY);
        } else if (last(order).state() != State.DIFFERS || last(order).ledgerMinor() != ledgerMinor) {
            keep(
                    order,
                    new Progress(State.DIFFERS, order.now(), 0, ledgerMinor, shopMinor, Sentence.EMPTY),
                    CONFIRMATION);
        } else if (!hasLasted(order, CONFIRMATION)) {
            keep(
                    order,
                    last(order),
                    Duration.between(order.now(), last(order).since().plus(CONFIRMATION)));
        } else {
            Progress confirmed = next(order, State.DIFFERS, ledgerMinor, shopMinor, Sentence.EMPTY);
            Optional<DiscrepancyFinding> finding = Optional.of(BalanceFindings.of(
                            books.route(),
                            order.records().order(),
                            sum,
                            confirmed,
                            openReport(order).map(DiscrepancyRow::finding)))
                    .filter(_ -> hasAgreed);
            store.keep(books.route(), order, confirmed, Optional.of(beforeAlert(order, backoff(order))), finding);
        }
    }

    private static boolean isAccepted(Order order, long differenceMinor) {
        return order.report()
                .filter(DiscrepancyRow::isAccepted)
                .map(DiscrepancyRow::finding)
                .filter(found ->
                        found.theirsMinor().orElse(0) - found.oursMinor().orElse(0) == differenceMinor)
                .isPresent();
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
