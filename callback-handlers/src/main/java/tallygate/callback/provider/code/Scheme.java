package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;

/** Verifies and parses one provider's callbacks with an endpoint's keys. Immutable and thread-safe. */
interface Scheme {
    /**
     * @param at the time for the replay window check; empty skips it
     * @throws VerificationException if verification fails
     * @throws UnreadableException if the request is malformed
     */
    VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException;

    /** Diagnoses a rejection. Not for the hot path. */
    default List<Finding> explain(RawRequest request, Optional<Instant> at) {
        return List.of();
    }

    /**
     * The events of a rejected request that the provider has provably sent: it decrypts although its signature has
     * failed, or the other way round. The gateway counts these events but never delivers them. Tampering with the part
     * that failed must not make a stored event look new.
     */
    default List<PaymentEvent> readRejected(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return List.of();
    }

    /** What a request that does not verify says; see {@link tallygate.callback.provider.BoundProvider#readClaimed}. */
    default List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return readRejected(request, at);
    }

    /** Parses events from an API response, which needs no signature check. */
    default List<PaymentEvent> readProven(RawRequest request) throws VerificationException, UnreadableException {
        return List.of();
    }

    /** One finding for each of these required headers that is missing or repeated. */
    static List<Finding> headerFindings(RawRequest request, List<String> names) {
        List<Finding> findings = new ArrayList<>();
        for (String name : names) {
            int count = request.headerValues(name).size();
            if (count != 1) {
                Finding.Cause cause = count == 0 ? Finding.Cause.HEADER_MISSING : Finding.Cause.HEADER_AMBIGUOUS;
                findings.add(new Finding(cause, name + " appears " + count + " times"));
            }
        }
        return findings;
    }
}
