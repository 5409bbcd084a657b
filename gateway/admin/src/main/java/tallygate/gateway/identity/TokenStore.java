package tallygate.gateway.identity;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.audit.Actor;

/** Stores API tokens. Changes other than activity timestamps commit with an audit entry. */
public interface TokenStore {
    /**
     * A token to be added.
     *
     * @param digest hex SHA-256 of its value
     */
    record NewToken(String name, Set<Permission> permissions, String digest, Optional<Duration> life) {}

    long add(NewToken token, Actor actor);

    Optional<AccessToken> token(String digest);

    List<AccessToken> tokens();

    TokenOwnership ownership();

    /**
     * The tokens that a demotion by the identity provider has affected in the last week. One leaves the list when a
     * token of its name is made, or when it has stayed and is then revoked.
     */
    List<AccessToken> noticed();

    /**
     * @param withTokens whether to revoke the tokens that were made with it too; if given, it may be revoked already
     * @return empty if there is no such token, or if it is revoked already and its tokens are to stay
     */
    Optional<GrantedAccess> revoke(long token, Optional<Boolean> withTokens, Actor actor);

    void used(long token);
}
