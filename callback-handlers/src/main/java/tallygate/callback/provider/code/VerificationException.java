package tallygate.callback.provider.code;

import tallygate.signature.Reason;

/** Aborts verification. Has no stack trace, because forged requests are routine. */
final class VerificationException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final boolean lacksHeader;

    /** @param detail for operators: no secret, no body, no signature */
    VerificationException(Reason reason, String detail) {
        this(reason, detail, false);
    }

    VerificationException(Reason reason, String detail, boolean lacksHeader) {
        super(detail, null, false, false);
        this.reason = reason;
        this.lacksHeader = lacksHeader;
    }

    boolean lacksHeader() {
        return lacksHeader;
    }

    Reason reason() {
        return reason;
    }

    String detail() {
        return String.valueOf(getMessage());
    }
}
