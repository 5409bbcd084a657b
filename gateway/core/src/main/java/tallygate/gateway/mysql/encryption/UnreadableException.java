package tallygate.gateway.mysql.encryption;

/** A payload cannot be decrypted: its key is missing, or it was altered or belongs to another row. */
public final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnreadableException(String why) {
        super(why);
    }
}
