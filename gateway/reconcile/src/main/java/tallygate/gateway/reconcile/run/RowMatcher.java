package tallygate.gateway.reconcile.run;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.DisputeRounds;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.reconcile.AgreedFee;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RelatedMovements;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.gateway.task.TaskId;

/**
 * Decides whether one statement row agrees with the ledger, without side effects. It finds the row's booking, and
 * checks contradictions, then currency and amount, then the state of the delivery, so that a wrong amount never counts
 * as paid. The result's {@link MatchResult#action} tells the run whether to count the row, wait, recover it or open a
 * discrepancy.
 *
 * <p>Example: a row lists a payment of 50.00. It is {@code Matched} if 50.00 is booked and delivered,
 * {@code AmountOver} if 40.00 is booked, and {@code CallbackMissing} if nothing is.
 */
final class RowMatcher {
    /**
     * The data needed to match one row.
     *
     * @param byEffect bookings by effect key without the account
     * @param voided the effects that the ledger has taken back, in the same way
     * @param orders the states reported by the shop
     * @param elsewhere payments through other accounts, by order number
     * @param sagaTotals by currency, what the sagas of the row's order have awaited; read only for a further payment
     * @param link the bookings of the row's payment, and the one that fits a row whose own ids match none
     * @param isAccepted whether a user has accepted this result for the row
     */
    record Context(
            Map<String, LocalPayment> byEffect,
            Map<String, LocalPayment> voided,
            Map<String, List<LocalPayment>> byOrder,
            RelatedMovements related,
            Map<String, ShopOrder> orders,
            Map<String, OrderStore.Elsewhere> elsewhere,
            OrderRefunds refunds,
            Map<String, Long> sagaTotals,
            PaymentLinks.Link link,
            Predicate<MatchResult> isAccepted) {

        Optional<LocalPayment> voided(StatementRow row) {
            return row.ids().firstIn(voided);
        }
    }

    private final String orderPrefix;
    private final Optional<AgreedFee> fees;
    private final Instant from;
    private final Instant now;

    /** @param from the start of the statement day; earlier rows were booked late */
    RowMatcher(String orderPrefix, Optional<AgreedFee> fees, Instant from, Instant now) {
        this.orderPrefix = orderPrefix;
        this.fees = fees;
        this.from = from;
        this.now = now;
    }

    MatchResult match(StatementRow row, Context known) {
        OptionalLong other = known.related().otherAmount();
        if (row.kind().isSummed() && other.isPresent() && !hasRounds(row, known)) {
            return new MatchResult.Contradiction(
                    Sentence.of("contradiction.row", Amounts.text(other.getAsLong(), row.currency())));
        }
        if (row.kind().sign() != 0
                && row.ids()
                        .firstIn(known.byEffect())
                        .filter(local -> local.evidence() == LocalPayment.Evidence.ASSUMED_TEST)
                        .isPresent()) {
            return new MatchResult.Contradiction(Sentence.of("contradiction.test"));
        }
        return switch (row.kind()) {
            case PAY -> payment(row, known);
            case REFUND -> refund(row, known);
            case REVERSED -> reversed(row, known);
            case CHARGEBACK, CHARGEBACK_REVERSED ->
                compared(row, known)
                        .orElse(isOwnOrder(row) ? new MatchResult.DisputeUnknown() : new MatchResult.Foreign());
            case NOT_CAPTURED ->
                isOwnOrder(row) || original(row, known).isPresent()
                        ? new MatchResult.Noted()
                        : new MatchResult.Foreign();
            case FEE, PAYOUT -> new MatchResult.Noted();
            // A row of undecided kind that refers to a sale of ours may be its refund.
            case OTHER ->
                !row.ids().effects().isEmpty()
                                && known.byEffect()
                                        .containsKey("paid:" + row.ids().original())
                        ? new MatchResult.NotUnderstood(row.status())
                        : new MatchResult.Noted();
            case UNKNOWN, UNREAD_FILE -> new MatchResult.NotUnderstood(row.status());
            case REFUND_REVERSED -> compared(row, known).orElse(new MatchResult.RefundFailed(row.status()));
            case TEST -> new MatchResult.Environment();
        };
    }

    /** Whether the ledger has several movements in the row's direction under its dispute's id. */
    private static boolean hasRounds(StatementRow row, Context known) {
        return row.ids().effects().stream()
                .map(effect -> DisputeRounds.ofRound(DisputeRounds.firstRound(EffectKey.parse(effect)), 2))
                .anyMatch(second -> known.byEffect().containsKey(second.toString()));
    }

