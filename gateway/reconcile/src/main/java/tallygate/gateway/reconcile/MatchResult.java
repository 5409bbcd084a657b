package tallygate.gateway.reconcile;

import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Sentence;
import tallygate.gateway.task.TaskId;

/**
 * The result of matching a statement row, or a task that no statement lists. Its code is stored and appears in the
 * API.
 */
public sealed interface MatchResult {
    /** Stored instead of the code of a difference that a user has accepted. */
    String ACCEPTED = "accepted";

    String SPLIT_INCOMPLETE = "split-incomplete";

    /** A result about the task that the row lists. */
    sealed interface OfTask extends MatchResult {
        TaskId task();
    }

    /** A result about the row's order, whether or not the row has a task. */
    sealed interface OfOrder extends MatchResult {
        Optional<TaskId> task();
    }

    /** The row and a finished task agree. */
    record Matched(TaskId task) implements OfTask {}

    /** @param onceBooked what is wrong with the payment's order, such as that it was paid already */
    record CallbackMissing(Optional<MatchResult> onceBooked) implements MatchResult {
        public CallbackMissing() {
            this(Optional.empty());
        }
    }

    record Recovered(TaskId task) implements OfTask {}

    record TaskFailed(TaskId task) implements OfTask {}

    /** The task has not finished; the next run checks again. */
    record TaskOpen(TaskId task) implements OfTask {}

    /** The provider booked less than its callback said. */
    record AmountShort(TaskId task, long localMinor) implements OfTask {}

    /**
     * The provider booked more than its callback said, or more than the order's total.
     *
     * @param orderPaidMinor the sum of the order's payments, if {@code localMinor} is that total
     */
    record AmountOver(TaskId task, long localMinor, OptionalLong orderPaidMinor) implements OfTask {
        public AmountOver(TaskId task, long localMinor) {
            this(task, localMinor, OptionalLong.empty());
        }
    }

    /** An adjustment has the row's reference and amount, but is on another order. */
    record OrderConflict(TaskId task, String bookedOrder, String listedOrder) implements OfTask {}

    /** The currency differs, or the amount differs by a power of ten, which suggests a configuration error. */
    record CurrencyOrUnit(TaskId task, OptionalLong localMinor, String localCurrency) implements OfTask {}

    /** One order was paid twice, by two transactions of the account. */
    record PaidTwice(String firstTransaction) implements MatchResult {}

    /** The order was already paid through another account. */
    record PaidElsewhere(Optional<TaskId> task, String account, String transaction) implements OfOrder {}

    /** The shop closed the order before the payment, or does not say when. */
    record PaidAfterClose(Optional<TaskId> task) implements OfOrder {}

    /** The task succeeded, but the shop still reports the order as open. */
    record EffectMissing(TaskId task) implements OfTask {}

    record OrderFailed(Optional<TaskId> task) implements OfOrder {}

    /** Only the fee differs. Both fees are in major units. */
    record FeeMismatch(TaskId task, String charged, String agreed) implements OfTask {}

    /** Matched, but the statement has no fee to check. */
    record FeeUnknown(TaskId task) implements OfTask {}

    /** The order number lacks the account's prefix, so it belongs to another system. */
    record Foreign() implements MatchResult {}

    /** A refund of a known payment has no callback. */
    record RefundUnknown() implements MatchResult {}

    record RefundWithoutPayment() implements MatchResult {}

    /** The refund was pending in the statement and has completed since. */
    record RefundSnapshot(TaskId task, String state) implements OfTask {}

    /** The refund was pending in the statement and has no callback yet. */
    record RefundUnderWay(String state) implements MatchResult {}

    record RefundFailed(String state) implements MatchResult {}

    /** With this row, more was refunded than was paid. */
    record RefundedTooMuch(long paidMinor, long refundedMinor) implements MatchResult {}

    /** A partial payment or capture whose remainder is not due yet. */
    record SplitIncomplete(Optional<TaskId> task, long wantedMinor, long paidMinor) implements OfOrder {}

    /** The provider reversed a payment that was delivered. */
    record StatusOver(TaskId task) implements OfTask {}

    /** The provider reversed a movement that was never delivered. */
    record Reversed() implements MatchResult {}

    /** A chargeback or its reversal has no callback. */
    record DisputeUnknown() implements MatchResult {}

    /** Two statements, or a statement and the API, disagree. */
    record Contradiction(Sentence other) implements MatchResult {}

    /** Matched in the statement of a later day. */
    record LateBooked(TaskId task) implements OfTask {}

    /** A movement from before the gateway took the account over, which the shop has booked another way. */
    record BeforeOpening() implements MatchResult {}

