package tallygate.callback.provider;

import java.util.List;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.signature.Reason;

/** The result of verifying one callback. */
public sealed interface VerificationResult {
    /**
     * A callback whose signature is valid, with its parsed events.
     *
     * @param events the events to store; may be empty
     * @param decrypted the decrypted content; empty if not encrypted
     * @param keyId the id of the matching key, for usage metrics
     * @param success the response, sent only after all events are committed
     * @param probes the provider's signed URL tests, which are acknowledged but not stored
     */
    record Genuine(
            List<PaymentEvent> events,
            String decrypted,
            String keyId,
            CallbackResponse success,
            List<PaymentEvent> probes)
            implements VerificationResult {
        /** The {@link PaymentEvent#hold()} by which a reader marks the provider's test of the URL. */
        public static final String PROBE = "probe";

        public Genuine {
            events = List.copyOf(events);
            probes = List.copyOf(probes);
        }

        /** Separates the probes from the events to store. */
        public Genuine(List<PaymentEvent> events, String decrypted, String keyId, CallbackResponse success) {
            this(
                    events.stream().filter(event -> !event.hold().equals(PROBE)).toList(),
                    decrypted,
                    keyId,
                    success,
                    events.stream().filter(event -> event.hold().equals(PROBE)).toList());
        }
    }

    /**
     * A rejected request.
     *
     * @param detail for operators only; contains no secret or body
     * @param answer the response, never one that the provider treats as success
     * @param lacksHeader whether a required header is absent, which a proxy may have caused
     */
    record Refused(Reason reason, String detail, CallbackResponse answer, boolean lacksHeader)
            implements VerificationResult {
        public Refused(Reason reason, String detail, CallbackResponse answer) {
            this(reason, detail, answer, false);
        }
    }

    /**
     * An unsigned or incomplete notification. The provider must be queried before anything is delivered.
     *
     * @param hintId notifications with the same id share one inquiry, so it must cover everything that the query uses
     */
    record NeedsConfirmation(String hintId, List<PaymentEvent> claimed, CallbackResponse answer)
            implements VerificationResult {
        public NeedsConfirmation {
            claimed = List.copyOf(claimed);
        }
    }

    /** A URL verification, such as a GET challenge. It gets a response, and nothing is stored. */
    record Handshake(CallbackResponse answer) implements VerificationResult {}
}