    private MatchResult payment(StatementRow row, Context known) {

        Optional<LocalPayment> local = task(row, known);
        if (local.isEmpty() && known.related().parts().isUndone()) {
            return new MatchResult.Reversed();
        }
        Optional<MatchResult> twice = OrderMatcher.duplicatePayment(row, known);
        Optional<MatchResult> orderProblem =
                twice.or(() -> OrderMatcher.checkOrder(row, known, local.map(LocalPayment::id), now));
        if (local.isEmpty()) {
            // An order's problem is mostly solved by a refund, which the receiver would book without its payment. So
            // the payment is reported first, unless a user has accepted the problem and may have booked it by hand.
            return isOwnOrder(row)
                    ? orderProblem.filter(known.isAccepted()).orElse(new MatchResult.CallbackMissing(orderProblem))
                    : twice.orElseGet(MatchResult.Foreign::new);
        }
        MatchResult compared = compare(
                row,
                known,
                local.get(),
                row.grossMinor() - known.related().parts().notCapturedMinor());
        if (compared instanceof MatchResult.OrderConflict) {
            return orderProblem.filter(known.isAccepted()).orElse(compared);
        }
        return compared instanceof MatchResult.Matched(TaskId task)
                ? orderProblem.or(() -> missingAfterPayment(row, known)).orElseGet(() -> matched(row, known, task))
                : twice.orElse(compared);
    }

    /** A payment's row may state what was refunded and charged back since. */
    private static Optional<MatchResult> missingAfterPayment(StatementRow row, Context known) {
        if (known.link().refundedMinor() < row.details().refundedMinor()) {
            return Optional.of(new MatchResult.RefundUnknown());
        }
        return known.link().disputedMinor() < row.details().disputedMinor()
                ? Optional.of(new MatchResult.DisputeUnknown())
                : Optional.empty();
    }

    private MatchResult matched(StatementRow row, Context known, TaskId task) {
        if (fees.isEmpty()) {
            return matched(row, task);
        }
        if (row.fee().amount().isEmpty() || row.isTender()) {
            return new MatchResult.FeeUnknown(task);
        }
        BigDecimal charged = row.fee().amount().get();
        long gross = row.grossMinor() - known.related().parts().notCapturedMinor();
        if (!row.fee().currency().equals(row.currency()) || fees.get().isMet(charged, gross, row.currency())) {
            return matched(row, task);
        }
        BigDecimal agreed = fees.get().of(gross, row.currency()).orElseThrow();
        return new MatchResult.FeeMismatch(task, charged.toPlainString(), agreed.toPlainString());
    }

    private MatchResult matched(StatementRow row, TaskId task) {
        return row.occurredAt().isBefore(from) ? new MatchResult.LateBooked(task) : new MatchResult.Matched(task);
    }

    private MatchResult refund(StatementRow row, Context known) {
        RelatedMovements related = known.related();

        if (related.paidMinor().isPresent()
                && related.refundedMinor() > related.paidMinor().getAsLong()) {
            return new MatchResult.RefundedTooMuch(related.paidMinor().getAsLong(), related.refundedMinor());
        }
        Optional<MatchResult> compared = compared(row, known);
        if (compared.isPresent()) {
            return compared.get() instanceof MatchResult.Matched(TaskId task) ? done(row, task) : compared.get();
        }
        if (!isOwnOrder(row)) {
            return new MatchResult.Foreign();
        }
        if (related.parts().isUndone()) {
            return new MatchResult.Reversed();
        }
        return switch (RefundState.of(row.status())) {
            case PENDING -> new MatchResult.RefundUnderWay(row.status());
            case CLOSED -> new MatchResult.Reversed();
            case FAILED -> new MatchResult.RefundFailed(row.status());
            case COMPLETED ->
                related.paidMinor().isPresent() || original(row, known).isPresent()
                        ? new MatchResult.RefundUnknown()
                        : new MatchResult.RefundWithoutPayment();
        };
    }

    /** For a delivered refund. The row's status is a snapshot. */
    private MatchResult done(StatementRow row, TaskId task) {
        return switch (RefundState.of(row.status())) {
            case COMPLETED -> matched(row, task);
            case PENDING -> new MatchResult.RefundSnapshot(task, row.status());
            case CLOSED, FAILED -> new MatchResult.StatusOver(task);
        };
    }

    private MatchResult reversed(StatementRow row, Context known) {
        Optional<LocalPayment> reversal = known.link().task();
        if (reversal.isPresent()) {
            return state(row, reversal.get());
        }
        Optional<LocalPayment> payment = original(row, known);
        if (payment.isEmpty()) {
            if (known.related().paidMinor().isPresent()) {
                return new MatchResult.Reversed();
            }
            return isOwnOrder(row) ? new MatchResult.RefundWithoutPayment() : new MatchResult.Foreign();
        }
        return switch (payment.get().status()) {
            case SUCCESS -> new MatchResult.StatusOver(payment.get().id());
            case PENDING, PROCESSING -> new MatchResult.TaskOpen(payment.get().id());
            case FAILED, COMPENSATED -> new MatchResult.Reversed();
        };
    }

    /** The keys that the payment of a refund or a reversal may have. */
    static List<String> originalEffects(RowIds ids) {
        String id = ids.original();
        return id.isEmpty() ? List.of() : List.of("paid:" + id, "captured:" + id, "authorised:" + id);
    }

