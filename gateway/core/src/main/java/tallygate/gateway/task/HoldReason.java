package tallygate.gateway.task;

import java.util.Locale;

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

    /** A suspect that was held already keeps that first reason. */
    static HoldReason of(PaymentInfo payment, Suspicion suspicion, String lastError) {
        if (payment.ledger().byHand().isAsked()
                || ErrorCause.MAY_BE_BOOKED.explains(lastError)
                || ErrorCause.MAY_BE_DELIVERED.explains(lastError)) {
            return MAY_BE_BOOKED;
        }
        if (ErrorCause.REVOKED_KEY.explains(lastError)) {
            return REVOKED_KEY;
        }
        if (ErrorCause.COPY_LACKS_WEBHOOK.explains(lastError) || ErrorCause.COPY_LACKS_TYPE.explains(lastError)) {
            return INCOMPLETE_COPY;
        }
        if (ErrorCause.TOO_OLD.explains(lastError)) {
            return TOO_OLD;
        }
        return payment.event().isTest() ? TEST_EVENT : suspicion == Suspicion.SUSPECT ? REVOKED_KEY : OTHER;
    }

    /** As the API and the manual name it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
