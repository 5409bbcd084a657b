package tallygate.gateway.reconcile.run;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Decides whether a statement row may be delivered in place of its missing callback. That is safe only if the row
 * yields the same effect key as the callback would, and nothing suggests that its money is already booked. Otherwise it
 * would be booked twice.
 */
final class RecoveryPolicy {
    /** The statuses, an empty one included, that count as success in a custom table. */
    private static final Pattern SUCCESS = Pattern.compile(
            "(?i)|(trade_)?(success|finished)|successful|succeeded|paid|paidout|completed?|settled|settlement|captured|processed|confirmed|refunded|ok|(支付|交易|退款)?成功|已(支付|完成|退款)");

    private RecoveryPolicy() {}

    /** Why the row must not be recovered; empty if it may be. */
    static Optional<Sentence> check(
            Account account,
            StatementRow row,
            MatchResult result,
            RowMatcher.Context known,
            Supplier<UnlistedAmounts> unlisted) {
        Optional<Sentence> refused = checkEffectKey(account, row, result, known);
        if (refused.isPresent()) {
            return refused;
        }
        if (known.voided(row).isPresent()) {
            return refusal("voided");
        }
        // A delivery could reopen an order that the shop has closed, or fulfil a paid one again.
        if (result instanceof MatchResult.CallbackMissing(var problem) && problem.isPresent()) {
            return refusal("order");
        }
        if (row.kind() == RowKind.PAY
                && row.ids().order().isEmpty()
                && !account.rules().orderPrefix().isEmpty()) {
            return refusal("no-order");
        }
        // Alipay's callbacks carry running totals, so a later one includes the refunds whose callbacks were lost.
        if (account.format() == ProviderFormat.ALIPAY && exceedsListedRefunds(row, known)) {
            return refusal("running-total");
        }
        return account.rules().recoveryMode() == Account.RecoveryMode.STATEMENT
                ? checkWithoutApi(account, row, known, unlisted)
                : Optional.empty();
    }

    /**
     * Refuses a row from which the effect key of its callback cannot be derived. Not even an operator can override
     * this.
     */
    static Optional<Sentence> checkEffectKey(
            Account account, StatementRow row, MatchResult result, RowMatcher.Context known) {
        boolean isRefundUnderPaymentId = row.kind() == RowKind.REFUND
                && row.ids().original().isEmpty()
                && (known.related().paidMinor().isPresent()
                        || !known.link().paymentTasks().isEmpty());
        // A payment's row can state a refunded or disputed total, but has no ids for those movements.
        boolean statesOnlyTotals = row.kind() == RowKind.PAY && !(result instanceof MatchResult.CallbackMissing);
        if (row.ids().effects().isEmpty() || isRefundUnderPaymentId || statesOnlyTotals) {
            return refusal("no-id");
        }
        if (row.kind() == RowKind.PAY
                && RowIds.isStripeCharge(row.ids().transaction())
                && account.endpoints().getFirst().provider().equals("stripe")) {
            return refusal("charge-only");
        }
        // Which callback books an authorised payment depends on the capture mode, which only the provider's API can
        // tell.
        boolean isAuthorisation = row.ids().effects().getFirst().startsWith("authorised:");
        boolean asksProvider = account.rules().recoveryMode() == Account.RecoveryMode.ASK;
        return isAuthorisation && !asksProvider ? refusal("capture-mode") : Optional.empty();
    }

    /** The message that tells an operator why a row was not recovered. */
    static Optional<Sentence> refusal(String reason, Object... arguments) {
        return Optional.of(Sentence.of("not-recovered." + reason, arguments));
    }

    /** Further checks for an account that recovers from the statement alone, without asking the provider's API. */
    private static Optional<Sentence> checkWithoutApi(
            Account account, StatementRow row, RowMatcher.Context known, Supplier<UnlistedAmounts> unlisted) {
        boolean succeeded = account.format() instanceof StatementFormat.Mapped
                ? SUCCESS.matcher(row.status()).matches()
                : RefundState.of(row.status()) == RefundState.COMPLETED
                        && !row.status().equalsIgnoreCase("reversed");
        if (!succeeded) {
            return refusal("status", row.status());
        }
        if (PaymentLinks.mayBeChargeback(row) && row.ids().refund().isEmpty()) {
            return refusal("kind");
        }
        if (account.format() instanceof StatementFormat.Mapped && unlisted.get().mayInclude(row)) {
            return refusal("other-id");
        }
        boolean paidUnderAnotherId = row.kind() == RowKind.PAY
                && !row.details().isRecurring()
                && known.related().parts().orderMinor() <= row.grossMinor()
                && known.byOrder().getOrDefault(row.ids().order(), List.of()).stream()
                        .anyMatch(task -> task.collects() && task.hasAmountOf(row));
        // A custom table may not use the ids of the callbacks, and a spreadsheet rounds a long number.
        return paidUnderAnotherId || exceedsListedRefunds(row, known) ? refusal("other-id") : Optional.empty();
    }

    /** Whether booking this refund would take the booked refunds above the total that the statements list. */
    private static boolean exceedsListedRefunds(StatementRow row, RowMatcher.Context known) {
        long booked = Stream.concat(
                        known.link().paymentTasks().stream(),
                        known.byOrder().getOrDefault(row.ids().order(), List.of()).stream())
                .distinct()
                .filter(task -> task.is(EffectKind.REFUNDED))
                .mapToLong(task -> task.amountMinor().orElse(0))
                .sum();
        return row.kind() == RowKind.REFUND
                && booked > 0
                && booked + row.grossMinor() > known.related().refundedMinor();
    }
}
