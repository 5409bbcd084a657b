package tallygate.gateway.task;

import java.util.Locale;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;

/** Why a task is {@link TaskState#HELD}. It is derived from the row, whichever version held the task. */
public enum HoldReason {
    /** It arrived under a revoked key. */
    REVOKED_KEY,
    /** A person, an imported task or an earlier version may have booked its money already. */
    MAY_BE_BOOKED,
    /** It was recovered without something that its route needs, such as the provider's webhook. */
    INCOMPLETE_COPY,
    /** It is older than the time for which duplicates are recognised. */
    TOO_OLD,
    /** It is a test event, and its account or endpoint is live. */
    TEST_EVENT,
    /** The last error says why, if anything does. */
    OTHER;

    /** The error of a task that is held as {@link #REVOKED_KEY}. */
    public static final Sentence REVOKED = Sentence.of("outcome.revoked-key").causedBy(Cause.REVOKED_KEY);

    /** A suspect that was held already keeps that first reason. */
    static HoldReason of(PaymentInfo payment, Suspicion suspicion, Sentence lastError) {
        if (payment.ledger().byHand().isAsked()
                || lastError.is(Cause.MAY_BE_BOOKED)
                || lastError.is(Cause.MAY_BE_DELIVERED)) {
            return MAY_BE_BOOKED;
        }
        if (lastError.is(Cause.REVOKED_KEY)) {
            return REVOKED_KEY;
        }
        if (lastError.is(Cause.COPY_LACKS_WEBHOOK) || lastError.is(Cause.COPY_LACKS_TYPE)) {
            return INCOMPLETE_COPY;
        }
        if (lastError.is(Cause.TOO_OLD)) {
            return TOO_OLD;
        }
        return payment.event().isTest() ? TEST_EVENT : suspicion == Suspicion.SUSPECT ? REVOKED_KEY : OTHER;
    }

    /** As the API and the manual name it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
