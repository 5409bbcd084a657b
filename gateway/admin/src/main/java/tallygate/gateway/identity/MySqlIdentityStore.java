package tallygate.gateway.identity;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;

/** Stores users and their sessions. Each change commits together with its audit entry. */
public final class MySqlIdentityStore implements IdentityStore {
    private final Transactor transactor;

    public MySqlIdentityStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public Optional<User> user(String name) {
        return transactor.first("find user", IdentityRows::user, IdentitySql.USER_BY_NAME, name);
    }

    @Override
    public Optional<User> user(long id) {
        return transactor.first("find user", IdentityRows::user, IdentitySql.USER_BY_ID, id);
    }

    @Override
    public List<User> users() {
        return transactor.list("list users", IdentityRows::user, IdentitySql.USERS);
    }

    @Override
    public boolean add(NewUser user, Actor actor) {
        return transactor.transaction("add user", session -> {
            Rights.beginChange(session, actor);
            return add(session, user, actor, "");
        });
    }

    @Override
    public boolean addFirst(NewUser user, Actor actor) {
        return transactor.transaction(
                "add first user", session -> !Rights.lock(session) && add(session, user, actor, "the first start"));
    }

    private static boolean add(JdbcSession session, NewUser user, Actor actor, String reason) throws SQLException {
        int added = session.update(
                IdentitySql.ADD_USER,
                User.requireFree(user.name()),
                user.role().word(),
                user.passwordHash(),
                user.mustChange());
        if (added == 1) {
            audit(
                    session,
                    actor,
                    "user-add",
                    user.name(),
                    "",
                    "role=" + user.role().word(),
                    reason);
        }
        return added == 1;
    }

    @Override
    public boolean changePassword(User checked, String hash, Actor actor) {
        return transactor.transaction("change password", session -> setPassword(session, checked, hash, false, actor));
    }

    @Override
    public GrantedAccess resetPassword(long user, String hash, boolean withTokens, Actor actor) {
        return transactor.transaction("reset password", session -> {
            Rights.beginChange(session, actor);
            User before = locked(session, user);
            if (!setPassword(session, before, hash, true, actor)) {
                throw new IllegalStateException("a password changed under its lock");
            }
            return Grants.ofPassword(session, before, withTokens, actor);
        });
    }

    private static boolean setPassword(JdbcSession session, User before, String hash, boolean mustChange, Actor actor)
            throws SQLException {
        boolean isSet = session.update(IdentitySql.PASSWORD, hash, mustChange, before.id(), before.passwordHash()) == 1;
        if (isSet) {
            audit(session, actor, "user-password", before, "must_change=" + mustChange, "");
        }
        return isSet;
    }

    @Override
    public AffectedTokens role(long user, Role role, Actor actor, String reason) {
        return transactor.transaction("set role", session -> {
            Rights.beginChange(session, actor);
            User before = locked(session, user);
            audit(session, actor, "user-role", before, "role=" + role.word(), reason);
            return Rights.setRole(session, before, role, actor);
        });
    }

    @Override
    public AffectedTokens disabled(long user, boolean isDisabled, Actor actor, String reason) {
        return transactor.transaction("disable user", session -> {
            Rights.beginChange(session, actor);
            User before = locked(session, user);
            audit(
                    session,
                    actor,
                    isDisabled ? "user-disable" : "user-enable",
                    before,
                    "disabled=" + isDisabled,
                    reason);
            return Rights.setDisabled(session, before, isDisabled, actor);
        });
    }

    @Override
    public void preferences(long user, User.Preferences wanted) {
        transactor.update(
                "set preferences",
                IdentitySql.PREFERENCES,
                wanted.language(),
                wanted.theme(),
                wanted.zone(),
                wanted.hasKeys(),
                user);
    }

    @Override
    public void failed(long user, Instant lockedUntil, Actor actor) {
        transactor.transaction("record failed login", session -> {
            User before = locked(session, user);
            session.update(IdentitySql.FAILED, lockedUntil, user);
            audit(session, actor, "sign-in-failed", before, "failures=" + (before.failures() + 1), "");
            return true;
        });
    }

    @Override
    public void signedIn(long user, Actor actor) {
        transactor.transaction("record login", session -> {
            User before = locked(session, user);
            session.update(IdentitySql.SIGNED_IN, user);
            session.update(IdentitySql.PURGE_SESSIONS);
            audit(session, actor, "sign-in", before, "", "");
            return true;
        });
    }

    private static User locked(JdbcSession session, long id) throws SQLException {
        return session.prepare(IdentitySql.USER_LOCKED, id)
                .first(IdentityRows::user)
                .orElseThrow(() -> new IllegalArgumentException("there is no user " + id));
    }

    @Override
    public void open(Session opened) {
        transactor.update(
                "open session",
                IdentitySql.OPEN_SESSION,
                opened.key(),
                opened.userId(),
                opened.createdAt(),
                opened.seenAt(),
                opened.confirmedAt(),
                opened.endsAt(),
                TextColumns.truncate(opened.device().origin(), 128),
                TextColumns.truncate(opened.device().agent(), 255));
    }

    @Override
    public Optional<Session> session(String key) {
        return transactor.first("find session", IdentityRows::session, IdentitySql.SESSION_BY_KEY, key);
    }

    @Override
    public void seen(String key, Instant at) {
        transactor.update("session seen", IdentitySql.SEEN, at, key);
    }

    @Override
    public boolean renew(String key, String freshKey, Instant confirmedAt, Actor actor, String by) {
        return transactor.transaction("renew session", session -> {
            boolean isOpen = session.update(IdentitySql.RENEW, freshKey, confirmedAt, key) == 1;
            if (isOpen) {
                audit(session, actor, by, actor.name(), "", "", "");
            }
            return isOpen;
        });
    }

    @Override
    public boolean end(String key, Actor actor, String reason) {
        return transactor.transaction("end session", session -> {
            boolean isEnded = session.update(IdentitySql.END_SESSION, key) == 1;
            if (isEnded) {
                var entry = new AuditSql.Entry("session-end", "session", key.substring(0, 12), "", "", reason);
                AuditSql.write(session, actor, entry);
            }
            return isEnded;
        });
    }

    @Override
    public List<Session> sessions(Optional<Long> user) {
        String sql = user.isPresent() ? IdentitySql.SESSIONS_OF : IdentitySql.SESSIONS;
        return transactor.list(
                "list sessions", IdentityRows::session, sql, user.stream().toArray());
    }

    private static void audit(JdbcSession session, Actor actor, String action, User before, String after, String reason)
            throws SQLException {
        String was = "role=" + before.role().word() + " disabled=" + before.isDisabled();
        audit(session, actor, action, before.name(), was, after, reason);
    }

    private static void audit(
            JdbcSession session, Actor actor, String action, String user, String before, String after, String reason)
            throws SQLException {
        AuditSql.write(session, actor, new AuditSql.Entry(action, "user", user, before, after, reason));
    }
}
