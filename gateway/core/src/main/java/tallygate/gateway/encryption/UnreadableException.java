package tallygate.gateway.encryption;

import tallygate.callback.Explained;
import tallygate.callback.Sentence;

/** A payload cannot be decrypted: its key is missing, or it was altered or belongs to another row. */
public final class UnreadableException extends Exception implements Explained {
    private static final long serialVersionUID = 1L;

    private final transient Sentence sentence;

    public UnreadableException(String why) {
        this(Sentence.verbatim(why));
    }

    public UnreadableException(Sentence sentence) {
        super(sentence.english());
        this.sentence = sentence;
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }
}
