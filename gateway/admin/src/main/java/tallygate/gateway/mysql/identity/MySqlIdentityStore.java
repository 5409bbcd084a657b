package tallygate.gateway.mysql.identity;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.Session;
import tallygate.gateway.identity.User;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;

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
        return transactor.transaction("add user", session -> add(session, user, actor, ""));
    }

    @Override
    public boolean addFirst(NewUser user, Actor actor) {
        return transactor.transaction(
                "add first user",
                session -> !session.prepare(IdentitySql.ANY_USER).exists()
                        && add(session, user, actor, "the first start"));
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
    public void password(long user, String hash, boolean mustChange, Actor actor) {
        change("set password", user, actor, "user-password", "", (session, before) -> {
            session.update(IdentitySql.PASSWORD, hash, mustChange, user);
            return "must_change=" + mustChange;
        });
    }

    @Override
    public void role(long user, Role role, Actor actor, String reason) {
        change("set role", user, actor, "user-role", reason, (session, before) -> {
            session.update(IdentitySql.ROLE, role.word(), user);
            return "role=" + role.word();
        });
    }

    @Override
    public void disabled(long user, boolean isDisabled, Actor actor, String reason) {
        change("disable user", user, actor, isDisabled ? "user-disable" : "user-enable", reason, (session, before) -> {
            session.update(IdentitySql.DISABLED, isDisabled, user);
            if (isDisabled) {
                session.update(IdentitySql.END_SESSIONS_OF, user);
            }
            return "disabled=" + isDisabled;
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
        change("record failed login", user, actor, "sign-in-failed", "", (session, before) -> {
            session.update(IdentitySql.FAILED, lockedUntil, user);
            return "failures=" + (before.failures() + 1);
        });
    }

    @Override
    public void signedIn(long user, Actor actor) {
        change("record login", user, actor, "sign-in", "", (session, before) -> {
            session.update(IdentitySql.SIGNED_IN, user);
            session.update(IdentitySql.PURGE_SESSIONS);
            return "";
        });
    }

    /** Changes a locked user and returns the new state for the audit log. */
    @FunctionalInterface
    private interface UserChange {
        String on(JdbcSession session, User before) throws SQLException;
    }

    private void change(String what, long id, Actor actor, String action, String reason, UserChange change) {
        transactor.transaction(what, session -> {
            User before = session.prepare(IdentitySql.USER_LOCKED, id)
                    .first(IdentityRows::user)
                    .orElseThrow(() -> new IllegalArgumentException("there is no user " + id));
            String after = change.on(session, before);
            String was = "role=" + before.role().word() + " disabled=" + before.isDisabled();
            audit(session, actor, action, before.name(), was, after, reason);
            return true;
        });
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

    private static void audit(
            JdbcSession session, Actor actor, String action, String user, String before, String after, String reason)
            throws SQLException {
        AuditSql.write(session, actor, new AuditSql.Entry(action, "user", user, before, after, reason));
    }
}
