package tallygate.gateway.admin.web;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Caller;
import tallygate.gateway.identity.IdempotencyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.operations.InvalidArgumentException;
import tallygate.gateway.runtime.StoreException;
import tallygate.signature.Header;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;

/**
 * Routes the requests of the API and the console, and turns every failure into a response. Before a route runs, it
 * checks authentication, the rate limit, permissions, the CSRF token, password confirmation, the input and the
 * idempotency key, in that order.
 *
 * <p>A <em>shop call</em> is a route that the merchant's own services use, such as starting a checkout saga. With a
 * valid token it has no rate limit; {@link ShopCallLimiter} bounds how many run at once instead.
 */
public final class AdminDispatcher implements WebServer.Handler {
    private static final Logger log = LoggerFactory.getLogger(AdminDispatcher.class);

    private static final String START_SAGA = "/api/v1/sagas";
    private static final List<Header> RETRY_SOON = List.of(new Header("Retry-After", "2"));

    private final AdminRouter routes;
    private final Authenticator authenticator;
    private final IdempotencyFilter idempotencyFilter;
    private final RepeatedForms repeatedForms;
    private final ErrorPages errorPages;
    private final CallerRateLimiter rateLimiter;
    private final ShopCallLimiter shopCalls;
    private final PendingForms pendingForms;
    private final UnaryOperator<Sentence> decryptReasons;

    /** Renders a problem as an HTML page. */
    public interface ErrorPages {
        AdminResponse page(Problem problem, Sentence detail, RawRequest request, Caller caller);
    }

    /**
     * @param decryptReasons makes the shop's own words in a stored error readable; applied to GET requests only
     * @param poolSize of the database connection pool
     * @param nanos a monotonic clock
     */
    public AdminDispatcher(
            AdminRouter routes,
            Authenticator authenticator,
            IdempotencyStore idempotencyStore,
            ErrorPages errorPages,
            PendingForms pendingForms,
            UnaryOperator<Sentence> decryptReasons,
            int poolSize,
            LongSupplier nanos) {
        this.decryptReasons = decryptReasons;
        this.pendingForms = pendingForms;
        this.routes = routes;
        this.authenticator = authenticator;
        this.idempotencyFilter = new IdempotencyFilter(idempotencyStore);
        this.repeatedForms = new RepeatedForms(idempotencyStore);
        this.errorPages = errorPages;
        this.rateLimiter = new CallerRateLimiter(nanos);
        this.shopCalls = new ShopCallLimiter(poolSize);
    }

    @Override
    public boolean isUpload(String method, String path) {
        return routes.match(method, path) instanceof AdminRouter.Match.Found found
                && found.route().isUpload();
    }

    @Override
    public boolean isAuthenticated(RawRequest head) {
        try {
            return !(authenticator.authenticate(head).caller() instanceof Caller.Anonymous);
        } catch (StoreException _) {
            return false; // if its body fits nonetheless, dispatch responds 503
        }
    }

    /** Never throws. May block. */
    @Override
    public AdminResponse handle(RawRequest request, InputStream body) {
        return ScopedValue.where(Json.LANGUAGE, asksForChinese(request) ? Language.CHINESE : Language.ENGLISH)
                .where(ShownText.REASONS, request.method().equals("GET") ? decryptReasons : UnaryOperator.identity())
                .call(() -> admit(request, body));
    }

    /** Only the command line sends this header, for output that people read. */
    private static boolean asksForChinese(RawRequest request) {
        return request.headerValues("Tallygate-Language").contains("zh");
    }

    /** Limits concurrent shop calls. This comes before authentication, which needs a database connection too. */
    private AdminResponse admit(RawRequest request, InputStream body) {
        if (!isShopCall(request)) {
            return dispatch(request, body);
        }
        Supplier<AdminResponse> call = () -> dispatch(request, body);
        // A saga's start waits for a shared commit without a connection, unless an idempotency key must be stored.
        boolean sharesCommit = request.path().equals(START_SAGA)
                && request.headerValues("Idempotency-Key").isEmpty();
        return (sharesCommit ? shopCalls.runWithoutTurn(call) : shopCalls.run(call)).orElseGet(AdminDispatcher::busy);
    }

