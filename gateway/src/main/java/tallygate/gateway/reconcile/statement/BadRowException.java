package tallygate.gateway.reconcile.statement;

import tallygate.gateway.discrepancy.Sentence;

/** An unreadable row. Reading continues, so that several problems are reported together. */
final class BadRowException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient Sentence reason;
    private final boolean ambiguous;

    BadRowException(Sentence reason) {
        this(reason, false);
    }

    /** @param ambiguous the value has two readings, which a later row may decide between */
    BadRowException(Sentence reason, boolean ambiguous) {
        super(null, null, false, false);
        this.reason = reason;
        this.ambiguous = ambiguous;
    }

    boolean isAmbiguous() {
        return ambiguous;
    }

    Sentence reason() {
        return reason;
    }
}