    /** A test row, which is left out of all sums. */
    record Environment() implements MatchResult {}

    /** A fee, payout or other non-payment row. */
    record Noted() implements MatchResult {}

    /** A row of unknown type, or an unread file. */
    record NotUnderstood(String type) implements MatchResult {}

    /** A task that waits for a later statement. */
    record InPool() implements MatchResult {}

    /** A payment that this many statements have not listed. */
    record BankMiss(int statementCount) implements MatchResult {}

    /** A refund that this many statements have not listed. */
    record RefundMiss(int statementCount) implements MatchResult {}

    enum Action {
        /** Only count it. */
        NOTE,
        /** Check again in the next run. */
        WAIT,
        /** Try to recover it, otherwise open a discrepancy. */
        ASK,
        /** Open a discrepancy. */
        HOLD
    }

    /** A few words for a stored result, or the code itself if this version does not know it. */
    static Sentence label(String code) {
        String key = "result." + (code.isEmpty() ? "not-judged" : code);
        return Sentence.isKnown(key) ? Sentence.of(key) : Sentence.verbatim(code);
    }

    /** The task that the result is about, if any. */
    default Optional<TaskId> taskId() {
        return switch (this) {
            case OfTask result -> Optional.of(result.task());
            case OfOrder result -> result.task();
            default -> Optional.empty();
        };
    }

    /** What reports count the row as. An order's problem shows there even while the payment is reported as missing. */
    default String rowCode() {
        return this instanceof CallbackMissing(var problem)
                ? problem.orElse(this).code()
                : code();
    }

    /** At most 32 characters. */
    default String code() {
        return switch (this) {
            case Matched _ -> "matched";
            case CallbackMissing _ -> "callback-missing";
            case Recovered _ -> "recovered";
            case TaskFailed _ -> "task-failed";
            case TaskOpen _ -> "task-open";
            case AmountShort _ -> "amount-short";
            case AmountOver _ -> "amount-over";
            case OrderConflict _ -> "order-conflict";
            case CurrencyOrUnit _ -> "currency-or-unit";
            case PaidTwice _ -> "paid-twice";
            case PaidElsewhere _ -> "paid-elsewhere";
            case PaidAfterClose _ -> "paid-after-close";
            case EffectMissing _ -> "effect-missing";
            case OrderFailed _ -> "order-failed";
            case FeeMismatch _ -> "fee-mismatch";
            case FeeUnknown _ -> "fee-unknown";
            case Foreign _ -> "foreign";
            case RefundUnknown _ -> "refund-unknown";
            case RefundWithoutPayment _ -> "refund-without-payment";
            case RefundSnapshot _ -> "refund-snapshot";
            case RefundUnderWay _ -> "refund-under-way";
            case RefundFailed _ -> "refund-failed";
            case RefundedTooMuch _ -> "refunded-too-much";
            case SplitIncomplete _ -> SPLIT_INCOMPLETE;
            case StatusOver _ -> "status-over";
            case Reversed _ -> "reversed";
            case DisputeUnknown _ -> "dispute-unknown";
            case Contradiction _ -> "contradiction";
            case LateBooked _ -> "late-booked";
            case BeforeOpening _ -> "before-opening";
            case Environment _ -> "environment";

            case Noted _ -> "noted";
            case NotUnderstood _ -> "not-understood";
            case InPool _ -> "in-pool";
            case BankMiss _ -> "bank-miss";
            case RefundMiss _ -> "refund-miss";
        };
    }

    default Action action() {
        return switch (this) {
            case Matched _,
                    Recovered _,
                    Foreign _,
                    Reversed _,
                    Noted _,
                    FeeMismatch _,
                    FeeUnknown _,
                    RefundSnapshot _,
                    LateBooked _,
                    BeforeOpening _,
                    Environment _ -> Action.NOTE;
            case TaskOpen _, InPool _, SplitIncomplete _ -> Action.WAIT;
            case CallbackMissing _, RefundUnknown _, RefundUnderWay _ -> Action.ASK;
            case TaskFailed _,
                    AmountShort _,
                    AmountOver _,
                    OrderConflict _,
                    CurrencyOrUnit _,
                    PaidTwice _,
                    PaidElsewhere _,
                    PaidAfterClose _,
                    EffectMissing _,
                    OrderFailed _,
                    RefundWithoutPayment _,
                    RefundFailed _,
                    RefundedTooMuch _,
                    StatusOver _,
                    DisputeUnknown _,
                    Contradiction _,
                    RefundMiss _,
                    NotUnderstood _,
                    BankMiss _ -> Action.HOLD;
        };
    }
}
