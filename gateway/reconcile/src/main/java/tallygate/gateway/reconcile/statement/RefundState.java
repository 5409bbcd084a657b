package tallygate.gateway.reconcile.statement;

import tallygate.signature.LetterCase;

/** The status of a movement when its statement was created. Statements are never updated. */
public enum RefundState {
    COMPLETED,

    PENDING,
    /** Cancelled; no money moved. */
    CLOSED,

    FAILED;

    /** Most statements list only completed movements, so any other status counts as completed. */
    public static RefundState of(String code) {
        return switch (LetterCase.upper(code)) {
            case "PROCESSING", "PENDING" -> PENDING;
            case "CLOSED", "REFUNDCLOSE", "CANCELED", "CANCELLED", "EXPIRED", "VOIDED" -> CLOSED;
            case "ABNORMAL", "CHANGE", "FAIL", "FAILED", "DECLINED", "DENIED" -> FAILED;
            default -> COMPLETED;
        };
    }
}