    private boolean isShopCall(RawRequest request) {
        try {
            return routes.match(request.method(), request.path()) instanceof AdminRouter.Match.Found found
                    && found.route().isShopCall();
        } catch (ProblemException _) {
            return false; // a malformed path, which dispatch refuses
        }
    }

    static AdminResponse busy() {
        return new AdminResponse.Whole(
                Problem.of(429, "busy", "Too many calls in progress", "Nothing was done; send the request again.")
                        .reply(List.of(new Header("Retry-After", "1"))));
    }

    private AdminResponse dispatch(RawRequest request, InputStream body) {
        Authenticator.Authentication authentication = new Authenticator.Authentication(new Caller.Anonymous(), "");
        try {
            return switch (routes.match(request.method(), request.path())) {
                case AdminRouter.Match.Nothing() ->
                    throw ProblemException.notFound("error.no-page", AdminRequest.truncate(request.path()));
                case AdminRouter.Match.OtherMethod(Set<String> allowed) -> {
                    // The address of a form's result, from a bookmark or the browser's history.
                    if (request.method().equals("GET") && wantsPage(request)) {
                        throw ProblemException.notFound("error.no-page", AdminRequest.truncate(request.path()));
                    }
                    yield notAllowed(allowed);
                }
                case AdminRouter.Match.Found found -> {
                    if (found.route().access().equals(AdminRoute.Access.OPEN) && skipsAuthentication(found.route())) {
                        var call = new AdminRequest(request, authentication.caller(), found.path(), "", Upload.NONE);
                        yield withRefusedInput(
                                call,
                                refusalsAsProblems(() -> InputCheck.run(
                                        found.route(), call, found.route().action())));
                    }
                    authentication = authenticator.authenticate(request);
                    try (Upload upload = found.route().isUpload() ? upload(request, body) : Upload.NONE) {
                        Caller caller = authentication.caller();
                        AdminResponse reply = respond(
                                new AdminRequest(request, caller, found.path(), authentication.cookie(), upload),
                                found.route());
                        yield reply.whileTrue(() -> authenticator.isStillAuthenticated(request, caller));
                    }
                }
            };
        } catch (ProblemException e) {
            return problem(e, request, authentication.caller(), e.problem().status() == 503 ? RETRY_SOON : List.of());
        } catch (StoreException e) {
            log.warn("kind={} path={} management request failed: {}", e.kind(), request.path(), e.getMessage());
            var problem = new ProblemException(503, "database-unavailable", Sentence.of("error.database-unavailable"));
            return problem(problem, request, authentication.caller(), RETRY_SOON);
        } catch (RuntimeException e) {
            log.error("path={} management request failed unexpectedly", request.path(), e);
            var problem = new ProblemException(500, "fault", Sentence.of("error.fault"));
            return problem(problem, request, authentication.caller(), List.of());
        }
    }

    private static Upload upload(RawRequest request, InputStream body) {
        String type = String.join(",", request.headerValues("Content-Type"));
        try {
            return type.startsWith("multipart/") ? MultipartForm.read(type, body) : Upload.of(body);
        } catch (IOException e) {
            throw ProblemException.badRequest("form", "error.unreadable", String.valueOf(e.getMessage()));
        }
    }

    /** Probes and monitoring skip the user lookup, so they work while the database is down. */
    private static boolean skipsAuthentication(AdminRoute route) {
        return !route.isApi()
                || route.pattern().equals("/api/v1/openapi.json")
                || route.pattern().equals("/api/v1/reload");
    }

    /** A console form that is refused returns to its page, which says why and has the input again. */
    private AdminResponse respond(AdminRequest call, AdminRoute route) {
        try {
            return withRefusedInput(call, refusalsAsProblems(() -> invoke(call, route)));
        } catch (ProblemException e) {
            if (route.isApi() || call.cookie().isEmpty() || call.isCrossSite()) {
                throw e;
            }
            String page = call.formPage()
                    .or(() -> call.filterPage().filter(_ -> e.problem().status() == 400))
                    .orElseThrow(() -> e);
            var notice = new Notice(false, e.detailOnPage(call.request().path()));
            // Keep the input only if it came from our own page, whose CSRF token may merely be outdated. Another site
            // must not fill in a form.
            if (!route.isWrite()
                    || passesCsrfCheck(call)
                    || call.header("Sec-Fetch-Site").isPresent()) {
                pendingForms.saveRefused(call, notice);
            }
            return notice.redirectTo(page, call.cookie());
        }
    }

