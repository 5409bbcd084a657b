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
import tallygate.gateway.privacy.DisplayText;

/**
 * Signs users in through an OIDC provider, or has a signed-in user authenticate there again before a sensitive action
 * (a <em>confirmation</em>). Password lockouts do not apply, so guessing cannot lock these users out.
 */
public final class OidcLoginService {
    private static final Logger log = LoggerFactory.getLogger(OidcLoginService.class);

    private static final int LOGGED_MAX = 3_000;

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

    /**
     * Starts a login. Empty if the identity provider is unreachable.
     *
     * @param confirms the session to confirm; empty for a new sign-in
     */
    public Optional<OidcSignIn.Redirect> startLogin(String returnTo, Optional<Session> confirms) {
        // The path is stored until the login ends. A query with an e-mail address, as from a search, is dropped.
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
            return admit(oidc.complete(response), sessionCookie, device);
        } catch (OidcRejection e) {
            return rejected(e.check(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return rejected("interrupted", "this node is stopping");
        }
    }

    /** Every verified ID token comes here and has its role stored, whatever becomes of the login. */
    private Result admit(OidcSignIn.CompletedLogin login, String sessionCookie, Session.Device device) {
        VerifiedIdentity identity = login.identity();
        Optional<User> user = attempts.admit(identity, device.origin());
        if (identity.grant() instanceof VerifiedIdentity.Unmapped(String why)) {
            return rejected("groups", login.person() + ": " + why);
        }
        if (user.isEmpty()) {
            return rejected(
                    "name-taken",
                    login.person() + ": other users are called " + identity.names()
                            + "; change the name at the provider");
        }
        if (user.get().isDisabled()) {
            return rejected("disabled", user.get().name() + " is disabled here");
        }
        return login.sessionKey().isEmpty()
                ? signIn(login, user.get(), device)
                : confirm(login, user.get(), Secrets.digest(sessionCookie), device);
    }

    private Result signIn(OidcSignIn.CompletedLogin login, User user, Session.Device device) {
        Instant now = clock.instant();
        // The sign-in also counts as a confirmation, but only if the provider's auth_time is recent.
        Instant authenticatedAt = login.identity()
                .authenticatedAt()
                .filter(at -> at.isBefore(now))
                .orElse(Instant.EPOCH);
        return new Result.SignedIn(signIn.openSession(user, device, authenticatedAt), login.returnTo());
    }

    private Result confirm(OidcSignIn.CompletedLogin login, User user, String sessionKey, Session.Device device) {
        if (!login.isFresh(clock.instant())) {
            return rejected(
                    "auth-time",
                    user.name() + " did not reauthenticate: auth_time is "
                            + login.identity().authenticatedAt().orElseThrow() + ", expected a time since "
                            + login.begunAt());
        }
        Optional<Session> session = store.session(sessionKey)
                .filter(found -> found.key().equals(login.sessionKey()) && found.userId() == user.id())
                .filter(found -> clock.instant().isBefore(found.endsAt()));
        if (session.isEmpty()) {
            return rejected("session", user.name() + ": another user or session has asked for this confirmation");
        }
        return signIn.renewSession(session.get(), new Actor(user.name(), device.origin()), "provider-confirmed")
                .<Result>map(cookie -> new Result.SignedIn(cookie, login.returnTo()))
                .orElseGet(() -> rejected("session", user.name() + ": the session has ended"));
    }

    /** @param why may quote the provider or the browser */
    private static Result rejected(String check, String why) {
        String line = why.substring(0, Math.min(why.length(), LOGGED_MAX)).replace('\n', ' ');
        log.warn("check={} OIDC sign-in rejected: {}", check, DisplayText.text(line));
        return new Result.Rejected(check);
    }
}
