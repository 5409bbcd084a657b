package tallygate.callback.provider;

/**
 * One likely reason why a callback failed verification, such as a proxy that changed its body. It is shown to the
 * operator, and never makes the callback acceptable.
 *
 * @param detail which key, which bytes (lengths, digests), what differs; never a secret, a body or a signature
 */
public record Finding(Cause cause, String detail) {
    /** The likely cause. The codes are stable. */
    public enum Cause {
        /** Signed by a key that is configured, but not for this provider's slot, environment or time. */
        WRONG_KEY("wrong-key"),
        /** The signature matches the body as it was before re-encoding. */
        BODY_ALTERED("body-altered"),
        /** The signature matches a different URL. */
        URL_REWRITTEN("url-rewritten"),
        /** The signature is valid, but its timestamp is outside the window. */
        CLOCK_SKEW("clock-skew"),
        HEADER_MISSING("header-missing"),
        HEADER_AMBIGUOUS("header-ambiguous"),
        /** The body or query lacks the signature or timestamp field. */
        FIELD_MISSING("field-missing"),
        /** Made for another mode or environment of this provider than the endpoint's keys allow. */
        WRONG_MODE("wrong-mode"),
        /** The signature is valid, but for another merchant or application. */
        OTHER_MERCHANT("other-merchant"),
        /** No configured key matches any variant of the request. */
        NO_KEY_FITS("no-key-fits");

        private final String code;

        Cause(String code) {
            this.code = code;
        }

        public String code() {
            return code;
        }
    }

    @Override
    public String toString() {
        return cause.code() + ": " + detail;
    }
}
