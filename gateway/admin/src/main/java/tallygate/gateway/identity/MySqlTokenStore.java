package tallygate.gateway.identity;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;

/** Stores API tokens. */
public final class MySqlTokenStore implements TokenStore {
    private final Transactor transactor;

    public MySqlTokenStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public long add(NewToken token, Actor actor) {
        return transactor.transaction("add token", session -> {
            Rights.beginChange(session, actor);
            long life = token.life().map(time -> time.toNanos() / 1000).orElse(0L);
            String permissions =
                    token.permissions().stream().map(Permission::word).sorted().collect(Collectors.joining(","));
            boolean isShop = token.permissions().contains(Permission.SHOP);
            String digest = isShop ? ShopTokens.digest(token.digest()) : token.digest();
            String stored = isShop ? ShopTokens.PERMISSIONS : permissions;
            session.update(
                    IdentitySql.ADD_TOKEN, token.name(), digest, stored, actor.name(), actor.token(), life, life);
            long id = session.prepare(IdentitySql.TOKEN_ID, digest).number();
            String after = "permissions=" + permissions;
            var entry = new AuditSql.Entry("token-add", "token", Long.toString(id), "", after, token.name());
            AuditSql.write(session, actor, entry);
            return id;
        });
    }

    @Override
    public Optional<AccessToken> token(String digest) {
        return transactor.first(
                "find token", IdentityRows::token, IdentitySql.TOKEN_BY_DIGEST, digest, ShopTokens.digest(digest));
    }

    @Override
    public List<AccessToken> tokens() {
        return transactor.list("list tokens", IdentityRows::token, IdentitySql.TOKENS);
    }

    @Override
    public TokenOwnership ownership() {
        return transactor.read("trace tokens", Rights::ownership);
    }

    @Override
    public List<AccessToken> noticed() {
        return transactor.list("list tokens of demoted users", IdentityRows::token, IdentitySql.NOTICED);
    }

    @Override
    public Optional<GrantedAccess> revoke(long token, Optional<Boolean> withTokens, Actor actor) {
        return transactor.transaction("revoke token", session -> {
            Rights.beginChange(session, actor);
            Optional<AccessToken> found =
                    session.prepare(IdentitySql.TOKEN_BY_ID, token).first(IdentityRows::token);
            boolean isRevoked = revoke(session, token, actor, "");
            return found.isPresent() && (isRevoked || withTokens.isPresent())
                    ? Optional.of(Grants.ofToken(session, found.get(), withTokens.orElse(false), actor))
                    : Optional.<GrantedAccess>empty();
        });
    }

    static boolean revoke(JdbcSession session, long token, Actor actor, String reason) throws SQLException {
        boolean isRevoked = session.update(IdentitySql.REVOKE, token) == 1;
        if (isRevoked) {
            var entry = new AuditSql.Entry("token-revoke", "token", Long.toString(token), "good", "revoked", reason);
            AuditSql.write(session, actor, entry);
        }
        return isRevoked;
    }

    @Override
    public void used(long token) {
        transactor.update("token used", IdentitySql.USED, token);
    }
}