    /** The payment that a refund or a reversal belongs to. */
    private static Optional<LocalPayment> original(StatementRow row, Context known) {
        return Stream.of(
                        originalEffects(row.ids()).stream()
                                .map(known.byEffect()::get)
                                .filter(Objects::nonNull),
                        known.link().paymentTasks().stream().filter(LocalPayment::collects),
                        known.byOrder().getOrDefault(row.ids().order(), List.of()).stream())
                .flatMap(candidates -> candidates)
                .filter(local -> !local.is(EffectKind.REFUNDED))
                .findFirst();
    }

    /**
     * Finds the row's task by effect key, by order and transaction id, or through its payment. An order number alone
     * is not enough, because an order can be paid twice.
     */
    static Optional<LocalPayment> task(StatementRow row, Context known) {
        // A capture or payment takes precedence over its authorisation.
        for (boolean isAuthorisation : List.of(false, true)) {
            for (String effect : row.ids().effects().reversed()) {
                LocalPayment local = known.byEffect().get(effect);
                if (local != null && effect.startsWith("authorised:") == isAuthorisation) {
                    return Optional.of(local);
                }
            }
        }
        return known.byOrder().getOrDefault(row.ids().order(), List.of()).stream()
                .filter(local -> local.transaction().equals(row.ids().transaction()))
                .filter(local -> local.effect().isEmpty() || PaymentLinks.fits(row.kind(), local))
                .findFirst()
                .or(() -> known.link().task());
    }

    private static Optional<MatchResult> compared(StatementRow row, Context known) {
        return task(row, known).map(local -> compare(row, known, local, row.grossMinor()));
    }

    private static MatchResult compare(StatementRow row, Context known, LocalPayment local, long statementMinor) {
        if (local.amountMinor().isEmpty() || local.currency().isEmpty() || local.is(EffectKind.AUTHORISED)) {
            return state(row, local);
        }
        long minor = local.amountMinor().getAsLong();
        if (!local.currency().equals(row.currency()) || isOtherUnit(minor, statementMinor)) {
            return new MatchResult.CurrencyOrUnit(local.id(), local.amountMinor(), local.currency());
        }
        if (statementMinor < minor) {
            return new MatchResult.AmountShort(local.id(), minor);
        }
        if (statementMinor > minor) {
            return new MatchResult.AmountOver(local.id(), minor);
        }
        return orderConflict(row, known, local).orElseGet(() -> state(row, local));
    }

    /**
     * An adjustment must be on the order that its row names, or on that of the row's payment. These two differ if the
     * payment was assigned, or if the endpoint's {@code order-field} is not the statement's order number.
     */
    private static Optional<MatchResult> orderConflict(StatementRow row, Context known, LocalPayment local) {
        if (!local.evidence().isAdjustment() || local.bizId().equals(row.ids().order())) {
            return Optional.empty();
        }
        boolean isAssigned = local.evidence() == LocalPayment.Evidence.ASSIGNED_ADJUSTMENT;
        String listed = original(row, known)
                .filter(payment -> row.kind() != RowKind.PAY && !payment.bizId().isEmpty())
                .map(LocalPayment::bizId)
                .orElse(isAssigned ? local.bizId() : row.ids().order());
        return listed.isEmpty() || listed.equals(local.bizId())
                ? Optional.empty()
                : Optional.of(new MatchResult.OrderConflict(local.id(), local.bizId(), listed));
    }

    /** Names the key under which an operator's entry will match the row. */
    private static MatchResult noEntry(StatementRow row) {
        Sentence advice = row.ids().effects().stream()
                .map(EffectKey::parse)
                .filter(effect -> effect.sign() != 0)
                .findFirst()
                .map(effect -> Sentence.of("contradiction.no-entry-for", effect.kindCode(), effect.reference()))
                .orElseGet(() -> Sentence.of("contradiction.no-entry"));
        return new MatchResult.Contradiction(advice);
    }

    private static MatchResult state(StatementRow row, LocalPayment local) {
        return switch (local.status()) {
            case SUCCESS, COMPENSATED ->
                local.isEntered() || row.grossMinor() == 0 ? new MatchResult.Matched(local.id()) : noEntry(row);
            case FAILED -> new MatchResult.TaskFailed(local.id());
            case PENDING, PROCESSING -> new MatchResult.TaskOpen(local.id());
        };
    }

    /** Whether the amounts differ by a power of ten. */
    private static boolean isOtherUnit(long one, long other) {
        long more = Math.max(one, other);
        long less = Math.min(one, other);
        return less > 0
                && more % less == 0
                && more != less
                && Long.toString(more / less).matches("10+");
    }

    private boolean isOwnOrder(StatementRow row) {
        // A row without an order number cannot be ruled out.
        return row.ids().order().isEmpty() || row.ids().order().startsWith(orderPrefix);
    }

    static String bizType(RowKind kind) {
        return switch (Category.of(kind)) {
            case REFUNDED -> "refund";
            case DISPUTED -> "dispute";
            default -> "payment";
        };
    }
}