    /**
     * Writes a refused form's input back into an HTML page. The sign-in forms respond with the error page itself. Any
     * other form has redirected, and its input was saved for the page that follows.
     */
    private AdminResponse withRefusedInput(AdminRequest call, AdminResponse response) {
        if (!(response instanceof AdminResponse.Whole(HttpReply page))
                || !page.contentType().startsWith("text/html")) {
            return response;
        }
        Optional<RefusedForm> refused =
                page.status() >= 400 ? Optional.of(RefusedForm.of(call)) : pendingForms.takeRefused(call);
        return refused.map(form -> form.refill(page)).orElse(response);
    }

    private static AdminResponse refusalsAsProblems(Supplier<AdminResponse> action) {
        try {
            return action.get();
        } catch (InvalidArgumentException e) {
            throw ProblemException.badRequest(e.field(), e.why());
        } catch (StoreException e) {
            if (e.kind() == StoreException.Kind.REFUSED) {
                throw new ProblemException(409, "refused", Sentence.of("error.refused", e.sentence()));
            }
            throw e;
        }
    }

    /** Applies the rate limit, except to a shop call with a valid token, and runs the route. */
    private AdminResponse invoke(AdminRequest call, AdminRoute route) {
        if (route.isShopCall() && route.access().needs().isEmpty()) {
            // The action checks a token in the body, so only its refusals count.
            try {
                return checkAndRun(call, route);
            } catch (ProblemException e) {
                boolean isInvalid = e.problem().status() == 400 || e.problem().status() == 403;
                return (isInvalid ? limitRate(call) : Optional.<AdminResponse>empty()).orElseThrow(() -> e);
            }
        }
        boolean hasNoRate = route.isShopCall()
                && call.caller() instanceof Caller.ApiClient
                && route.access().admits(call.caller()::may);
        return hasNoRate ? checkAndRun(call, route) : limitRate(call).orElseGet(() -> checkAndRun(call, route));
    }

    /** Counts the call, and returns a refusal if its caller is over the rate. */
    private Optional<AdminResponse> limitRate(AdminRequest call) {
        Duration wait = rateLimiter.acquire(
                call.caller() instanceof Caller.Anonymous
                        ? call.request().remoteAddress()
                        : call.caller().name());
        if (wait.isZero()) {
            return Optional.empty();
        }
        var problem = new ProblemException(429, "too-often", Sentence.of("error.too-often"));
        Header after = new Header("Retry-After", Long.toString(wait.toSeconds()));
        return Optional.of(problem(problem, call.request(), call.caller(), List.of(after)));
    }

    private AdminResponse checkAndRun(AdminRequest call, AdminRoute route) {
        Optional<AdminResponse> denied = checkAccess(call, route);
        if (denied.isPresent()) {
            return denied.get();
        }
        if (RepeatedForms.hasKey(call, route)) {
            return InputCheck.run(route, call, checked -> repeatedForms.runOnce(checked, route));
        }
        Optional<String> key = call.header("Idempotency-Key");
        boolean runsOnce = route.isApi() && route.isWrite() && !route.isUpload() && key.isPresent();
        return InputCheck.run(
                route,
                call,
                runsOnce ? checked -> idempotencyFilter.runOnce(checked, route, key.get()) : route.action());
    }

