package tallygate.gateway.identity;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Traces tokens to the users who made them, directly or with other tokens. A user's name is unique and never changes.
 * Tokens can share a name, so a row that has only the name of a token can have several owners.
 */
public final class TokenOwnership {
    private final List<AccessToken> tokens;
    private final Instant now;
    private final Map<Long, Set<String>> ownersById = new HashMap<>();
    private final Map<Long, List<Long>> makersById = new HashMap<>();

    /** @param all including revoked and expired ones, whose own tokens may still be valid */
    public TokenOwnership(List<AccessToken> all, Instant now) {
        this.now = now;
        this.tokens = new ArrayList<>();
        for (AccessToken token :
                all.stream().sorted(Comparator.comparingLong(AccessToken::id)).toList()) {
            // Only an earlier token can have made it.
            ownersById.put(token.id(), owners(token.owner(), token.makerToken()));
            makersById.put(
                    token.id(),
                    candidates(token.owner(), token.makerToken()).stream()
                            .map(AccessToken::id)
                            .toList());
            tokens.add(token);
        }
    }

    /**
     * The names of those who may be behind an actor: users, or the management token.
     *
     * @param token the actor's id, if it is a token and its id was stored
     */
    public Set<String> owners(String actor, OptionalLong token) {
        if (!actor.startsWith(AccessToken.CALLER)) {
            return Set.of(actor);
        }
        return candidates(actor, token).stream()
                .flatMap(one -> owners(one).stream())
                .collect(Collectors.toSet());
    }

    /** The tokens that an actor may be: the one with its id, or else all with its name. */
    public List<AccessToken> candidates(String actor, OptionalLong token) {
        return tokens.stream()
                .filter(one -> token.isPresent()
                        ? one.id() == token.getAsLong()
                        : actor.equals(AccessToken.CALLER + one.name()))
                .toList();
    }

    /** Oldest first. */
    public List<AccessToken> tokens() {
        return List.copyOf(tokens);
    }

    /** The database's time when the tokens were read. */
    public Instant now() {
        return now;
    }

    public List<AccessToken> valid(List<AccessToken> some) {
        return some.stream().filter(token -> token.isValid(now)).toList();
    }

    /**
     * The tokens that come from one user or token, through any number of tokens. Includes revoked and expired ones.
     *
     * @param possibly someone else may have made these, with another token of the same name
     */
    public record Made(List<AccessToken> certainly, List<AccessToken> possibly) {
        public List<AccessToken> all() {
            return Stream.concat(certainly.stream(), possibly.stream()).toList();
        }
    }

    public Made madeBy(String user) {
        var made = new Made(new ArrayList<>(), new ArrayList<>());
        for (AccessToken token : tokens) {
            if (owners(token).contains(user)) {
                (owners(token).size() == 1 ? made.certainly() : made.possibly()).add(token);
            }
        }
        return made;
    }

    public Made madeWith(AccessToken first) {
        var made = new Made(new ArrayList<>(), new ArrayList<>());
        Set<Long> certain = new HashSet<>(Set.of(first.id()));
        Set<Long> possible = new HashSet<>(certain);
        for (AccessToken token : tokens) {
            List<Long> makers = makersById.getOrDefault(token.id(), List.of());
            if (makers.stream().anyMatch(possible::contains)) {
                possible.add(token.id());
                if (certain.containsAll(makers)) {
                    certain.add(token.id());
                }
                (certain.contains(token.id()) ? made.certainly() : made.possibly()).add(token);
            }
        }
        return made;
    }

    private Set<String> owners(AccessToken token) {
        return ownersById.getOrDefault(token.id(), Set.of());
    }

    /**
     * The user's valid tokens that exceed these permissions, as after a demotion. Only those that the user has
     * certainly made are to be revoked. Tokens of the shop, and those with another possible maker, are listed and stay.
     */
    public AffectedTokens exceeding(String user, Set<Permission> rights) {
        List<AccessToken> revoked = new ArrayList<>();
        List<AccessToken> shop = new ArrayList<>();
        List<AccessToken> ambiguous = new ArrayList<>();
        for (AccessToken token : tokens) {
            if (!token.isValid(now) || !owners(token).contains(user)) {
                continue;
            }
            if (token.permissions().contains(Permission.SHOP)) {
                // No role has this permission, but whoever manages tokens may hand it out.
                if (!rights.contains(Permission.USERS)) {
                    shop.add(token);
                }
            } else if (!rights.containsAll(token.permissions())) {
                (owners(token).size() == 1 ? revoked : ambiguous).add(token);
            }
        }
        return new AffectedTokens(revoked, shop, ambiguous);
    }
}
