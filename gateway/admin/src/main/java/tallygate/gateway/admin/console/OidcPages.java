package tallygate.gateway.admin.console;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.account.Cookies;
import tallygate.gateway.admin.account.OidcLoginService;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Caller;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Session;
import tallygate.gateway.identity.oidc.OidcSignIn;
import tallygate.signature.Header;

/** The OIDC redirect and callback. Failures are shown on the error page. */
public final class OidcPages {
    private final OidcLoginService loginService;

    public OidcPages(OidcLoginService loginService) {
        this.loginService = loginService;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.open("GET", "/login/oidc", "", call -> startLogin(call, Optional.empty())),
                AdminRoute.open("GET", "/login/oidc/callback", "", this::completeLogin),
                AdminRoute.get("/confirm/oidc", Permission.READ, this::confirm));
    }

    private AdminResponse confirm(AdminRequest call) {
        if (call.caller() instanceof Caller.SessionUser person && person.user().isExternal()) {
            return startLogin(call, Optional.of(person.session()));
        }
        throw ProblemException.forbidden("error.sso-only");
    }

    private AdminResponse startLogin(AdminRequest call, Optional<Session> confirms) {
        String to = LocalUrls.path(call.query("to").orElse("/"));
        if (to.length() > 2_000) {
            to = "/";
        }
        OidcSignIn.Redirect redirect = loginService
                .startLogin(to, confirms)
                .orElseThrow(() -> refused(502, Sentence.of("error.sso-unreachable")));
        return redirectTo(redirect.provider(), Cookies.setAttempt(call.request(), redirect.cookie()));
    }

    private AdminResponse completeLogin(AdminRequest call) {
        OidcSignIn.AuthorizationResponse response = new OidcSignIn.AuthorizationResponse(
                Cookies.attempt(call.request()).orElse(""),
                singleParameter(call, "state"),
                singleParameter(call, "code"),
                singleParameter(call, "error"),
                singleParameter(call, "error_description"),
                call.query("iss"));
        Session.Device device = new Session.Device(
                call.request().remoteAddress(), call.header("User-Agent").orElse(""));
        String session = Cookies.session(call.request()).orElse("");
        return switch (loginService.completeLogin(response, session, device)) {
            case OidcLoginService.Result.SignedIn in ->
                AdminResponse.seeOther(
                        in.returnTo(),
                        List.of(Cookies.set(call.request(), in.cookie()), Cookies.clearAttempt(call.request())));
            case OidcLoginService.Result.Rejected refused ->
                throw refused(403, Sentence.of("error.sso-rejected", refused.check()));
        };
    }

    /** A repeated parameter counts as absent, because two parsers could pick different values. */
    private static String singleParameter(AdminRequest call, String name) {
        List<String> given = call.queries(name);
        return given.size() == 1 ? given.getFirst() : "";
    }

    private static ProblemException refused(int status, Sentence detail) {
        return new ProblemException(status, "sign-in-refused", detail);
    }

    private static AdminResponse redirectTo(URI to, Header cookie) {
        Header location = new Header("Location", to.toString());
        return new AdminResponse.Whole(new HttpReply(303, List.of(location, cookie), "", new byte[0]));
    }
}