    /** Empty if the route may run. Otherwise returns the redirect or error to send, or throws a 403. */
    private Optional<AdminResponse> checkAccess(AdminRequest call, AdminRoute route) {
        Caller caller = call.caller();
        Optional<String> redirect =
                authenticator.requiredRedirect(caller, call.request().path());
        if (redirect.isPresent()) {
            return Optional.of(
                    route.isApi()
                            ? problem(
                                    new ProblemException(403, "password-change", Sentence.of("error.password-change")),
                                    call.request(),
                                    caller,
                                    List.of())
                            : AdminResponse.seeOther(redirect.get()
                                    + (returnPath(call).equals("/")
                                            ? ""
                                            : "?to=" + LocalUrls.encode(returnPath(call)))));
        }
        if (!route.access().admits(caller::may)) {
            if (caller instanceof Caller.Anonymous) {
                return Optional.of(unauthenticated(call, route));
            }
            throw ProblemException.forbidden(
                    "error.forbidden",
                    caller.name(),
                    route.access().needs().map(Permission::word).orElse(""));
        }
        if (route.isWrite() && !call.cookie().isEmpty() && !passesCsrfCheck(call)) {
            throw new ProblemException(403, "foreign-form", Sentence.of("error.foreign-form"));
        }
        if (route.access().requiresConfirmation() && !authenticator.isConfirmed(caller)) {
            var problem = new ProblemException(403, "confirm-password", Sentence.of("error.confirm-password"));
            return Optional.of(
                    route.isApi()
                            ? problem(problem, call.request(), caller, List.of())
                            : AdminResponse.seeOther("/confirm?to=" + LocalUrls.encode(saveForm(call))));
        }
        return Optional.empty();
    }

    /** Returns the page to open once the password is confirmed. */
    private String saveForm(AdminRequest call) {
        String page = LocalUrls.path(returnPath(call));
        if (call.request().body().length == 0) {
            return page;
        }
        pendingForms.save(call, page);
        return "/confirm/form?to=" + LocalUrls.encode(page);
    }

    /** The page to return to, since a form's action does not accept GET. */
    private static String returnPath(AdminRequest call) {
        return call.request().method().equals("GET")
                ? call.request().target()
                : call.formPage().orElse("/");
    }

    /** Requires the session's CSRF token, and that the browser does not report a cross-site request. */
    private static boolean passesCsrfCheck(AdminRequest call) {
        if (call.isCrossSite()) {
            return false;
        }
        Optional<String> offered = call.header("X-Form-Token");
        if (offered.isEmpty()
                && call.header("Content-Type").orElse("").startsWith("application/x-www-form-urlencoded")) {
            offered = call.form("form");
        }
        if (offered.isEmpty()) {
            offered = Optional.ofNullable(call.upload().fields().get("form"));
        }
        return offered.isPresent() && Secrets.same(offered.get(), Secrets.formToken(call.cookie()));
    }

    private AdminResponse unauthenticated(AdminRequest call, AdminRoute route) {
        if (!route.isApi()) {
            return AdminResponse.seeOther("/login?to=" + LocalUrls.encode(returnPath(call))
                    + (route.isWrite() && call.formPage().isPresent() ? "&unsent=1" : ""));
        }
        var problem = new ProblemException(401, "unknown-caller", Sentence.of("error.unknown-caller"));
        return problem(problem, call.request(), call.caller(), List.of(new Header("WWW-Authenticate", "Bearer")));
    }

    private static boolean wantsPage(RawRequest request) {
        return !request.path().startsWith("/api/")
                && LetterCase.lower(String.join(",", request.headerValues("Accept")))
                        .contains("text/html");
    }

    private static AdminResponse notAllowed(Set<String> allowed) {
        List<String> names = new ArrayList<>(new TreeSet<>(allowed));
        if (names.contains("GET")) {
            names.add(names.indexOf("GET") + 1, "HEAD");
        }
        String all = String.join(", ", names);
        return new AdminResponse.Whole(
                Problem.of(405, "other-method", "Method not allowed", "This path accepts " + all + ".")
                        .reply(List.of(new Header("Allow", all))));
    }

    private AdminResponse problem(ProblemException failure, RawRequest request, Caller caller, List<Header> headers) {
        boolean isPage = wantsPage(request);
        return isPage
                ? errorPages.page(failure.problem(), failure.detailOnPage(request.path()), request, caller)
                : new AdminResponse.Whole(
                        (asksForChinese(request) ? failure.inChinese() : failure.problem()).reply(headers));
    }
}
