package tallygate.gateway.admin.console;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.admin.account.Cookies;
import tallygate.gateway.admin.account.PasswordLoginService;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Field;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.PendingForms;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Caller;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Session;
import tallygate.gateway.identity.User;
import tallygate.signature.Header;

/** Login, logout, passwords, and the user's own preferences and sessions. */
public final class LoginPages {
    private final Views views;
    private final PasswordLoginService signIn;
    private final IdentityStore store;
    private final PendingForms pendingForms;
    private final boolean hasProvider;

    /** @param hasProvider whether OIDC login is configured */
    public LoginPages(
            Views views,
            PasswordLoginService signIn,
            IdentityStore store,
            PendingForms pendingForms,
            boolean hasProvider) {
        this.views = views;
        this.signIn = signIn;
        this.store = store;
        this.pendingForms = pendingForms;
        this.hasProvider = hasProvider;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.open(
                        "GET",
                        "/login",
                        "",
                        call -> login(
                                call,
                                200,
                                call.query("unsent")
                                        .map(_ -> views.context(call).text("login.form-unsent"))
                                        .orElse(""))),
                AdminRoute.open("POST", "/login", "", this::signIn),
                AdminRoute.post("/logout", Permission.READ, this::signOut),
                AdminRoute.get("/password", Permission.READ, call -> password(call, 200, "")),
                AdminRoute.post("/password", Permission.READ, this::changePassword),
                AdminRoute.get("/confirm", Permission.READ, call -> confirm(call, 200, returnPath(call), "")),
                AdminRoute.post("/confirm", Permission.READ, this::confirmed),
                AdminRoute.get("/confirm/form", Permission.READ, this::savedForm),
                AdminRoute.get("/account", Permission.READ, this::account),
                AdminRoute.post("/account", Permission.READ, this::preferences),
                AdminRoute.post("/account/sessions/{key}/end", Permission.READ, this::endSession));
    }

    private static String returnPath(AdminRequest call) {
        return LocalUrls.path(call.query("to").or(() -> call.form("to")).orElse("/"));
    }

    private AdminResponse login(AdminRequest call, int status, String fault) {
        return views.page(
                status,
                views.context(call),
                "login",
                Map.of("to", returnPath(call), "fault", fault, "hasProvider", hasProvider));
    }

    private AdminResponse signIn(AdminRequest call) {
        if (call.isCrossSite()) {
            throw ProblemException.forbidden("error.cross-site");
        }
        PageContext context = views.context(call);
        Session.Device device = new Session.Device(
                call.request().remoteAddress(), call.header("User-Agent").orElse(""));
        return switch (signIn.signIn(
                call.form("name").orElse(""), call.form("password").orElse(""), device)) {
            case PasswordLoginService.Result.SignedIn in ->
                AdminResponse.seeOther(returnPath(call), List.of(Cookies.set(call.request(), in.cookie())));
            case PasswordLoginService.Result.BadCredentials() ->
                login(call, 401, context.text("login.wrong-name-password"));
            case PasswordLoginService.Result.Locked locked ->
                login(call, 429, context.text("login.too-many-failed-sign", context.ago(locked.until())));
        };
    }

    private AdminResponse signOut(AdminRequest call) {
        Caller.SessionUser person = currentUser(call);
        store.end(person.session().key(), call.actor(), "signed out");
        return AdminResponse.seeOther(
                "/login", List.of(Cookies.clear(call.request()), new Header("Clear-Site-Data", "\"cache\"")));
    }

    private AdminResponse password(AdminRequest call, int status, String fault) {
        boolean isFirst = currentUser(call).user().mustChange();
        return views.page(
                status,
                views.context(call),
                "password",
                Map.of("fault", fault, "isFirst", isFirst, "to", returnPath(call)));
    }

    private AdminResponse changePassword(AdminRequest call) {
        Caller.SessionUser person = currentUser(call);
        Optional<String> refusal = lockout(call)
                .or(() -> call.form("again")
                        .filter(again -> !again.equals(call.form("fresh").orElse("")))
                        .map(_ -> views.context(call).text("login.passwords-differ")));
        if (refusal.isPresent()) {
            return password(call, 422, refusal.get());
        }
        Optional<String> fault = signIn.changePassword(
                person.user(),
                person.session(),
                call.form("old").orElse(""),
                call.form("fresh").orElse(""));
        return fault.isEmpty()
                ? Notice.done("notice.password-changed").showOn(call, returnPath(call))
                : password(call, 422, fault(views.context(call), fault.get()));
    }

    private static String fault(PageContext context, String code) {
        return switch (code) {
            case "password.length" -> context.text("login.password-length");
            case "password.name" -> context.text("login.password-contains-name");
            case "password.same" -> context.text("login.new-password-must-differ");
            case "password.plain" -> context.text("login.too-few-different-characters");
            default -> context.text("login.current-password-wrong");
        };
    }

    private AdminResponse confirm(AdminRequest call, int status, String to, String fault) {
        boolean isExternal = currentUser(call).user().isExternal();
        return views.page(
                status, views.context(call), "confirm", Map.of("to", to, "fault", fault, "isExternal", isExternal));
    }

    private AdminResponse confirmed(AdminRequest call) {
        Caller.SessionUser person = currentUser(call);
        return signIn.confirm(
                        person.user(), person.session(), call.form("password").orElse(""))
                .map(cookie -> AdminResponse.seeOther(returnPath(call), List.of(Cookies.set(call.request(), cookie))))
                .orElseGet(() -> confirm(
                        call,
                        401,
                        returnPath(call),
                        lockout(call).orElse(views.context(call).text("login.wrong-password"))));
    }

    /** Says so if the user's password is not checked at present. */
    private Optional<String> lockout(AdminRequest call) {
        PageContext context = views.context(call);
        return currentUser(call)
                .user()
                .lockedUntil()
                .filter(context.now()::isBefore)
                .map(until -> context.text("login.too-many-wrong-passwords", context.ago(until)));
    }

    private AdminResponse savedForm(AdminRequest call) {
        return pendingForms
                .take(call.caller(), returnPath(call))
                .map(form -> views.page(call, "savedform", Map.of("form", form, "back", returnPath(call))))
                .orElseGet(() -> AdminResponse.seeOther(returnPath(call)));
    }

    private AdminResponse account(AdminRequest call) {
        Caller.SessionUser person = currentUser(call);
        PageContext context = views.context(call);
        List<Row> rows = store.sessions(Optional.of(person.user().id())).stream()
                .map(session -> row(context, session, person.session()))
                .toList();
        Listing list = new Listing(
                        context, context.text("login.settings-sessions"), context.text("login.active-sessions"), rows)
                .columns("common.source", "common.signed-in", "login.last-request", "common.actions")
                .link(context.text("login.change-password"), "/password?to=/account");
        return views.table(call, withPreferences(context, list));
    }

    private static Row row(PageContext context, Session session, Session own) {
        boolean isOwn = session.key().equals(own.key());
        return new Row(
                "",
                "",
                Cell.of(session.device().origin(), session.device().agent()),
                Cell.of(context.time(session.createdAt())),
                Cell.of(isOwn ? context.text("login.session") : context.ago(session.seenAt())),
                isOwn
                        ? Cell.of("")
                        : Cell.withButtons(new Listing.Button(
                                context.text("login.end"), "/account/sessions/" + session.key() + "/end")));
    }

    private static Listing withPreferences(PageContext context, Listing list) {
        User.Preferences now = context.reader().preferences();
        return list.form(
                context.text("login.preferences"),
                "/account",
                context.text("login.save"),
                field(
                        context.text("login.language"),
                        "language",
                        now.language(),
                        List.of(
                                new Listing.Choice("", context.text("login.browser-default")),
                                new Listing.Choice("en", "English"),
                                new Listing.Choice("zh-Hans", "简体中文"))),
                field(
                        context.text("login.theme"),
                        "theme",
                        now.theme(),
                        List.of(
                                new Listing.Choice("auto", context.text("login.system-default")),
                                new Listing.Choice("light", context.text("login.light")),
                                new Listing.Choice("dark", context.text("login.dark")))),
                field(context.text("login.time-zone"), "zone", now.zone(), zones(context, now.zone())),
                field(
                        context.text("login.single-key-shortcuts"),
                        "keys",
                        now.hasKeys() ? "on" : "off",
                        List.of(
                                new Listing.Choice("on", context.text("login.on")),
                                new Listing.Choice("off", context.text("login.off")))));
    }

    private static List<Listing.Choice> zones(PageContext context, String chosen) {
        var browser = new Listing.Choice(User.Preferences.BROWSER_ZONE, context.text("login.browser-default"));
        Stream<Listing.Choice> named = ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.matches("Etc/UTC|(?!Etc|SystemV).+/.+")
                        || (id.equals(chosen) && !id.equals(browser.value())))
                .sorted()
                .map(id -> new Listing.Choice(id, id));
        return Stream.concat(Stream.of(browser), named).toList();
    }

    private static Field field(String label, String name, String value, List<Listing.Choice> choices) {
        return new Field(label, name, value, true, choices, List.of());
    }

    private AdminResponse preferences(AdminRequest call) {
        String language = call.form("language").orElse("");
        String theme = call.form("theme").orElse("auto");
        String zone = call.form("zone").orElse(User.Preferences.BROWSER_ZONE);
        if (!List.of("", "en", "zh-Hans").contains(language)
                || !List.of("auto", "light", "dark").contains(theme)
                || !ZoneId.getAvailableZoneIds().contains(zone)) {
            throw ProblemException.badRequest("form", "error.invalid-preferences");
        }
        boolean hasKeys = call.form("keys").orElse("on").equals("on");
        store.preferences(currentUser(call).user().id(), new User.Preferences(language, theme, zone, hasKeys));
        return Notice.done("notice.saved").showOn(call, "/account");
    }

    private AdminResponse endSession(AdminRequest call) {
        Caller.SessionUser person = currentUser(call);
        boolean isOwn = store.session(call.path("key"))
                .filter(session -> session.userId() == person.user().id())
                .isPresent();
        if (!isOwn || !store.end(call.path("key"), call.actor(), "ended by its user")) {
            throw ProblemException.notFound("error.no-session");
        }
        return Notice.done("notice.session-ended").showOn(call, "/account");
    }

    private static Caller.SessionUser currentUser(AdminRequest call) {
        if (call.caller() instanceof Caller.SessionUser person) {
            return person;
        }
        throw ProblemException.forbidden("error.users-only");
    }
}
