package tallygate.gateway.task;

import java.util.OptionalLong;

/** What workers and operators both see of a stored task, with shorthands for the values of its two groups. */
public sealed interface StoredTask permits LeasedTask, TaskRow {
    TaskSubject subject();

    AttemptHistory history();

    default String source() {
        return subject().source();
    }

    default String endpoint() {
        return subject().endpoint();
    }

    default String provider() {
        return subject().provider();
    }

    default String route() {
        return subject().route();
    }

    default String bizType() {
        return subject().bizType();
    }

    default String bizId() {
        return subject().bizId();
    }

    default String eventId() {
        return subject().eventId();
    }

    default String eventType() {
        return subject().eventType();
    }

    default String effectKey() {
        return subject().effectKey();
    }

    default OptionalLong amountMinor() {
        return subject().amountMinor();
    }

    default String currency() {
        return subject().currency();
    }

    default PaymentInfo payment() {
        return subject().payment();
    }

    /** Whether the event reports that real money was collected. */
    default boolean isLivePayment() {
        return EffectKeys.collects("account:" + payment().ledger().effect())
                && !payment().event().isTest();
    }

    /** Whether the event reports or announces that real money has come or gone, or is a correction of that. */
    default boolean movesLiveMoney() {
        return movesMoney() && !payment().event().isTest();
    }

    /** The same, but also for a test event. */
    default boolean movesMoney() {
        boolean hasSign = EffectKeys.kind("account:" + payment().ledger().effect())
                .filter(kind -> kind.sign() != 0)
                .isPresent();
        return hasSign || payment().event().announcesMoney();
    }

    default int retryCount() {
        return history().retryCount();
    }

    default int attempts() {
        return history().attempts();
    }

    default int crashes() {
        return history().crashes();
    }

    default LastOutcome lastOutcome() {
        return history().lastOutcome();
    }
}
