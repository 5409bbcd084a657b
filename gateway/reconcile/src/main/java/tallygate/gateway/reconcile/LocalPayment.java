package tallygate.gateway.reconcile;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * The gateway's side of a comparison with a statement row: one movement that it has booked, such as a payment or a
 * refund, with the state of its delivery. It can also stand for a task whose event has no effect key.
 *
 * @param id the task whose id is stored with a matching statement row; retention may have deleted that task
 * @param endpoint empty once the task has expired
 * @param bizId the order number
 * @param effect the effect key without the account, such as {@code refunded:re_1}; may be empty
 * @param transaction the provider's id
 * @param status of its delivery
 * @param isVoided the ledger has taken the effect back, or an operator has voided its event
 * @param staysVoided the void covers the movement and not only one event, so that no other event can book it
 * @param occurredAt the time of its ledger entry; empty if it has none
 */
public record LocalPayment(
        TaskId id,
        String endpoint,
        String bizId,
        String effect,
        String transaction,
        OptionalLong amountMinor,
        String currency,
        TaskStatus status,
        boolean isVoided,
        boolean staysVoided,
        Optional<Instant> occurredAt,
        Evidence evidence) {

    /** What the amount and the order rest on. */
    public enum Evidence {
        /** The provider has reported this movement. */
        EVENT,
        /** The amount is the increase of the provider's running total, so it may include earlier movements. */
        RUNNING_TOTAL,
        /** Only an operator has entered it, and may have mistyped the order. */
        ADJUSTMENT,
        /** An adjustment whose payment an operator has assigned to its order. */
        ASSIGNED_ADJUSTMENT,
        /** The provider has reported it, and only its endpoint's {@code environment} has made it a test. */
        ASSUMED_TEST;

        public boolean isAdjustment() {
            return this == ADJUSTMENT || this == ASSIGNED_ADJUSTMENT;
        }
    }

    /** @param id the newest task of its payment */
    public static LocalPayment voided(TaskId id, String effect, boolean staysVoided) {
        return new LocalPayment(
                id,
                "",
                "",
                effect,
                "",
                OptionalLong.of(0),
                "",
                TaskStatus.COMPENSATED,
                true,
                staysVoided,
                Optional.empty(),
                Evidence.EVENT);
    }

    /** Whether the effect is a payment or a capture. */
    public boolean collects() {
        return is(EffectKind.PAID) || is(EffectKind.CAPTURED);
    }

    public boolean is(EffectKind kind) {
        return effect.startsWith(kind.code() + ":");
    }

    /** Whether it is delivered, or an operator has booked it by hand. */
    public boolean isFinished() {
        return status == TaskStatus.SUCCESS || status == TaskStatus.COMPENSATED;
    }

    /** Whether the ledger has an entry of money for it. An authorisation has none, nor has an event without an amount. */
    public boolean isEntered() {
        return occurredAt.isPresent() && sign() != 0;
    }

    public LocalPayment asFinished() {
        return with(amountMinor, TaskStatus.COMPENSATED);
    }

    /** The part of this booking that one of several statement rows lists. */
    public LocalPayment part(long minor) {
        return with(OptionalLong.of(minor), status);
    }

    private LocalPayment with(OptionalLong otherAmount, TaskStatus otherStatus) {
        return new LocalPayment(
                id,
                endpoint,
                bizId,
                effect,
                transaction,
                otherAmount,
                currency,
                otherStatus,
                isVoided,
                staysVoided,
                occurredAt,
                evidence);
    }

    /** Whether it moved money, so that a statement must have a row for it. */
    public boolean mustBeListed() {
        return sign() != 0 && !amountMinor.equals(OptionalLong.of(0));
    }

    /** 1 if the merchant got money, -1 if a payer got it back, otherwise 0. */
    public int sign() {
        return effect.isEmpty() ? 0 : EffectKey.parse(effect).sign();
    }

    /** What it adds to a day's sums. */
    public Optional<Money> delivered() {
        return isFinished() && sign() != 0 && amountMinor.isPresent()
                ? Optional.of(new Money(amountMinor.getAsLong(), currency))
                : Optional.empty();
    }

    public boolean hasAmountOf(StatementRow row) {
        return amountMinor.equals(OptionalLong.of(row.grossMinor())) && currency.equals(row.currency());
    }
}
