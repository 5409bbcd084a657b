package tallygate.gateway.cli.check;

import java.util.List;
import tallygate.config.key.BilingualText;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.identity.TokenOwnership;
import tallygate.gateway.identity.User;

/** The checklist's point about API tokens. */
final class AccessChecks {
    private AccessChecks() {}

    /** Advice only, since a script may rely on such a token. */
    static Checkpoint tokens(List<User> users, TokenOwnership ownership) {
        BilingualText point = Checkpoint.text("checklist.tokens.title");
        List<BilingualText> found = users.stream()
                .<BilingualText>mapMulti((user, next) -> {
                    String names = AccessToken.names(
                            ownership.exceeding(user.name(), user.permissions()).all());
                    if (!names.isEmpty()) {
                        next.accept(Checkpoint.text("checklist.tokens.of-user", user.name(), names));
                    }
                })
                .toList();
        return found.isEmpty()
                ? Checkpoint.evaluated(
                        "tokens", point, true, Checkpoint.text("checklist.tokens.none"), BilingualText.NONE)
                : Checkpoint.advised(
                        "tokens", point, BilingualText.join(found), Checkpoint.text("checklist.tokens.advice"));
    }
}
