package tallygate.gateway.reconcile;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;

/** Decides whether a statement row is certain enough to be delivered in place of its callback. */
final class RecoveryPolicy {
    private static final Pattern SUCCESS = Pattern.compile(
            "(?i)|(trade_)?(success|finished)|successful|succeeded|paid|paidout|completed?|settled|settlement|captured|processed|confirmed|refunded|ok|(支付|交易|退款)?成功|已(支付|完成|退款)");

    private RecoveryPolicy() {}

    /** Why the row must not be recovered; empty if it may be. */
    static Optional<Sentence> doubt(
            Account account,
            StatementRow row,
            MatchResult result,
            RowMatcher.Context known,
            Supplier<UnlistedAmounts> unlisted) {
        Optional<Sentence> unidentified = unidentified(account, row, result, known);
        if (unidentified.isPresent()) {
            return unidentified;
        }
        if (known.voided(row).isPresent()) {
            return because("voided");
        }
        if (row.kind() == RowKind.PAY
                && row.ids().order().isEmpty()
                && !account.rules().orderPrefix().isEmpty()) {
            return because("no-order");
        }
        // Alipay's callbacks carry running totals, so a later one includes the refunds whose callbacks were lost.
        if (account.format() instanceof StatementFormat.Alipay && exceedsListedRefunds(row, known)) {
            return because("running-total");
        }
        return account.rules().recoveryMode() == Account.RecoveryMode.STATEMENT
                ? unconfirmedDoubt(account, row, known, unlisted)
                : Optional.empty();
    }

    /** Why the row does not give the effect key of its callback, which would then be booked again. Not even an operator overrides this. */
    static Optional<Sentence> unidentified(
            Account account, StatementRow row, MatchResult result, RowMatcher.Context known) {
        boolean hasIdOfPayment = row.kind() == RowKind.REFUND
                && row.ids().original().isEmpty()
                && (known.related().paidMinor().isPresent()
                        || !known.link().paymentTasks().isEmpty());
        if (row.ids().effects().isEmpty()
                || hasIdOfPayment
                || (row.kind() == RowKind.PAY && !(result instanceof MatchResult.CallbackMissing))) {
            return because("no-id");
        }
        if (row.kind() == RowKind.PAY
                && RowIds.isStripeCharge(row.ids().transaction())
                && account.endpoints().getFirst().provider().equals("stripe")) {
            return because("charge-only");
        }
        return row.ids().effects().getFirst().startsWith("authorised:")
                        && account.rules().recoveryMode() != Account.RecoveryMode.ASK
                ? because("capture-mode")
                : Optional.empty();
    }

    static Optional<Sentence> because(String reason, Object... arguments) {
        return Optional.of(Sentence.of("not-recovered." + reason, arguments));
    }

    /** What matters only if the provider's API does not confirm the row. */
    private static Optional<Sentence> unconfirmedDoubt(
            Account account, StatementRow row, RowMatcher.Context known, Supplier<UnlistedAmounts> unlisted) {
        boolean succeeded = account.format() instanceof StatementFormat.Mapped
                ? SUCCESS.matcher(row.status()).matches()
                : RefundState.of(row.status()) == RefundState.COMPLETED
                        && !row.status().equalsIgnoreCase("reversed");
        if (!succeeded) {
            return because("status", row.status());
        }
        if (PaymentLinks.mayBeChargeback(row) && row.ids().refund().isEmpty()) {
            return because("kind");
        }
        if (account.format() instanceof StatementFormat.Mapped && unlisted.get().mayInclude(row)) {
            return because("other-id");
        }
        boolean paidUnderAnotherId = row.kind() == RowKind.PAY
                && !row.details().isRecurring()
                && known.related().parts().orderMinor() <= row.grossMinor()
                && known.byOrder().getOrDefault(row.ids().order(), List.of()).stream()
                        .anyMatch(task -> task.collects() && task.hasAmountOf(row));
        // A custom table may not use the ids of the callbacks.
        boolean refundedUnderAnotherId =
                account.format() instanceof StatementFormat.Mapped && exceedsListedRefunds(row, known);
        return paidUnderAnotherId || refundedUnderAnotherId ? because("other-id") : Optional.empty();
    }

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
