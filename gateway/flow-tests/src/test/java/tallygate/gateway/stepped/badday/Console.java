package tallygate.gateway.stepped.badday;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.admin.web.AdminDispatcher;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.Passwords;
import tallygate.gateway.identity.Role;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.SteppedGateway.Response;
import tallygate.gateway.stepped.SteppedNode;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Opens pages and API calls without a socket: pages as a signed-in administrator, and the API with a token. */
public final class Console {
    private static final Pattern LINK = Pattern.compile("<a [^>]*?href=\"(/[^\"#]*)");
    private static final Pattern FORM =
            Pattern.compile("<form[^>]* method=\"post\" action=\"(.*?)\"(.*?)</form>", Pattern.DOTALL);
    private static final Pattern HIDDEN = Pattern.compile("type=\"hidden\" name=\"(\\w+)\" value=\"(.*?)\"");
    private static final Pattern UNFILLED = Pattern.compile("(\\{\\d}|Optional[\\[.])[^<>]*<");

    private static final String PASSWORD = "correct-horse-battery";
    private static final Passwords.Cost CHEAP = new Passwords.Cost(8, 1, 1);

    /** The clock stands still, so a dispatcher's rate limit would never admit more than its first burst. */
    private static final int CALLS_PER_DISPATCHER = 90;

    private final SteppedGateway gateway;
    private final String user;
    private SteppedNode node;
    private AdminDispatcher dispatcher;
    private int calls;
    private String cookie = "";
    private String location = "";

    public Console(SteppedGateway gateway) {
        this(gateway, "on-call", Role.ADMIN);
    }

    public Console(SteppedGateway gateway, String user, Role role) {
        this.user = user;
        this.gateway = gateway;
        gateway.stores()
                .identity()
                .add(
                        new IdentityStore.NewUser(
                                user, role, new Passwords(new SecureRandom(), CHEAP).hash(PASSWORD), false),
                        new Actor("test", "test"));
    }

    /** Also after the session has expired. */
    public void signIn() {
        if (get("/account").status() != 200) {
            send("POST", "/login", "name=" + user + "&password=" + PASSWORD, "en");
            assertThat(get("/account").status()).as("signed in").isEqualTo(200);
        }
    }

    public Response get(String target) {
        return send("GET", target, "", "en");
    }

    /** None while the database is away, since the API cannot say. */
    List<JsonNode> openAlerts() {
        return get("/api/v1/alerts").json().path("items").valueStream().toList();
    }

    /** The unfinished tasks and the open discrepancies. */
    List<String> openWork() {
        return Stream.of(
                        "tasks?status=pending",
                        "tasks?status=processing",
                        "tasks?status=failed",
                        "discrepancies?status=open")
                .flatMap(list -> get("/api/v1/" + list).json().required("items").valueStream())
                .map(JsonNode::toString)
                .toList();
    }

    private Response send(String method, String target, String body, String language) {
        if (calls++ % CALLS_PER_DISPATCHER == 0 || node != gateway.node()) {
            node = gateway.node();
            dispatcher = node.admin().dispatcher(SteppedGateway.TOKEN);
        }
        var headers = List.of(
                target.startsWith("/api/")
                        ? new Header("Authorization", "Bearer " + SteppedGateway.TOKEN)
                        : new Header("Cookie", cookie),
                new Header("Accept", "text/html"),
                new Header("Accept-Language", language),
                new Header("Content-Type", "application/x-www-form-urlencoded"));
        var request =
                new RawRequest(method, "http", "127.0.0.1:8081", target, headers, body.getBytes(UTF_8), "127.0.0.1");
        return switch (dispatcher.handle(request, InputStream.nullInputStream())) {
            case AdminResponse.Whole(HttpReply reply) -> {
                reply.headers().stream()
                        .filter(header -> header.isNamed("Set-Cookie"))
                        .forEach(header -> cookie = header.value().split(";")[0]);
                location = reply.status() == 303 ? Browser.location(reply) : "";
                yield new Response(reply.status(), new String(reply.body(), UTF_8));
            }
            case AdminResponse.Chunked file -> {
                file.chunks().forEachRemaining(_ -> {});
                yield new Response(200, "");
            }
            case AdminResponse.EventStream events ->
                new Response(200, events.next().get().orElse(""));
        };
    }

    /** Submits the page's first form with this button or label, and gives a reason. Returns the page that follows. */
    String press(String page, String button) {
        return press(page, button, "reason=repaired");
    }

    public String press(String page, String button, String input) {
        Response response = submit(page, button, input);
        assertThat(response.status())
                .as("%s on %s: %s", button, page, response.body())
                .isEqualTo(303);
        return location;
    }

    public Response submit(String page, String button, String input) {
        signIn();
        Response shown = get(page);
        if (location.startsWith("/confirm")) {
            confirm();
            shown = get(page);
        }
        return submitOn(shown.body(), button, input);
    }

