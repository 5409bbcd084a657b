package tallygate.gateway.ingest.endpoint;

import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * How strongly a rejected request suggests that the provider sent it, the weakest first. {@link RejectionMonitor} uses
 * it to tell a broken endpoint from forgeries: a few {@link #SIGNED} rejections can raise a warning, and a
 * {@link #PROVEN} one makes that alert critical.
 */
enum Evidence {
    /** Unsigned, malformed, from a sender that is not admitted, or an operator's test. */
    NONE,
    /** It has the form of a signed webhook, which anyone can imitate. */
    SIGNED,
    /** A stranger cannot have made it. */
    PROVEN;

    static Evidence of(Reason reason) {
        return switch (reason) {
            // Every provider checks the signature before the time.
            case TIMESTAMP_EXPIRED, TIMESTAMP_IN_FUTURE -> PROVEN;
            // Any customer of a provider can have it sign a webhook for another merchant.
            case SIGNATURE_MISMATCH, KEY_UNKNOWN, CERTIFICATE_UNTRUSTED, DECRYPT_FAILED, MERCHANT_MISMATCH -> SIGNED;
            case SIGNATURE_MISSING,
                    SIGNATURE_MALFORMED,
                    TIMESTAMP_MISSING,
                    ALGORITHM_NOT_ALLOWED,
                    PROBE,
                    BODY_MALFORMED,
                    NEEDS_CONFIRMATION,
                    CONFIG -> NONE;
        };
    }

    /** Also weighs the sender: a request that has passed an IP allow list or a client certificate is proven. */
    static Evidence of(Endpoint endpoint, RawRequest request, Reason reason) {
        if (request.remoteAddress().isEmpty() || reason == Reason.CONFIG) {
            return NONE;
        }
        boolean isKnownSender = !endpoint.allowed().ranges().isEmpty()
                || !endpoint.clientNames().isEmpty();
        // WeChat Pay v3 verifies this header before it decrypts. Other schemes, and its XML, may decrypt first.
        boolean hasValidSignature = reason == Reason.DECRYPT_FAILED
                && endpoint.provider().equals("wechatpay-v3")
                && !request.headerValues("Wechatpay-Signature").isEmpty();
        return isKnownSender || hasValidSignature ? PROVEN : of(reason);
    }
}
