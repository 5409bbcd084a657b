package tallygate.gateway.identity;

import java.util.Set;

/** The authenticated user or token behind a request. */
public sealed interface Caller {
    /** An unauthenticated caller. */
    record Anonymous() implements Caller {}

    /** A user with a session. */
    record SessionUser(User user, Session session) implements Caller {}

    /** An API client with a token. The management token has every permission. */
    record ApiClient(String name, Set<Permission> permissions) implements Caller {
        public ApiClient {
            permissions = Set.copyOf(permissions);
        }
    }

    default boolean may(Permission permission) {
        return switch (this) {
            case Anonymous() -> false;
            case SessionUser sessionUser -> sessionUser.user().role().may(permission);
            case ApiClient client -> client.permissions().contains(permission);
        };
    }

    /** The name in the audit log; {@code nobody} if unauthenticated. */
    default String name() {
        return switch (this) {
            case Anonymous() -> "nobody";
            case SessionUser sessionUser -> sessionUser.user().name();
            case ApiClient client -> client.name();
        };
    }
}
