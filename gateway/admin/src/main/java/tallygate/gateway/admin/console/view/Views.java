package tallygate.gateway.admin.console.view;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.account.Cookies;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.Problem;
import tallygate.gateway.identity.Caller;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.identity.User;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.runtime.StoreException;
import tallygate.signature.RawRequest;

/** Renders the console's templates for the current user. */
public final class Views {
    private static final Logger log = LoggerFactory.getLogger(Views.class);

    static final OperationsStore.Waiting NOTHING_KNOWN = new OperationsStore.Waiting(0, 0, 0, 0, 0, false);

    private final TemplateEngine engine = TemplateEngine.createPrecompiled(ContentType.Html);
    private final OperationsStore store;
    private final InstantSource clock;
    private final Supplier<Set<String>> routes;
    private final ToIntFunction<PageContext> attention;

    public Views(
            OperationsStore store,
            InstantSource clock,
            ToIntFunction<PageContext> attention,
            Supplier<Set<String>> routes) {
        this.routes = routes;
        this.attention = attention;
        this.store = store;
        this.clock = clock;
    }

    public PageContext context(AdminRequest call) {
        // A form that shows its result in place, such as a new token, has no address of its own.
        String target = Notice.removeFrom(call.request().target());
        return context(
                call.request(),
                call.caller(),
                call.request().method().equals("POST") ? call.formPage().orElse(target) : target);
    }

    private PageContext context(RawRequest request, Caller caller, String address) {
        if (!(caller instanceof Caller.SessionUser person)) {
            return new PageContext(
                    wantsChinese(request, Cookies.language(request).orElse("")),
                    Cookies.theme(request).map(PageContext.Reader::nobody).orElse(PageContext.Reader.NOBODY),
                    NOTHING_KNOWN,
                    "",
                    request.path(),
                    address,
                    Optional.empty(),
                    "",
                    clock.instant(),
                    _ -> 0);
        }
        PageContext.Reader reader = new PageContext.Reader(
                person.user().name(),
                person.user().role(),
                person.user().preferences(),
                zone(request, person.user().preferences().zone()));
        Set<String> names = routes.get();
        String token = Cookies.session(request).map(Secrets::formToken).orElse("");
        return new PageContext(
                wantsChinese(request, reader.preferences().language()),
                reader,
                menuCounts(store::waiting, NOTHING_KNOWN),
                token,
                request.path(),
                address,
                Cookies.session(request).flatMap(cookie -> Notice.read(request.target(), cookie)),
                names.size() == 1 ? names.iterator().next() : "",
                clock.instant(),
                this::attentionCount);
    }

    private int attentionCount(PageContext context) {
        return menuCounts(() -> attention.applyAsInt(context), 0);
    }

    /** Every page has the menu, so it renders without the counts if they fail. An outage is logged elsewhere. */
    private static <T> T menuCounts(Supplier<T> counts, T none) {
        try {
            return counts.get();
        } catch (StoreException _) {
            return none;
        } catch (RuntimeException e) {
            log.error("the menu's counts could not be rendered", e);
            return none;
        }
    }

    private static ZoneId zone(RawRequest request, String chosen) {
        String id = chosen.equals(User.Preferences.BROWSER_ZONE)
                ? Cookies.zone(request).orElse("UTC")
                : chosen;
        return ZoneId.of(ZoneId.getAvailableZoneIds().contains(id) && !id.equals("Etc/UTC") ? id : "UTC");
    }

    private static boolean wantsChinese(RawRequest request, String chosen) {
        if (!chosen.isEmpty()) {
            return chosen.startsWith("zh");
        }
        String accepted = String.join(",", request.headerValues("Accept-Language"));
        return accepted.startsWith("zh");
    }

    public AdminResponse page(AdminRequest call, String template, Map<String, Object> values) {
        return page(200, context(call), template, values);
    }

    public AdminResponse table(AdminRequest call, Listing list) {
        return page(call, "table", Map.of("list", list));
    }

    public AdminResponse page(int status, PageContext context, String template, Map<String, Object> values) {
        return AdminResponse.html(status, text(context, template, values));
    }

    public String text(PageContext context, String template, Map<String, Object> values) {
        Map<String, Object> all = new HashMap<>(values);
        all.put("context", context);
        StringOutput out = new StringOutput();
        engine.render(template + ".jte", all, out);
        return out.toString();
    }

    /** Renders the error page. */
    public AdminResponse problem(Problem problem, Sentence detail, RawRequest request, Caller caller) {
        return page(
                problem.status(),
                context(request, caller, Notice.removeFrom(request.target())),
                "problem",
                Map.of("problem", problem, "detail", detail));
    }
}
