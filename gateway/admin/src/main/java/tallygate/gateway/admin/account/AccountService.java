package tallygate.gateway.admin.account;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.identity.AffectedTokens;
import tallygate.gateway.identity.GrantedAccess;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.Passwords;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.identity.Session;
import tallygate.gateway.identity.TokenOwnership;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.identity.User;

/** Manages users and API tokens. Passwords and tokens are stored only as hashes. */
public final class AccountService {
    private final IdentityStore store;
    private final TokenStore tokens;
    private final Passwords passwords;
    private final Secrets secrets;

    public AccountService(IdentityStore store, TokenStore tokens, Passwords passwords, Secrets secrets) {
        this.store = store;
        this.tokens = tokens;
        this.passwords = passwords;
        this.secrets = secrets;
    }

    public List<User> users() {
        return store.users();
    }

    /** @return the one-time password */
    public String add(String name, Role role, Actor actor) {
        String password = passwords.oneTime();
        try {
            if (!store.add(new IdentityStore.NewUser(name, role, passwords.hash(password), true), actor)) {
                throw ProblemException.conflict("error.name-taken", name);
            }
        } catch (IllegalArgumentException _) {
            throw User.isReserved(name)
                    ? ProblemException.badRequest("name", "error.reserved-name", name)
                    : ProblemException.badRequest("name", "error.user-name");
        }
        return password;
    }

    /** @param password the one-time password */
    public record Reset(String password, GrantedAccess granted) {
        /** Without the password. */
        @Override
        public String toString() {
            return "Reset[" + granted + "]";
        }
    }

    /**
     * Resets the password and ends the user's sessions.
     *
     * @param withTokens whether to revoke the user's tokens too, and those made with them; see {@link #requireChoice}
     */
    public Reset reset(String name, Optional<Boolean> withTokens, Actor actor) {
        User user = find(name);
        if (user.isExternal()) {
            throw ProblemException.forbidden("error.sso-user", name);
        }
        String password = passwords.oneTime();
        GrantedAccess granted =
                store.resetPassword(user.id(), passwords.hash(password), withTokens.orElse(false), actor);
        store.sessions(Optional.of(user.id()))
                .forEach(session -> store.end(session.key(), actor, "the password was reset"));
        return new Reset(password, requireChoice(withTokens, granted, "error.choose-after-reset"));
    }

    /**
     * Responds 409 if the admin has not said whether to revoke the tokens that were made with a password or token, and
     * some are still valid. The password or token itself has already ended, since it may have leaked; the admin repeats
     * the call with a choice. Tokens with the permission {@code shop} alone need no choice.
     */
    private static GrantedAccess requireChoice(Optional<Boolean> withTokens, GrantedAccess granted, String question) {
        if (withTokens.isEmpty()
                && granted.valid().stream()
                        .anyMatch(token -> !token.permissions().contains(Permission.SHOP))) {
            throw new ProblemException(409, "choice-needed", Sentence.of(question, AccessToken.names(granted.valid())));
        }
        return granted;
    }

    public AffectedTokens disable(String name, boolean isDisabled, Actor actor, String reason) {
        if (isDisabled && name.equals(actor.name())) {
            throw ProblemException.forbidden("error.disable-self");
        }
        return store.disabled(find(name).id(), isDisabled, actor, reason);
    }

    public AffectedTokens role(String name, Role role, Actor actor, String reason) {
        if (name.equals(actor.name())) {
            throw ProblemException.forbidden("error.own-role");
        }
        User user = find(name);
        if (user.isExternal()) {
            throw ProblemException.conflict("error.sso-role", name);
        }
        return store.role(user.id(), role, actor, reason);
    }

    /** For showing what a disabling, demotion, reset or revocation would do. */
    public TokenOwnership ownership() {
        return tokens.ownership();
    }

    /** Open sessions of a user, latest first. */
    public List<Session> sessions(String name) {
        return store.sessions(Optional.of(find(name).id()));
    }

    /** @param key of the session, as lists show it */
    public void endSession(String name, String key, Actor actor) {
        long user = find(name).id();
        boolean isTheirs =
                store.session(key).filter(session -> session.userId() == user).isPresent();
        if (!isTheirs || !store.end(key, actor, "ended by " + actor.name())) {
            throw ProblemException.notFound("error.no-session");
        }
    }

    /** @throws ProblemException 404 */
    public User find(String name) {
        return store.user(name).orElseThrow(() -> ProblemException.notFound("error.no-user", name));
    }

    public List<AccessToken> tokens() {
        return tokens.tokens();
    }

    /**
     * Creates a token.
     *
     * @param days its lifetime, 1..3650; empty for no expiry
     * @return its value
     */
    public String addToken(String name, List<String> permissions, String days, Actor actor) {
        if (permissions.isEmpty() || !name.matches("[A-Za-z0-9._-]{1,48}")) {
            throw ProblemException.badRequest("token", "error.invalid-token");
        }
        if (!days.matches("([1-9]\\d{0,3})?")) {
            throw ProblemException.badRequest("days", "error.not-a-number", days);
        }
        Set<Permission> granted;
        try {
            granted = permissions.stream().map(Permission::of).collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("permission", "error.invalid-name", String.valueOf(e.getMessage()));
        }
        if (granted.contains(Permission.SHOP) && granted.size() > 1) {
            throw ProblemException.badRequest("permission", "error.shop-token-alone");
        }
        Optional<Duration> life =
                days.isEmpty() ? Optional.empty() : Optional.of(Duration.ofDays(Long.parseLong(days)));
        String token = "tg_" + secrets.next();
        tokens.add(new TokenStore.NewToken(name, granted, Secrets.digest(token), life), actor);
        return token;
    }

    /** @param withTokens whether to revoke the tokens that were made with it too; see {@link #requireChoice} */
    public GrantedAccess revoke(long token, Optional<Boolean> withTokens, Actor actor) {
        GrantedAccess granted = tokens.revoke(token, withTokens, actor)
                .orElseThrow(() -> ProblemException.conflict("error.no-token", token));
        return requireChoice(withTokens, granted, "error.choose-after-revocation");
    }
}
