package tallygate.gateway.alert;

import tallygate.callback.Sentence;

/** A destination for alert notifications. May block, within its own timeouts. */
public interface AlertChannel {
    /** The result of sending a notification. */
    sealed interface SendResult {
        record Delivered() implements SendResult {}

        /** @param why without the channel's address or secret */
        record Failed(Sentence why) implements SendResult {}
    }

    String name();

    /** The minimum severity that this channel receives. */
    Alert.Severity minSeverity();

    /** Whether the service takes a message of this length. */
    default boolean fits(AlertMessage message) {
        return true;
    }

    SendResult send(AlertMessage message) throws InterruptedException;

    /** A channel that throws must not keep the others from being served. Its message could contain the URL's token. */
    default SendResult trySend(AlertMessage message) throws InterruptedException {
        try {
            return send(message);
        } catch (RuntimeException e) {
            return new SendResult.Failed(
                    Sentence.verbatim(e.getClass().getSimpleName() + "; check the channel's url and secret"));
        }
    }
}
