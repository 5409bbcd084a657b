package tallygate.gateway.cli.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import tallygate.config.text.Messages;
import tallygate.gateway.database.Database;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.TokenOwnership;
import tallygate.gateway.identity.User;
import tallygate.gateway.privacy.DisplayText;

/** The users who can sign in to a restored database, and the tokens that it accepts. */
record RestoredAccess(List<User> users, List<AccessToken> tokens) {

    static RestoredAccess read(Database database) {
        TokenOwnership ownership = database.tokens().ownership();
        return new RestoredAccess(
                database.identity().users().stream()
                        .filter(user -> !user.isDisabled())
                        .toList(),
                ownership.valid(ownership.tokens()));
    }

    void print(PrintWriter out, Messages messages) {
        out.println(messages.get("restore.access", users.size(), tokens.size()));
        for (User user : users) {
            out.println(
                    messages.get("restore.access-user", user.name(), user.role().word()));
        }
        for (AccessToken token : tokens) {
            out.println(DisplayText.text(messages.get(
                    "restore.access-token",
                    token.name(),
                    Long.toString(token.id()),
                    String.join(",", permissions(token)),
                    token.owner())));
        }
    }

    ObjectNode addTo(ObjectNode report) {
        ArrayNode people = report.putArray("users");
        users.forEach(user -> people.addObject()
                .put("name", user.name())
                .put("role", user.role().word()));
        ArrayNode programs = report.putArray("tokens");
        for (AccessToken token : tokens) {
            ObjectNode one = programs.addObject()
                    .put("id", token.id())
                    .put("name", token.name())
                    .put("owner", token.owner());
            permissions(token).forEach(one.putArray("permissions")::add);
            token.expiresAt().map(Instant::toString).ifPresent(at -> one.put("expiresAt", at));
        }
        return report;
    }

    private static List<String> permissions(AccessToken token) {
        return token.permissions().stream().map(Permission::word).sorted().toList();
    }
}
