package tallygate.gateway.operations;

import tallygate.callback.Sentence;

/** An operator's input that an action cannot take, whether it came from the console or the API. Nothing was done. */
public final class InvalidArgumentException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String field;
    private final transient Sentence why;

    public InvalidArgumentException(String field, Sentence why) {
        super(field + ": " + why.english());
        this.field = field;
        this.why = why;
    }

    public String field() {
        return field;
    }

    public Sentence why() {
        return why;
    }
}
