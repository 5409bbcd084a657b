package tallygate.gateway.local;

import org.jspecify.annotations.Nullable;
import tallygate.callback.Explained;
import tallygate.callback.Sentence;

/** A local handler cannot run as it is installed. The message names cause and remedy, and is safe to log. */
final class HandlerSetupException extends RuntimeException implements Explained {
    private static final long serialVersionUID = 1L;

    private final transient Sentence sentence;

    HandlerSetupException(String message, @Nullable Throwable cause) {
        this(Sentence.verbatim(message), cause);
    }

    HandlerSetupException(Sentence sentence, @Nullable Throwable cause) {
        super(sentence.english(), cause);
        this.sentence = sentence;
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }
}
