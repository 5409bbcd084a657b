package tallygate.callback.provider.read;

/** Malformed content. The message gives the error and position, never the content. */
public final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The reason why content is not parsed. */
    public enum Kind {
        /** Not in the expected format. */
        NOT_THIS_FORM,
        /** In the expected format but unsafe to interpret: a duplicate key, an XML entity or excessive nesting. */
        REFUSED
    }

    private final Kind kind;

    private UnreadableException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public static UnreadableException notThisForm(String message) {
        return new UnreadableException(Kind.NOT_THIS_FORM, message);
    }

    public static UnreadableException refused(String message) {
        return new UnreadableException(Kind.REFUSED, message);
    }

    public Kind kind() {
        return kind;
    }
}
