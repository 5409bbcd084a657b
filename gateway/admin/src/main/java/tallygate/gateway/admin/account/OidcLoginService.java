package tallygate.gateway.admin.account;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.identity.Session;
import tallygate.gateway.identity.User;
import tallygate.gateway.identity.oidc.LoginAttemptStore;
import tallygate.gateway.identity.oidc.OidcRejection;
import tallygate.gateway.identity.oidc.OidcSignIn;
import tallygate.gateway.identity.oidc.VerifiedIdentity;

/** Creates sessions for OIDC users. Password lockouts do not apply, so guessing cannot lock them out. */
public final class OidcLoginService {
    private static final Logger log = LoggerFactory.getLogger(OidcLoginService.class);

    private final OidcSignIn oidc;
    private final LoginAttemptStore attempts;
    private final IdentityStore store;
    private final PasswordLoginService signIn;
    private final InstantSource clock;

    public OidcLoginService(
            OidcSignIn oidc,
            LoginAttemptStore attempts,
            IdentityStore store,
            PasswordLoginService signIn,
            InstantSource clock) {
        this.oidc = oidc;
        this.attempts = attempts;
        this.store = store;
        this.signIn = signIn;
        this.clock = clock;
    }

    /** The result of an OIDC callback. */
    public sealed interface Result {
        /**
         * Signed in, or confirmed.
         *
         * @param cookie the new session cookie
         */
        record SignedIn(String cookie, String returnTo) implements Result {}

        /**
         * The login was rejected.
         *
         * @param check the failed check, shown in the log and on the page
         */
        record Rejected(String check) implements Result {}
    }

    /** Starts a login. Empty if the identity provider is unreachable. */
    public Optional<OidcSignIn.Redirect> startLogin(String returnTo, Optional<Session> confirms) {
        // The path is stored until the login ends, which a search for a customer's address must not be.
        String path = returnTo.replaceFirst("\\?.*(@|%40).*", "");
        try {
            return Optional.of(oidc.start(path, confirms.map(Session::key).orElse("")));
        } catch (OidcRejection e) {
            rejected(e.check(), String.valueOf(e.getMessage()));
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** @param sessionCookie a confirmation must return in the session that requested it */
    public Result completeLogin(
            OidcSignIn.AuthorizationResponse response, String sessionCookie, Session.Device device) {
        try {
            OidcSignIn.CompletedLogin login = oidc.complete(response);
            return login.sessionKey().isEmpty()
                    ? signIn(login, device)
                    : confirm(login, Secrets.digest(sessionCookie), device);
        } catch (OidcRejection e) {
            return rejected(e.check(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return rejected("interrupted", "this node is stopping");
        }
    }

    private Result signIn(OidcSignIn.CompletedLogin login, Session.Device device) {
        VerifiedIdentity identity = login.identity();
        Optional<User> user = attempts.admit(identity, new Actor(identity.name(), device.origin()));
        if (user.isEmpty()) {
            return rejected(
                    "name-taken", "another user is called " + identity.name() + "; rename or remove one of them");
        }
        if (user.get().isDisabled()) {
            return rejected("disabled", user.get().name() + " is disabled here");
        }
        Instant now = clock.instant();
        Instant authenticatedAt =
                identity.authenticatedAt().filter(at -> at.isBefore(now)).orElse(Instant.EPOCH);
        return new Result.SignedIn(signIn.openSession(user.get(), device, authenticatedAt), login.returnTo());
    }

    private Result confirm(OidcSignIn.CompletedLogin login, String sessionKey, Session.Device device) {
        Optional<Session> session = store.session(sessionKey)
                .filter(found -> found.key().equals(login.sessionKey()))
                .filter(found -> clock.instant().isBefore(found.endsAt()));
        Optional<User> user = session.flatMap(found -> store.user(found.userId()))
                .filter(found -> !found.isDisabled())
                .filter(found -> found.subject()
                        .equals(Optional.of(new User.Subject(
                                login.identity().issuer(), login.identity().subject()))));
        if (session.isEmpty() || user.isEmpty()) {
            return rejected("session", "the confirmation came from another user or session");
        }
        Actor actor = new Actor(user.get().name(), device.origin());
        return signIn.renewSession(session.get(), actor, "provider-confirmed")
                .<Result>map(cookie -> new Result.SignedIn(cookie, login.returnTo()))
                .orElseGet(() -> rejected("session", "the session has ended"));
    }

    private static Result rejected(String check, String why) {
        log.warn("check={} OIDC sign-in rejected: {}", check, why);
        return new Result.Rejected(check);
    }
}
