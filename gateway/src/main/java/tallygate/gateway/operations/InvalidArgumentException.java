package tallygate.gateway.operations;

/** An operator's input that an action cannot take, whether it came from the console or the API. Nothing was done. */
public final class InvalidArgumentException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String field;
    private final transient LocalizedText why;

    public InvalidArgumentException(String field, LocalizedText why) {
        super(field + ": " + why.english());
        this.field = field;
        this.why = why;
    }

    public String field() {
        return field;
    }

    public LocalizedText why() {
        return why;
    }
}
