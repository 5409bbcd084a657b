package tallygate.gateway.reconcile.statement;

import java.io.IOException;
import tallygate.callback.Sentence;

/** A refused file, of which nothing is imported. The message says where and why, and holds no payer data. */
public sealed class BadStatementException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Sentence reason;

    public BadStatementException(Sentence reason) {
        super(reason.english());
        this.reason = reason;
    }

    public BadStatementException(Sentence reason, Throwable cause) {
        super(reason.english(), cause);
        this.reason = reason;
    }

    public Sentence reason() {
        return reason;
    }

    /** Early rows were ambiguous, but later ones showed the file's notation. Reading again with it may succeed. */
    public static final class NotationFoundException extends BadStatementException {
        private static final long serialVersionUID = 1L;
        private final transient Notation notation;

        NotationFoundException(Sentence reason, Notation notation) {
            super(reason);
            this.notation = notation;
        }

        public Notation notation() {
            return notation;
        }
    }
}
