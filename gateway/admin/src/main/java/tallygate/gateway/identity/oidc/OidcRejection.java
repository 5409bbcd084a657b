package tallygate.gateway.identity.oidc;

/** A failed OIDC check. The message names the check and never contains a token. */
public final class OidcRejection extends Exception {
    private static final long serialVersionUID = 1L;

    private final String check;

    OidcRejection(String check, String why) {
        super(why);
        this.check = check;
    }

    /** A short word for logs and the page: {@code issuer}, {@code nonce}, {@code signature} … */
    public String check() {
        return check;
    }
}
