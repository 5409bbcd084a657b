package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.admin.account.AccountService;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.identity.AffectedTokens;
import tallygate.gateway.identity.GrantedAccess;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.Session;
import tallygate.gateway.identity.User;

/**
 * The API for console users, their sessions and API tokens. A token can make further tokens and users, so a password
 * reset or a revocation responds with what was granted with the old secret.
 */
public final class AccountsApi {
    private static final Parameter<Boolean> WITH_TOKENS = Parameter.flag(
            "withTokens",
            "true also revokes the tokens that were made with it, including shop tokens, and false keeps them. If"
                    + " there are any besides shop tokens, leaving it out ends the password or token, and responds with"
                    + " 409");

    private final AccountService accounts;

    public AccountsApi(AccountService accounts) {
        this.accounts = accounts;
    }

    public record UserView(String name, String role, boolean isDisabled, boolean mustChange) {
        static UserView of(User user) {
            return new UserView(user.name(), user.role().word(), user.isDisabled(), user.mustChange());
        }
    }

    public record NewUser(String name, String role) {}

    /**
     * A new password or token, which is shown once and never stored. The lists are filled only by a password reset, and
     * mean the same as in {@link Granted}.
     */
    public record Once(
            String name,
            String secret,
            List<NamedToken> revokedTokens,
            List<NamedToken> validTokens,
            List<NamedToken> ambiguousTokens,
            List<String> addedUsers,
            List<String> changedUsers) {
        Once(String name, String secret) {
            this(name, secret, List.of(), List.of(), List.of(), List.of(), List.of());
        }
    }

    public record NewRole(String role, String reason) {}

    public record SessionView(String key, Instant since, Instant seenAt, Instant endsAt, String origin, String agent) {
        static SessionView of(Session session) {
            return new SessionView(
                    session.key(),
                    session.createdAt(),
                    session.seenAt(),
                    session.endsAt(),
                    session.device().origin(),
                    session.device().agent());
        }
    }

    public record TokenView(
            long id,
            String name,
            List<String> permissions,
            String owner,
            Optional<Instant> expiresAt,
            boolean isRevoked,
            boolean isExpired) {
        static TokenView of(AccessToken token, Instant now) {
            List<String> words =
                    token.permissions().stream().map(Permission::word).sorted().toList();
            return new TokenView(
                    token.id(),
                    token.name(),
                    words,
                    token.owner(),
                    token.expiresAt(),
                    token.revokedAt().isPresent(),
                    token.isExpired(now));
        }
    }

    public record NamedToken(long id, String name) {}

    /**
     * What demoting or disabling a user did to the tokens that the user had made.
     *
     * @param shopTokens stay valid, because the shop would stop without them
     * @param ambiguousTokens stay valid, because someone else may have made them
     */
    public record TokenChanges(
            List<NamedToken> revokedTokens, List<NamedToken> shopTokens, List<NamedToken> ambiguousTokens) {}

    /**
     * The tokens made, and the users added or changed, with a password or token that has now ended.
     *
     * @param validTokens stay valid, because the caller did not ask to revoke them
     * @param ambiguousTokens stay valid, because someone else may have made them
     */
    public record Granted(
            List<NamedToken> revokedTokens,
            List<NamedToken> validTokens,
            List<NamedToken> ambiguousTokens,
            List<String> addedUsers,
            List<String> changedUsers) {
        static Granted of(GrantedAccess access) {
            return new Granted(
                    named(access.revoked()),
                    named(access.valid()),
                    named(access.ambiguous()),
                    access.addedUsers(),
                    access.changedUsers());
        }
    }

