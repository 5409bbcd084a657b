package tallygate.gateway.mysql.identity;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.User;
import tallygate.gateway.identity.oidc.LoginAttemptStore;
import tallygate.gateway.identity.oidc.VerifiedIdentity;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;

/** Stores pending OIDC logins and the users they authenticate. */
public final class MySqlLoginAttemptStore implements LoginAttemptStore {
    private final Transactor transactor;

    public MySqlLoginAttemptStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public void begin(Attempt attempt) {
        transactor.transaction("begin sign-in", session -> {
            session.update(IdentitySql.PURGE_ATTEMPTS, attempt.begunAt());
            return session.update(
                    IdentitySql.BEGIN,
                    attempt.stateDigest(),
                    attempt.returnTo(),
                    attempt.sessionKey(),
                    attempt.begunAt(),
                    attempt.endsAt());
        });
    }

    @Override
    public Optional<Attempt> take(String stateDigest, Instant now) {
        return transactor.transaction("take sign-in", session -> {
            Optional<Attempt> found = session.prepare(IdentitySql.ATTEMPT, stateDigest)
                    .first(row -> new Attempt(
                            stateDigest,
                            row.getString("return_to"),
                            row.getString("session_key"),
                            row.instant("begun_at"),
                            row.instant("ends_at")));
            if (found.isPresent() && session.update(IdentitySql.TAKE, stateDigest) != 1) {
                throw new IllegalStateException("a sign-in vanished under its lock");
            }
            return found.filter(attempt -> now.isBefore(attempt.endsAt()));
        });
    }

    @Override
    public Optional<User> admit(VerifiedIdentity identity, Actor actor) {
        return transactor.transaction("admit OIDC user", session -> {
            Optional<User> known = find(session, identity);
            if (known.isEmpty()) {
                return add(session, identity, actor);
            }
            User user = known.get();
            if (user.role() == identity.role()) {
                return known;
            }
            session.update(IdentitySql.ROLE, identity.role().word(), user.id());
            audit(
                    session,
                    actor,
                    "user-role",
                    user.name(),
                    "role=" + user.role().word(),
                    identity);
            return find(session, identity);
        });
    }

    private static Optional<User> find(JdbcSession session, VerifiedIdentity identity) throws SQLException {
        byte[] subject = identity.subject().getBytes(StandardCharsets.UTF_8);
        return session.prepare(IdentitySql.USER_BY_SUBJECT, identity.issuer(), subject)
                .first(IdentityRows::user);
    }

    private static Optional<User> add(JdbcSession session, VerifiedIdentity identity, Actor actor) throws SQLException {
        int added = session.prepare(
                        IdentitySql.ADD_EXTERNAL,
                        identity.name(),
                        identity.role().word(),
                        identity.issuer())
                .addBytes(identity.subject())
                .update();
        if (added != 1) {
            return Optional.empty();
        }
        audit(session, actor, "user-add", identity.name(), "", identity);
        return find(session, identity);
    }

    private static void audit(
            JdbcSession session, Actor actor, String action, String name, String before, VerifiedIdentity identity)
            throws SQLException {
        String after = "role=" + identity.role().word();
        var entry = new AuditSql.Entry(action, "user", name, before, after, "groups at " + identity.issuer());
        AuditSql.write(session, actor, entry);
    }
}
