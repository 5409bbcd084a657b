package tallygate.gateway.cli.check;

import java.util.List;
import tallygate.gateway.cli.check.Checkpoint.BilingualText;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.identity.TokenOwnership;
import tallygate.gateway.identity.User;

/** The checklist's point about API tokens. */
final class AccessChecks {
    private AccessChecks() {}

    /** Advice only, since a script may rely on such a token. */
    static Checkpoint tokens(List<User> users, TokenOwnership ownership) {
        BilingualText point = BilingualText.of("checklist.tokens.title");
        List<BilingualText> found = users.stream()
                .<BilingualText>mapMulti((user, next) -> {
                    String names = AccessToken.names(
                            ownership.exceeding(user.name(), user.permissions()).all());
                    if (!names.isEmpty()) {
                        next.accept(BilingualText.of("checklist.tokens.of-user", user.name(), names));
                    }
                })
                .toList();
        return found.isEmpty()
                ? Checkpoint.evaluated(
                        "tokens", point, true, BilingualText.of("checklist.tokens.none"), BilingualText.NONE)
                : Checkpoint.advised(
                        "tokens", point, BilingualText.join(found), BilingualText.of("checklist.tokens.advice"));
    }
}
