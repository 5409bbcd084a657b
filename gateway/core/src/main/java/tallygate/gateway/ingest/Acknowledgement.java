package tallygate.gateway.ingest;

import java.util.List;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.VerificationResult.Genuine;
import tallygate.callback.provider.VerificationResult.NeedsConfirmation;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.ingest.commit.Receipt;

/** The success response for a provider. It cannot be built without a commit receipt for every event. */
final class Acknowledgement {
    private final CallbackResponse answer;

    private Acknowledgement(CallbackResponse answer) {
        this.answer = answer;
    }

    /** @throws IllegalStateException if an event has no receipt, so that a bug never produces an ACK */
    static Acknowledgement stored(Genuine genuine, List<Receipt> receipts) {
        if (receipts.isEmpty() || receipts.size() != genuine.events().size()) {
            throw new IllegalStateException(
                    receipts.size() + " receipts for " + genuine.events().size() + " events");
        }
        return new Acknowledgement(genuine.success());
    }

    /** A verified callback without events is acknowledged too, or the provider would resend it for days. */
    static Acknowledgement nothingToStore(Genuine genuine) {
        if (!genuine.events().isEmpty()) {
            throw new IllegalStateException(genuine.events().size() + " events are not stored yet");
        }
        return new Acknowledgement(genuine.success());
    }

    /** Acknowledges an unsigned notification once its inquiry task is committed. */
    static Acknowledgement unsigned(NeedsConfirmation unsigned, Receipt stored) {
        if (stored.task().value() <= 0) {
            throw new IllegalStateException("unsigned notification without a stored inquiry");
        }
        return new Acknowledgement(unsigned.answer());
    }

    HttpReply reply() {
        return CallbackResponses.of(answer);
    }
}
