package tallygate.callback;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A failure of a connection that the gateway words itself. */
public class ExplainedIOException extends IOException implements Explained {
    private static final long serialVersionUID = 1L;

    private final transient Sentence sentence;

    public ExplainedIOException(Sentence sentence) {
        this(sentence, null);
    }

    public ExplainedIOException(Sentence sentence, @Nullable Throwable cause) {
        super(sentence.english(), cause);
        this.sentence = sentence;
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }
}
