package tallygate.gateway.runtime;

import org.jspecify.annotations.Nullable;
import tallygate.callback.Explained;
import tallygate.callback.Sentence;

/** A failed store call. Callers decide by its kind, never by its message. */
public final class StoreException extends RuntimeException implements Explained {
    private static final long serialVersionUID = 1L;

    /** What is known about the transaction. */
    public enum Kind {
        /** Rolled back by the database (deadlock, lock wait, snapshot conflict): run the whole transaction again. */
        TRANSIENT,
        /** Certainly not committed: no connection, read-only, too many connections, disk full. */
        UNAVAILABLE,
        /** Connection loss or timeout; it may have committed. Look the row up, or respond with 503. */
        UNKNOWN,
        /** The database refuses the data of a row (too long, out of range): trying again cannot help. */
        REFUSED
    }

    private final Kind kind;
    private final transient Sentence sentence;

    public StoreException(Kind kind, Sentence sentence, @Nullable Throwable cause) {
        super(sentence.english(), cause);
        this.kind = kind;
        this.sentence = sentence;
    }

    public StoreException(Kind kind, Sentence sentence) {
        this(kind, sentence, null);
    }

    public StoreException(Kind kind, String message, Throwable cause) {
        this(kind, Sentence.verbatim(message), cause);
    }

    public StoreException(Kind kind, String message) {
        this(kind, Sentence.verbatim(message));
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }

    public Kind kind() {
        return kind;
    }
}
