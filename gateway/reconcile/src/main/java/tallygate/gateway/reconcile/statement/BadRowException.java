package tallygate.gateway.reconcile.statement;

import tallygate.callback.Sentence;

/** An unreadable row. Reading continues, so that several problems are reported together. */
public final class BadRowException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient Sentence reason;
    private final boolean ambiguous;

    public BadRowException(Sentence reason) {
        this(reason, false);
    }

    /** @param ambiguous the value has two readings, which a later row may decide between */
    public BadRowException(Sentence reason, boolean ambiguous) {
        super(null, null, false, false);
        this.reason = reason;
        this.ambiguous = ambiguous;
    }

    public boolean isAmbiguous() {
        return ambiguous;
    }

    public Sentence reason() {
        return reason;
    }
}