    /** Confirms the password if the form needs that. */
    public Response submitOn(String html, String button, String input) {
        Form form = forms(html).stream()
                .filter(found -> found.html().contains(">" + button + "</button>")
                        || found.html().contains(">" + button + "</label>"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no button " + button + " on: " + text(html)));
        Response response = post(form, input);
        if (!location.startsWith("/confirm")) {
            return response;
        }
        String saved = URLDecoder.decode(location.replace("/confirm?to=", ""), UTF_8);
        confirm();
        return post(forms(get(saved).body()).getFirst(), "");
    }

    public void confirm() {
        post(forms(get("/confirm").body()).getFirst(), "password=" + PASSWORD);
    }

    public record Form(String action, String html) {}

    public static List<Form> forms(String html) {
        return FORM.matcher(html)
                .results()
                .map(found -> new Form(found.group(1).replace("&amp;", "&"), found.group(2)))
                .toList();
    }

    public static List<String> links(String html) {
        return LINK.matcher(html.replace("&amp;", "&"))
                .results()
                .map(link -> link.group(1))
                .toList();
    }

    public static String text(String html) {
        return html.replaceAll("(?s).*<main[^>]*>|<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    /** Sends the form's hidden fields, and the input. */
    public Response post(Form form, String input) {
        String fields = HIDDEN.matcher(form.html())
                .results()
                .map(field -> "&" + field.group(1) + "="
                        + URLEncoder.encode(field.group(2).replace("&amp;", "&"), UTF_8))
                .collect(Collectors.joining("", input, ""));
        return send("POST", form.action(), fields.replaceFirst("^&", ""), "en");
    }

    /** Where the last response redirects to; empty if it does not. */
    public String location() {
        return location;
    }

    /** Follows redirects. */
    public Response follow(String target) {
        Response response = get(target);
        return location.isEmpty() ? response : follow(location);
    }

    /** Follows every link from the overview, and returns what is broken. Lists are opened for one date only. */
    List<String> brokenPages() {
        signIn();
        List<String> broken = new ArrayList<>();
        Set<String> seen = new HashSet<>(Set.of("/"));
        var next = new ArrayDeque<>(List.of("/"));
        while (!next.isEmpty()) {
            String target = next.removeFirst();
            for (String language : List.of("en", "zh")) {
                Response page = send("GET", target, "", language);
                boolean hasGap = !target.startsWith("/api")
                        && UNFILLED.matcher(page.body()).find();
                if (page.status() >= 400 || hasGap) {
                    broken.add("%s in %s: %s".formatted(target, language, hasGap ? "unfilled text" : page.status()));
                }
                LINK.matcher(page.body().replace("&amp;", "&"))
                        .results()
                        .map(link -> link.group(1))
                        .filter(link -> seen.add(link.replaceAll("\\d{4}-\\d\\d(-\\d\\d)?|back=[^&]*", "")))
                        .forEach(next::add);
            }
        }
        assertThat(seen).as("pages that links lead to").hasSizeGreaterThan(broken.isEmpty() ? 30 : 0);
        return broken;
    }

    /** Makes every reading API call for every object that exists, and returns those that fail. */
    public List<String> brokenApiCalls() throws SQLException {
        String today = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).toString();
        Map<String, String> queries =
                Map.of("from", today, "through", today, "orderId", Site.REFUSED_ORDER, "q", Site.REFUSED_ORDER);
        List<String> broken = new ArrayList<>();
        for (AdminRoute route : gateway.node().admin().routes()) {
            if (route.isApi() && !route.isWrite()) {
                String query = queries.keySet().stream()
                        .filter(route.doc().query()::containsKey)
                        .map(name -> name + "=" + queries.get(name))
                        .collect(Collectors.joining("&", "?", ""));
                for (String id : ids(route.pattern())) {
                    String path = route.pattern().replaceAll("\\{\\w+}", id);
                    for (String target : Set.copyOf(List.of(path, query.length() > 1 ? path + query : path))) {
                        int status = get(target).status();
                        if (status >= 500 || status == 429) {
                            broken.add(target + ": " + status);
                        }
                    }
                }
            }
        }
        return broken;
    }

    private List<String> ids(String pattern) throws SQLException {
        String query = switch (pattern.replaceFirst("/api/v1/(.*?)/\\{.*", "$1")) {
            case "tasks" -> "SELECT id FROM async_task";
            case "lanes" -> "SELECT route FROM lane WHERE route LIKE 'to-%'";
            case "endpoints", "books" -> "SELECT DISTINCT endpoint FROM async_task WHERE endpoint <> ''";
            case "sagas" -> "SELECT saga_id FROM saga_instance";
            case "discrepancies" -> "SELECT id FROM discrepancy";
            case "rejected" -> "SELECT id FROM rejected_callback";
            default -> "SELECT 1";
        };
        return gateway.column(query);
    }
}
