package tallygate.gateway.admin.console.view;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.identity.AffectedTokens;
import tallygate.gateway.identity.GrantedAccess;

/** Names the tokens that a disabling, demotion, reset or revocation affects. */
public final class TokenWording {
    private TokenWording() {}

    public static Sentence before(Sentence start, AffectedTokens tokens) {
        return withKept(add(start, "user.tokens-to-revoke", tokens.revoked()), tokens);
    }

    public static Sentence after(Sentence start, AffectedTokens tokens) {
        return withKept(add(start, "user.tokens-revoked", tokens.revoked()), tokens);
    }

    /** One sentence for each kind that there is. */
    public static List<Sentence> of(GrantedAccess granted) {
        return Stream.of(
                        Map.entry("user.tokens-revoked", AccessToken.names(granted.revoked())),
                        Map.entry("user.tokens-valid", AccessToken.names(granted.valid())),
                        Map.entry("user.tokens-ambiguous", AccessToken.names(granted.ambiguous())),
                        Map.entry("user.users-added", String.join(", ", granted.addedUsers())),
                        Map.entry("user.users-changed", String.join(", ", granted.changedUsers())))
                .filter(kind -> !kind.getValue().isEmpty())
                .map(kind -> Sentence.of(kind.getKey(), kind.getValue()))
                .toList();
    }

    private static Sentence withKept(Sentence start, AffectedTokens tokens) {
        return add(add(start, "user.tokens-shop", tokens.shop()), "user.tokens-ambiguous", tokens.ambiguous());
    }

    static Sentence add(Sentence start, String key, List<AccessToken> tokens) {
        return tokens.isEmpty() ? start : start.then(Sentence.of(key, AccessToken.names(tokens)));
    }
}
