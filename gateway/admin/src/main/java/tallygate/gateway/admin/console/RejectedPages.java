package tallygate.gateway.admin.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.RejectedApi;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.ingest.ReverificationResult;
import tallygate.gateway.ingest.keys.KeyService;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.task.intake.RejectedRequest;

/** Lists, diagnoses and re-verifies rejected webhooks. */
public final class RejectedPages {
    private static final int ROWS = 50;
    /** Per request, because each webhook may wait for a commit. */
    private static final int VERIFIED_MAX = 200;

    private static final Pattern TASK = Pattern.compile("task=(\\d{1,19})");

    private final Views views;
    private final KeyService keys;
    private final RejectedPayments payments;

    public RejectedPages(Views views, KeyService keys, RejectedPayments payments) {
        this.payments = payments;
        this.views = views;
        this.keys = keys;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/rejected", Permission.READ, this::list),
                AdminRoute.get("/rejected/payments", Permission.READ, this::missingPayments),
                AdminRoute.get("/rejected/{id}", Permission.READ, this::show),
                AdminRoute.post("/rejected/{id}/dismiss", Permission.OPERATE, this::dismiss),
                AdminRoute.post("/rejected/{id}/verify", Permission.OPERATE, this::verify),
                AdminRoute.post("/rejected/verify", Permission.OPERATE, this::verifyAll));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        String endpoint = call.query("endpoint").orElse("");
        List<RejectedRequest> found = keys.rejected().list(endpoint, call.beforeId(), ROWS + 1);
        List<Row> rows =
                found.stream().limit(ROWS).map(request -> row(context, request)).toList();
        Listing list = new Listing(
                        context, context.text("rejected.rejected-webhooks"), context.text("rejected.lead"), rows)
                .columns("common.received", "common.reason", "common.source", "rejected.re-verification")
                .whenEmpty("rejected.no-rejected-webhooks", "rejected.send-invalid-one-tallygate")
                .filter(context.text("common.endpoint"), "endpoint", endpoint, choices(endpoint))
                .nextPage(
                        found.size() > ROWS
                                ? "/rejected?endpoint=" + LocalUrls.encode(endpoint) + "&after="
                                        + found.get(ROWS - 1).id()
                                : "");
        String notKept = notKept(context, endpoint.isEmpty() ? keys.endpoints() : List.of(endpoint));
        if (!notKept.isEmpty()) {
            list.note(context.text("rejected.not-kept", notKept), "warn");
        }
        list.link(context.text("rejected.missing"), "/rejected/payments");
        return views.table(
                call,
                withForm(
                        context,
                        list,
                        found.stream()
                                .filter(one -> !one.result().startsWith("genuine"))
                                .map(one -> one.rejection().endpoint())));
    }

    private AdminResponse missingPayments(AdminRequest call) {
        PageContext context = views.context(call);
        List<RejectedPayments.Missing> missing = payments.missing();
        List<Row> rows = missing.stream()
                .map(one -> new Row(
                        Long.toString(one.request()),
                        "/rejected/" + one.request(),
                        Cell.of(
                                one.order().isEmpty() ? context.text("payments.no-order") : one.order(),
                                one.endpoint()),
                        Cell.of(context.money(one.deltaMinor(), one.currency())),
                        Cell.of(context.time(one.firstAt()))))
                .toList();
        Listing list = new Listing(
                        context, context.text("rejected.missing"), context.text("rejected.missing-lead"), rows)
                .columns("common.order", "common.amount", "common.received")
                .whenEmpty("rejected.none-missing", "rejected.none-missing-text")
                .parent(context.text("common.rejected"), "/rejected");
        withForm(context, list, missing.stream().map(RejectedPayments.Missing::endpoint));
        if (!missing.isEmpty() && context.may("operate")) {
            offerDismissal(context, list, missing.getFirst().request(), true);
        }
        return views.table(call, list);
    }

    private static void offerDismissal(PageContext context, Listing list, long request, boolean andOlder) {
        list.choice(
                context.text(andOlder ? "rejected.dismiss-all" : "rejected.dismiss"),
                context.text("rejected.dismiss-means"),
                "/rejected/" + request + "/dismiss",
                Listing.Field.preset("", "all", Boolean.toString(andOlder)),
                Listing.Field.text(context.text("common.reason"), "reason"));
    }

    private AdminResponse dismiss(AdminRequest call) {
        boolean isDone = payments.dismiss(
                call.id("id"), call.form("all").equals(Optional.of("true")), call.actor(), call.formReason());
        return (isDone ? Notice.done("rejected.dismissed") : Notice.notDone("rejected.not-listed"))
                .showOn(call, "/rejected/payments");
    }

    /** For example "30 (shop), 2 (store)". Empty if these endpoints have kept every rejection. */
    private String notKept(PageContext context, Collection<String> endpoints) {
        StringJoiner counts = new StringJoiner(", ");
        for (String endpoint : endpoints) {
            long count = keys.rejected().notKept(endpoint, Optional.empty());
            if (count > 0) {
                counts.add(context.number(count) + " (" + endpoint + ")");
            }
        }
        return counts.toString();
    }

    /** The configured endpoints and the requested one. */
    private List<Listing.Choice> choices(String requested) {
        return Stream.concat(keys.endpoints().stream(), Stream.of(requested))
                .filter(name -> !name.isEmpty())
                .distinct()
                .map(name -> new Listing.Choice(name, name))
                .toList();
    }

    /** Offers to re-verify the endpoints of the requests that are shown. */
    private Listing withForm(PageContext context, Listing list, Stream<String> shown) {
        List<Listing.Choice> endpoints = shown.distinct()
                .filter(keys.endpoints()::contains)
                .map(name -> new Listing.Choice(name, name))
                .toList();
        return endpoints.isEmpty() || !context.may("operate")
                ? list
                : list.form(
                        context.text("rejected.re-verify-endpoint-last", VERIFIED_MAX),
                        "/rejected/verify",
                        context.text("rejected.re-verify"),
                        Listing.Field.choice(context.text("common.endpoint"), "endpoint", endpoints));
    }

    private static Row row(PageContext context, RejectedRequest request) {
        return new Row(
                Long.toString(request.id()),
                "/rejected/" + request.id(),
                Cell.of(
                        context.time(request.rejection().arrivedAt()),
                        request.rejection().endpoint()),
                Cell.withIcon(
                        "failed",
                        context.label("rejection", request.rejection().reason().code()),
                        request.rejection().reason().code()),
                Cell.of(
                        request.rejection().request().remoteAddress(),
                        context.number(request.rejection().request().body().length) + " B"),
                request.isIntact()
                        ? Cell.of(result(context, request))
                        : Cell.withIcon("warn", context.text("rejected.stored-data-damaged-encryption")));
    }

    /** The stored result is {@code genuine} and its tasks, or the code of a reason. */
    private static String result(PageContext context, RejectedRequest request) {
        String stored = request.result();
        if (stored.isEmpty()) {
            return "";
        }
        if (!stored.startsWith("genuine")) {
            return context.text("rejected.still-rejected", context.label("rejection", stored));
        }
        return Stream.concat(
                        Stream.of(context.text("rejected.re-verified-accepted")),
                        TASK.matcher(stored).results().map(task -> context.text("common.task-named", task.group(1))))
                .collect(Collectors.joining(" "));
    }

    private RejectedRequest find(AdminRequest call) {
        return keys.rejected()
                .find(call.id("id"))
                .orElseThrow(() -> ProblemException.notFound("error.no-rejected-webhook", call.path("id")));
    }

    private AdminResponse show(AdminRequest call) {
        PageContext context = views.context(call);
        RejectedRequest request = find(call);
        List<Row> rows = new ArrayList<>(facts(context, request));
        if (!request.result().startsWith("genuine")) {
            rows.addAll(verdict(context, keys.explain(request.id())));
        }
        Listing list = new Listing(
                        context,
                        context.text("rejected.rejected-webhook", request.id()),
                        context.label("rejection", request.rejection().reason().code()),
                        rows)
                .columns("common.field", "common.value")
                .parent(context.text("common.rejected"), "/rejected");
        if (context.may("payload") && request.isIntact()) {
            list.link(context.text("rejected.payload"), "/rejected/" + request.id() + "/payload");
        }
        Matcher tasks = TASK.matcher(request.result());
        while (tasks.find()) {
            list.link(context.text("common.task-named", tasks.group(1)), "/tasks/" + tasks.group(1));
        }
        if (request.result().startsWith("genuine")) {
            list.note(context.text("rejected.re-verified-accepted"), "good");
        } else if (context.may("operate")) {
            list.form(
                    context.text("rejected.re-verify-time-received"),
                    "/rejected/" + request.id() + "/verify",
                    context.text("rejected.re-verify"));
            if (payments.missing().stream().anyMatch(missing -> missing.request() == request.id())) {
                offerDismissal(context, list, request.id(), false);
            }
        }
        return views.table(call, list);
    }

    private static List<Row> facts(PageContext context, RejectedRequest request) {
        return List.of(
                Row.field(
                        context.text("rejected.rejection-reason"),
                        request.rejection().reason().code(),
                        request.rejection().detail()),
                Row.field(
                        context.text("common.endpoint"),
                        request.rejection().endpoint(),
                        request.rejection().provider()),
                Row.field(
                        context.text("common.received"),
                        context.time(request.rejection().arrivedAt()),
                        ""),
                Row.field(context.text("rejected.retained-until"), context.time(request.keepUntil()), ""),
                Row.field(
                        context.text("common.source"),
                        request.rejection().request().remoteAddress(),
                        context.number(request.rejection().request().body().length) + " B"),
                Row.field(
                        context.text("rejected.stored-request"),
                        request.isIntact()
                                ? context.text("rejected.intact")
                                : context.text("rejected.stored-data-damaged-encryption"),
                        ""),
                Row.field(context.text("rejected.re-verification"), result(context, request), ""));
    }

    /** The result with the current keys, from the same report as {@code tallygate verify --json}. */
    private static List<Row> verdict(PageContext context, Optional<String> report) {
        String now = context.text("rejected.current-keys");
        if (report.isEmpty()) {
            return List.of(Row.field(now, context.text("rejected.endpoint-no-longer-exists"), ""));
        }
        JsonNode verdict = read(report.get());
        if (verdict.path("valid").asBoolean()) {
            return List.of(Row.field(now, context.text("rejected.valid-re-verify-accept"), ""));
        }
        List<Row> rows = new ArrayList<>();
        rows.add(Row.field(
                now,
                context.text(
                        "rejected.still-rejected",
                        context.label("rejection", verdict.path("reason").asText())),
                ""));
        for (JsonNode finding : verdict.path("findings")) {
            rows.add(Row.field(
                    context.text("rejected.diagnosis"),
                    context.label("finding", finding.path("cause").asText()),
                    finding.path("detail").asText()));
        }
        return List.copyOf(rows);
    }

    private static JsonNode read(String report) {
        try {
            return PlainJson.MAPPER.readTree(report);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the verification report is not valid JSON", e);
        }
    }

    private AdminResponse verify(AdminRequest call) {
        long id = find(call).id();
        try {
            return switch (keys.reverification().verify(id, call.actor())) {
                case ReverificationResult.Taken _, ReverificationResult.TakenBefore _ ->
                    Notice.done("notice.verified").showOn(call, "/rejected/" + id);
                case ReverificationResult.Refused refused ->
                    new Notice(false, withAdvice(Sentence.of("notice.still-rejected"), List.of(refused)))
                            .showOn(call, "/rejected/" + id);
                case ReverificationResult.NotStored(var why) ->
                    throw new ProblemException(503, "not-stored", Sentence.of("error.not-stored", why));
                case ReverificationResult.Impossible(var why) ->
                    throw ProblemException.conflict("error.not-verified", why);
            };
        } catch (InterruptedException e) {
            throw RejectedApi.interrupted();
        }
    }

    private static Sentence withAdvice(Sentence text, Collection<ReverificationResult> results) {
        return results.stream().anyMatch(ReverificationResult::needsTolerance)
                ? text.then(RejectedApi.RAISE_TOLERANCE)
                : text;
    }

    private AdminResponse verifyAll(AdminRequest call) {
        String endpoint = call.requiredField("endpoint");
        if (!keys.endpoints().contains(endpoint)) {
            throw ProblemException.badRequest("endpoint", "error.invalid-endpoint");
        }
        try {
            var results = keys.reverification().verifyAll(endpoint, Optional.empty(), VERIFIED_MAX, call.actor());
            long taken = results.values().stream()
                    .filter(ReverificationResult.Taken.class::isInstance)
                    .count();
            long older = keys.reverification().countOlder(endpoint, Optional.empty(), results);
            Sentence text = older == 0
                    ? Sentence.of("rejected.re-verified-now-valid", results.size(), taken)
                    : Sentence.of("rejected.re-verified-some", results.size(), taken, older);
            return new Notice(taken > 0, withAdvice(text, results.values()))
                    .showOn(call, "/rejected?endpoint=" + LocalUrls.encode(endpoint));
        } catch (InterruptedException e) {
            throw RejectedApi.interrupted();
        }
    }
}
