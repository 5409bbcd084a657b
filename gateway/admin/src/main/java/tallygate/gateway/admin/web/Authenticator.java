package tallygate.gateway.admin.web;

import java.util.Optional;
import tallygate.gateway.identity.Caller;
import tallygate.signature.RawRequest;

/** Identifies the caller and reports whether they recently confirmed their password. */
public interface Authenticator {
    /**
     * The authenticated caller.
     *
     * @param cookie value of the session's cookie, empty for none
     */
    record Authentication(Caller caller, String cookie) {}

    Authentication authenticate(RawRequest request);

    /** Rechecks authentication during a long response, without extending the session. */
    boolean isStillAuthenticated(RawRequest request, Caller caller);

    /** Whether a recent password confirmation allows sensitive actions. Always true for tokens. */
    boolean isConfirmed(Caller caller);

    /** A page that the user must visit first, for example to replace a one-time password. */
    Optional<String> requiredRedirect(Caller caller, String path);
}
