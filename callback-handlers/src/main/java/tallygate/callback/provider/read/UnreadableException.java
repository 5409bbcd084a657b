package tallygate.callback.provider.read;

import tallygate.callback.Explained;
import tallygate.callback.Sentence;

/** Malformed content. The message gives the error and position, never the content. */
public final class UnreadableException extends Exception implements Explained {
    private static final long serialVersionUID = 1L;

    /** The reason why content is not parsed. */
    public enum Kind {
        /** Not in the expected format. */
        NOT_THIS_FORM,
        /** In the expected format but unsafe to interpret: a duplicate key, an XML entity or excessive nesting. */
        REFUSED
    }

    private final Kind kind;
    private final transient Sentence sentence;

    private UnreadableException(Kind kind, Sentence sentence) {
        super(sentence.english(), null, false, false);
        this.sentence = sentence;
        this.kind = kind;
    }

    public static UnreadableException notThisForm(String message) {
        return notThisForm(Sentence.verbatim(message));
    }

    public static UnreadableException notThisForm(Sentence sentence) {
        return new UnreadableException(Kind.NOT_THIS_FORM, sentence);
    }

    public static UnreadableException refused(String message) {
        return new UnreadableException(Kind.REFUSED, Sentence.verbatim(message));
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }
}
