package tallygate.gateway.admin.console;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.account.AccountService;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Field;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.TokenWording;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.identity.AffectedTokens;
import tallygate.gateway.identity.GrantedAccess;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.TokenOwnership;
import tallygate.gateway.identity.User;

/**
 * The console's pages for managing users, their sessions and API tokens. Users and tokens can make tokens, so a
 * password reset or a revocation asks whether to revoke those too, and a change of role says which it would revoke.
 */
public final class UserPages {
    private static final String WITH_TOKENS = "withTokens";

    private final Views views;
    private final AccountService accounts;

    public UserPages(Views views, AccountService accounts) {
        this.views = views;
        this.accounts = accounts;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/users", Permission.USERS, call -> views.table(call, users(call, ""))),
                AdminRoute.post("/users", Permission.USERS, this::addUser)
                        .shownOnce()
                        .requiringConfirmation(),
                AdminRoute.post("/users/{name}/reset", Permission.USERS, this::reset)
                        .shownOnce()
                        .requiringConfirmation(),
                AdminRoute.post("/users/{name}/disable", Permission.USERS, call -> disable(call, true))
                        .requiringConfirmation(),
                AdminRoute.post("/users/{name}/enable", Permission.USERS, call -> disable(call, false))
                        .requiringConfirmation(),
                AdminRoute.get("/users/{name}", Permission.USERS, this::user),
                AdminRoute.post("/users/{name}/role", Permission.USERS, this::role)
                        .requiringConfirmation(),
                AdminRoute.post("/users/{name}/sessions/{key}/end", Permission.USERS, this::endSession),
                AdminRoute.get("/tokens", Permission.USERS, call -> views.table(call, tokens(call, ""))),
                AdminRoute.post("/tokens", Permission.USERS, this::addToken)
                        .shownOnce()
                        .requiringConfirmation(),
                AdminRoute.post("/tokens/{id}/revoke", Permission.USERS, this::revoke)
                        .shownOnce());
    }

    private Listing users(AdminRequest call, String note) {
        PageContext context = views.context(call);
        TokenOwnership ownership = accounts.ownership();
        List<Row> rows = new ArrayList<>();
        for (User user : accounts.users()) {
            rows.add(new Row(
                    user.name(),
                    "/users/" + LocalUrls.encode(user.name()),
                    Cell.of(user.name()),
                    Cell.of(context.roleName(user.role().word())),
                    user.isDisabled()
                            ? Cell.withIcon("idle", context.text("user.disabled"))
                            : Cell.withIcon("good", context.text("user.active-label")),
                    Cell.of(Integer.toString(user.failures())),
                    actions(
                            context,
                            user,
                            ownership.valid(ownership.madeBy(user.name()).certainly()))));
        }
        return new Listing(context, context.text("common.users"), context.text("user.lead"), rows)
                .columns(
                        "common.user-name",
                        "common.role",
                        "common.status",
                        "user.consecutive-failed-sign-ins",
                        "common.actions")
                .note(note, note.isEmpty() ? "" : "good")
                .form(
                        context.text("user.add-user"),
                        "/users",
                        context.text("user.add"),
                        Field.text(context.text("common.user-name"), "name"),
                        Field.choice(context.text("common.role"), "role", roles(context)));
    }

    /** Disabling leads to the user's page, which says what it does. */
    private static Cell actions(PageContext context, User user, List<AccessToken> made) {
        String path = "/users/" + LocalUrls.encode(user.name());
        if (user.name().equals(context.reader().name())) {
            return user.isExternal()
                    ? Cell.of("")
                    : Cell.link(context.text("login.change-password"), "/password?to=/users");
        }
        List<Listing.Button> buttons = new ArrayList<>();
        if (user.isDisabled()) {
            buttons.add(new Listing.Button(context.text("user.enable"), path + "/enable"));
        }
        if (!user.isExternal()) {
            buttons.add(new Listing.Button(
                    context.text("user.one-time-password"),
                    path + "/reset",
                    withTokens(context, made),
                    context.text("user.reset-effect", user.name())));
        }
        return user.isDisabled()
                ? new Cell("", "", "", buttons, "")
                : new Cell(context.text("user.disable-with-tokens"), "", "", buttons, path);
    }

    private static Optional<Listing.Question> withTokens(PageContext context, List<AccessToken> made) {
        return made.isEmpty()
                ? Optional.empty()
                : Optional.of(new Listing.Question(
                        WITH_TOKENS,
                        context.text("user.with-tokens", made.size()),
                        List.of(
                                new Listing.Choice("true", context.text("user.revoke-after-leak")),
                                new Listing.Choice("false", context.text("user.keep")))));
    }

    private static Optional<Boolean> choice(AdminRequest call) {
        return call.form(WITH_TOKENS).or(() -> call.query(WITH_TOKENS)).map(Boolean::valueOf);
    }

    /**
     * Shows the page with the tokens and users that were granted with the old password or token. A notice would cut
     * that list off at a length that fits a URL.
     */
    private AdminResponse naming(GrantedAccess granted, AdminRequest call, Listing list) {
        PageContext context = views.context(call);
        TokenWording.of(granted).forEach(sentence -> list.remark(context.text(sentence)));
        return views.table(call, list);
    }

    private AdminResponse addUser(AdminRequest call) {
        Role role = Role.of(call.requiredField("role"))
                .orElseThrow(() -> ProblemException.badRequest("role", "error.invalid-role"));
        String password = accounts.add(call.requiredField("name"), role, call.actor());
        return views.table(call, users(call, oneTimePasswordNote(call, call.requiredField("name"), password)));
    }

    private AdminResponse reset(AdminRequest call) {
        AccountService.Reset reset = accounts.reset(call.path("name"), choice(call), call.actor());
        return naming(
                reset.granted(), call, users(call, oneTimePasswordNote(call, call.path("name"), reset.password())));
    }

    private String oneTimePasswordNote(AdminRequest call, String name, String password) {
        return views.context(call).text("user.one-time-password-shown", name, password);
    }

    private AdminResponse disable(AdminRequest call, boolean isDisabled) {
        AffectedTokens tokens = accounts.disable(call.path("name"), isDisabled, call.actor(), "console");
        Sentence done = Sentence.of(isDisabled ? "notice.user-disabled" : "notice.user-enabled", call.path("name"));
        return new Notice(true, TokenWording.after(done, tokens)).showOn(call, "/users");
    }

    private AdminResponse user(AdminRequest call) {
        PageContext context = views.context(call);
        User user = accounts.find(call.path("name"));
        String path = "/users/" + LocalUrls.encode(user.name());
        List<Row> rows = accounts.sessions(user.name()).stream()
                .map(session -> new Row(
                        session.key(),
                        "",
                        Cell.of(session.device().origin(), session.device().agent()),
                        Cell.of(context.time(session.createdAt())),
                        Cell.of(context.ago(session.seenAt())),
                        Cell.of(context.ago(session.endsAt())),
                        Cell.withButtons(new Listing.Button(
                                context.text("user.end-session"), path + "/sessions/" + session.key() + "/end"))))
                .toList();
        Listing list = new Listing(
                        context,
                        user.name(),
                        context.text(
                                "user.role-active-sessions-listed",
                                context.roleName(user.role().word()),
                                user.isDisabled() ? context.text("user.disabled-label") : ""),
                        rows)
                .columns("common.source", "common.signed-in", "user.last-seen", "common.expires", "common.actions")
                .whenEmpty("user.no-active-sessions", "user.session-shows-here-until")
                .parent(context.text("common.users"), "/users");
        TokenOwnership ownership = accounts.ownership();
        if (user.name().equals(context.reader().name())) {
            return views.table(call, list.note(context.text("user.own-account"), ""));
        }
        if (user.isExternal()) {
            list.note(context.text("error.sso-role", user.name()), "");
        } else {
            list.forms.add(roleForm(context, user, path, ownership));
        }
        if (!user.isDisabled()) {
            Sentence effect =
                    TokenWording.before(Sentence.of("user.disable-effect"), ownership.exceeding(user.name(), Set.of()));
            list.choice(context.text("user.disable"), context.text(effect), path + "/disable");
        }
        return views.table(call, list);
    }

    /** Says for each lower role which tokens it affects. */
    private static Listing.Form roleForm(PageContext context, User user, String path, TokenOwnership ownership) {
        Map<AffectedTokens, List<String>> roles = new LinkedHashMap<>();
        for (Role role : Role.values()) {
            AffectedTokens tokens = ownership.exceeding(user.name(), role.permissions());
            if (user.role().isDemotedTo(role) && !tokens.isEmpty()) {
                roles.computeIfAbsent(tokens, _ -> new ArrayList<>()).add(context.roleName(role.word()));
            }
        }
        String effects = roles.entrySet().stream()
                .map(same -> TokenWording.before(
                        Sentence.of("user.as-role", String.join(" / ", same.getValue())), same.getKey()))
                .map(context::text)
                .collect(Collectors.joining("\n"));
        return new Listing.Form(
                context.text("user.change-role"),
                effects,
                path + "/role",
                context.text("user.change"),
                List.of(
                        new Field(
                                context.text("common.role"),
                                "role",
                                user.role().word(),
                                true,
                                roles(context),
                                List.of()),
                        Field.text(context.text("common.reason-audit-log"), "reason")));
    }

    private static List<Listing.Choice> roles(PageContext context) {
        return Arrays.stream(Role.values())
                .map(role -> new Listing.Choice(role.word(), context.roleName(role.word())))
                .toList();
    }

    private AdminResponse role(AdminRequest call) {
        Role role = Role.of(call.requiredField("role"))
                .orElseThrow(() -> ProblemException.badRequest("role", "error.invalid-role"));
        AffectedTokens tokens = accounts.role(call.path("name"), role, call.actor(), call.formReason());
        return new Notice(true, TokenWording.after(Sentence.of("notice.saved"), tokens))
                .showOn(call, "/users/" + LocalUrls.encode(call.path("name")));
    }

    private AdminResponse endSession(AdminRequest call) {
        accounts.endSession(call.path("name"), call.path("key"), call.actor());
        return Notice.done("notice.session-ended").showOn(call, "/users/" + LocalUrls.encode(call.path("name")));
    }

    private Listing tokens(AdminRequest call, String note) {
        PageContext context = views.context(call);
        TokenOwnership ownership = accounts.ownership();
        List<Row> rows = new ArrayList<>();
        for (AccessToken token : accounts.tokens()) {

            String permissions = String.join(
                    " ",
                    token.permissions().stream().map(Permission::word).sorted().toList());
            rows.add(new Row(
                    Long.toString(token.id()),
                    "",
                    Cell.of(
                            token.name(),
                            context.text(
                                    "user.token-made", token.id(), token.owner(), context.time(token.createdAt()))),
                    Cell.of(permissions),
                    status(context, token),
                    Cell.of(token.expiresAt().map(context::time).orElse(context.text("user.no-expiry"))),
                    Cell.of(token.lastUsedAt().map(context::ago).orElse(context.text("user.never"))),
                    revocation(
                            context,
                            token,
                            ownership.valid(ownership.madeWith(token).certainly()))));
        }
        List<Listing.Choice> permissions = Arrays.stream(Permission.values())
                .map(permission -> new Listing.Choice(permission.word(), permission(context, permission)))
                .toList();
        return new Listing(context, context.text("common.tokens"), context.text("user.tokens-lead"), rows)
                .columns(
                        "user.token",
                        "user.permissions",
                        "common.status",
                        "common.expires",
                        "user.last-used",
                        "common.actions")
                .whenEmpty("user.no-token-yet", "user.create-one-below")
                .note(note, note.isEmpty() ? "" : "good")
                .form(
                        context.text("user.create-token"),
                        "/tokens",
                        context.text("user.create"),
                        Field.text(context.text("user.name"), "name"),
                        Field.optional(context.text("user.lifetime-in-days-empty"), "days"),
                        Field.checks(context.text("user.permissions"), "permission", permissions));
    }

    private static Cell status(PageContext context, AccessToken token) {
        if (token.isValid(context.now())) {
            return Cell.withIcon("good", context.text("user.active"));
        }
        return Cell.withIcon("idle", context.text(token.revokedAt().isPresent() ? "user.revoked" : "user.expired"));
    }

    /**
     * The token's revoke button. An expired token still has one, since revoking ends its alert. A revoked token has one
     * for the valid tokens that were made with it, if there are any.
     */
    private static Cell revocation(PageContext context, AccessToken token, List<AccessToken> made) {
        String path = "/tokens/" + token.id() + "/revoke";
        if (token.revokedAt().isEmpty()) {
            return Cell.withButtons(new Listing.Button(
                    context.text("user.revoke"),
                    path,
                    withTokens(context, made),
                    context.text("user.revoke-effect", token.name())));
        }
        return made.isEmpty()
                ? Cell.of("")
                : Cell.withButtons(new Listing.Button(
                        context.text("user.revoke-its-tokens", made.size()),
                        path + "?" + WITH_TOKENS + "=true",
                        Optional.empty(),
                        context.text("user.revoke-effect", names(made))));
    }

    private static String names(List<AccessToken> tokens) {
        return tokens.stream().map(AccessToken::name).collect(Collectors.joining(", "));
    }

    /** The permission's API name and description. */
    private static String permission(PageContext context, Permission permission) {
        return context.label("permission", permission.word());
    }

    private AdminResponse addToken(AdminRequest call) {
        String token = accounts.addToken(
                call.requiredField("name"),
                call.forms("permission"),
                call.form("days").orElse(""),
                call.actor());
        return views.table(call, tokens(call, views.context(call).text("user.shown-only-now", token)));
    }

    private AdminResponse revoke(AdminRequest call) {
        GrantedAccess granted = accounts.revoke(call.id("id"), choice(call), call.actor());
        return granted.isEmpty()
                ? Notice.done("notice.token-revoked").showOn(call, "/tokens")
                : naming(granted, call, tokens(call, views.context(call).text("notice.token-revoked")));
    }
}