    /** Without {@code days}, the token does not expire. */
    public record NewToken(
            String name,
            List<String> permissions,
            @Input(Input.Rule.NOT_EMPTY) Optional<String> days) {}

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/users", Permission.USERS, "users.list", _ -> users())
                        .lists(UserView.class),
                AdminRoute.post("/api/v1/users", Permission.USERS, "users.add", this::add)
                        .body(NewUser.class)
                        .responseType(Once.class)
                        .shownOnce()
                        .requiringConfirmation(),
                AdminRoute.post("/api/v1/users/{name}/reset", Permission.USERS, "users.reset", this::reset)
                        .query(WITH_TOKENS)
                        .responseType(Once.class)
                        .shownOnce()
                        .requiringConfirmation(),
                AdminRoute.post("/api/v1/users/{name}/role", Permission.USERS, "users.role", this::role)
                        .body(NewRole.class)
                        .orResponds(200, TokenChanges.class)
                        .requiringConfirmation(),
                AdminRoute.post(
                                "/api/v1/users/{name}/disable",
                                Permission.USERS,
                                "users.disable",
                                call -> setDisabled(call, true))
                        .orResponds(200, TokenChanges.class)
                        .requiringConfirmation(),
                AdminRoute.post(
                                "/api/v1/users/{name}/enable",
                                Permission.USERS,
                                "users.enable",
                                call -> setDisabled(call, false))
                        .requiringConfirmation(),
                AdminRoute.get(
                                "/api/v1/users/{name}",
                                Permission.USERS,
                                "users.get",
                                call -> AdminResponse.ok(UserView.of(accounts.find(call.path("name")))))
                        .responseType(UserView.class),
                AdminRoute.get("/api/v1/users/{name}/sessions", Permission.USERS, "sessions.list", this::sessions)
                        .lists(SessionView.class),
                AdminRoute.post(
                        "/api/v1/users/{name}/sessions/{key}/end", Permission.USERS, "sessions.end", this::endSession),
                AdminRoute.get("/api/v1/tokens", Permission.USERS, "tokens.list", _ -> tokens())
                        .lists(TokenView.class),
                AdminRoute.post("/api/v1/tokens", Permission.USERS, "tokens.create", this::addToken)
                        .body(NewToken.class)
                        .responseType(Once.class)
                        .shownOnce()
                        .requiringConfirmation(),
                AdminRoute.post("/api/v1/tokens/{id}/revoke", Permission.USERS, "tokens.revoke", this::revoke)
                        .query(WITH_TOKENS)
                        .orResponds(200, Granted.class));
    }

    private AdminResponse users() {
        return AdminResponse.list(accounts.users().stream().map(UserView::of).toList());
    }

    private AdminResponse add(AdminRequest call) {
        NewUser request = call.body(NewUser.class);
        String secret = accounts.add(text("name", request.name()), roleOf(request.role()), call.actor());
        return AdminResponse.json(201, new Once(request.name(), secret));
    }

    private static Role roleOf(String word) {
        return Role.of(text("role", word)).orElseThrow(() -> ProblemException.badRequest("role", "error.invalid-role"));
    }

    private static String text(String name, String value) {
        return Optional.ofNullable(value)
                .filter(given -> !given.isBlank())
                .orElseThrow(() -> ProblemException.badRequest(name, "error.required"));
    }

    private AdminResponse reset(AdminRequest call) {
        AccountService.Reset reset = accounts.reset(call.path("name"), call.get(WITH_TOKENS), call.actor());
        Granted granted = Granted.of(reset.granted());
        return AdminResponse.ok(new Once(
                call.path("name"),
                reset.password(),
                granted.revokedTokens(),
                granted.validTokens(),
                granted.ambiguousTokens(),
                granted.addedUsers(),
                granted.changedUsers()));
    }

    private AdminResponse role(AdminRequest call) {
        NewRole request = call.body(NewRole.class);
        return respond(accounts.role(
                call.path("name"), roleOf(request.role()), call.actor(), text("reason", request.reason())));
    }

    private AdminResponse setDisabled(AdminRequest call, boolean isDisabled) {
        return respond(accounts.disable(call.path("name"), isDisabled, call.actor(), "API"));
    }

    private static AdminResponse respond(AffectedTokens tokens) {
        return tokens.isEmpty()
                ? AdminResponse.none()
                : AdminResponse.ok(
                        new TokenChanges(named(tokens.revoked()), named(tokens.shop()), named(tokens.ambiguous())));
    }

    private static List<NamedToken> named(List<AccessToken> tokens) {
        return tokens.stream()
                .map(token -> new NamedToken(token.id(), token.name()))
                .toList();
    }

    private AdminResponse sessions(AdminRequest call) {
        return AdminResponse.list(accounts.sessions(call.path("name")).stream()
                .map(SessionView::of)
                .toList());
    }

    private AdminResponse endSession(AdminRequest call) {
        accounts.endSession(call.path("name"), call.path("key"), call.actor());
        return AdminResponse.none();
    }

    private AdminResponse tokens() {
        Instant now = accounts.ownership().now();
        return AdminResponse.list(accounts.tokens().stream()
                .map(token -> TokenView.of(token, now))
                .toList());
    }

    private AdminResponse addToken(AdminRequest call) {
        NewToken request = call.body(NewToken.class);
        List<String> permissions = Optional.ofNullable(request.permissions()).orElse(List.of());
        String secret = accounts.addToken(
                text("name", request.name()), permissions, request.days().orElse(""), call.actor());
        return AdminResponse.json(201, new Once(request.name(), secret));
    }

    private AdminResponse revoke(AdminRequest call) {
        GrantedAccess granted = accounts.revoke(call.id("id"), call.get(WITH_TOKENS), call.actor());
        return granted.isEmpty() && !call.is(WITH_TOKENS)
                ? AdminResponse.none()
                : AdminResponse.ok(Granted.of(granted));
    }
}
