package tallygate.gateway.reconcile;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.gateway.task.TaskId;

/** Accessors across the {@link MatchResult} types. */
final class MatchResults {
    /** The discrepancy kinds that a run opens and may therefore resolve. */
    static final Set<String> CODES = Set.of(
            "callback-missing",
            "task-failed",
            "amount-short",
            "amount-over",
            "currency-or-unit",
            "paid-twice",
            "paid-elsewhere",
            "paid-after-close",
            "effect-missing",
            "order-failed",
            "refund-unknown",
            "refund-without-payment",
            "refund-under-way",
            "refund-failed",
            "refunded-too-much",
            "status-over",
            "dispute-unknown",
            "contradiction",
            "not-understood",
            "bank-miss",
            "refund-miss",
            InquiryProcessor.UNKNOWN);

    private MatchResults() {}

    static Optional<TaskId> task(MatchResult result) {
        return switch (result) {
            case MatchResult.Matched matched -> Optional.of(matched.task());
            case MatchResult.Recovered recovered -> Optional.of(recovered.task());
            case MatchResult.TaskFailed failed -> Optional.of(failed.task());
            case MatchResult.TaskOpen open -> Optional.of(open.task());
            case MatchResult.AmountShort differs -> Optional.of(differs.task());
            case MatchResult.AmountOver differs -> Optional.of(differs.task());
            case MatchResult.CurrencyOrUnit differs -> Optional.of(differs.task());
            case MatchResult.StatusOver over -> Optional.of(over.task());
            case MatchResult.PaidElsewhere elsewhere -> elsewhere.task();
            case MatchResult.PaidAfterClose late -> late.task();
            case MatchResult.EffectMissing missing -> Optional.of(missing.task());
            case MatchResult.OrderFailed failed -> failed.task();
            case MatchResult.FeeMismatch fee -> Optional.of(fee.task());
            case MatchResult.FeeUnknown fee -> Optional.of(fee.task());
            case MatchResult.RefundSnapshot snapshot -> Optional.of(snapshot.task());
            case MatchResult.LateBooked late -> Optional.of(late.task());
            case MatchResult.SplitIncomplete split -> split.task();
            case MatchResult.CallbackMissing _,
                    MatchResult.PaidTwice _,
                    MatchResult.Foreign _,
                    MatchResult.RefundUnknown _,
                    MatchResult.RefundWithoutPayment _,
                    MatchResult.RefundUnderWay _,
                    MatchResult.RefundFailed _,
                    MatchResult.RefundedTooMuch _,
                    MatchResult.Reversed _,
                    MatchResult.DisputeUnknown _,
                    MatchResult.Contradiction _,
                    MatchResult.Environment _,
                    MatchResult.Noted _,
                    MatchResult.NotUnderstood _,
                    MatchResult.InPool _,
                    MatchResult.RefundMiss _,
                    MatchResult.BankMiss _ -> Optional.empty();
        };
    }

    /** The task's amount, for results about amounts. */
    static OptionalLong localMinor(MatchResult result) {
        return switch (result) {
            case MatchResult.AmountShort differs -> OptionalLong.of(differs.localMinor());
            case MatchResult.AmountOver differs -> OptionalLong.of(differs.localMinor());
            case MatchResult.CurrencyOrUnit differs -> differs.localMinor();
            case MatchResult.Matched _,
                    MatchResult.CallbackMissing _,
                    MatchResult.Recovered _,
                    MatchResult.TaskFailed _,
                    MatchResult.TaskOpen _,
                    MatchResult.PaidTwice _,
                    MatchResult.PaidElsewhere _,
                    MatchResult.PaidAfterClose _,
                    MatchResult.EffectMissing _,
                    MatchResult.OrderFailed _,
                    MatchResult.FeeMismatch _,
                    MatchResult.FeeUnknown _,
                    MatchResult.Foreign _,
                    MatchResult.RefundUnknown _,
                    MatchResult.RefundWithoutPayment _,
                    MatchResult.RefundSnapshot _,
                    MatchResult.RefundUnderWay _,
                    MatchResult.RefundFailed _,
                    MatchResult.RefundedTooMuch _,
                    MatchResult.SplitIncomplete _,
                    MatchResult.StatusOver _,
                    MatchResult.Reversed _,
                    MatchResult.DisputeUnknown _,
                    MatchResult.Contradiction _,
                    MatchResult.LateBooked _,
                    MatchResult.Environment _,
                    MatchResult.Noted _,
                    MatchResult.NotUnderstood _,
                    MatchResult.InPool _,
                    MatchResult.RefundMiss _,
                    MatchResult.BankMiss _ -> OptionalLong.empty();
        };
    }
}
