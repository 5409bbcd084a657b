package tallygate.gateway.admin.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.ReverificationResult;
import tallygate.gateway.ingest.keys.KeyService;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.task.RejectedRequest;

/** Lists, diagnoses and re-verifies rejected webhooks. */
public final class RejectedPages {
    private static final int ROWS = 50;
    /** Per request, because each webhook may wait for a commit. */
    private static final int VERIFIED_MAX = 200;

    private static final Pattern TASK = Pattern.compile("task=(\\d{1,19})");
    private static final Pattern COUNTS = Pattern.compile("(\\d{1,4})-(\\d{1,4})");

    private final Views views;
    private final KeyService keys;

    public RejectedPages(Views views, KeyService keys) {
        this.views = views;
        this.keys = keys;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/rejected", Permission.READ, "", this::list),
                AdminRoute.get("/rejected/{id}", Permission.READ, "", this::show),
                AdminRoute.post("/rejected/{id}/verify", Permission.OPERATE, "", this::verify),
                AdminRoute.post("/rejected/verify", Permission.OPERATE, "", this::verifyAll));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        String endpoint = call.query("endpoint").orElse("");
        List<RejectedRequest> found = keys.rejected().list(endpoint, ConflictPages.before(call), ROWS + 1);
        List<Listing.Row> rows =
                found.stream().limit(ROWS).map(one -> row(context, one)).toList();
        Listing list = Listing.of(
                        context.text("rejected.rejected-webhooks"),
                        context.text("rejected.lead"),
                        List.of(
                                context.text("common.received"),
                                context.text("common.reason"),
                                context.text("common.source"),
                                context.text("rejected.re-verification")),
                        rows,
                        new Listing.Empty(
                                context.text("rejected.no-rejected-webhooks"),
                                context.text("rejected.send-invalid-one-tallygate")))
                .withFilters(
                        new Listing.Filter(context.text("common.endpoint"), "endpoint", endpoint, choices(endpoint)))
                .withNextPage(
                        found.size() > ROWS
                                ? "/rejected?endpoint=" + LocalUrls.encode(endpoint) + "&after="
                                        + found.get(ROWS - 1).id()
                                : "");
        Listing noted = call.query("verified")
                .map(counts -> counted(context, list, counts))
                .orElse(list);
        return views.page(call, "table", Map.of("list", context.may("operate") ? withForm(context, noted) : noted));
    }

    private static Listing counted(PageContext context, Listing list, String counts) {
        Matcher both = COUNTS.matcher(counts);
        return both.matches()
                ? list.withNote(
                        context.text("rejected.re-verified-now-valid", both.group(1), both.group(2)),
                        both.group(2).equals("0") ? "wait" : "good")
                : list;
    }

    /** The configured endpoints and the requested one. */
    private List<Listing.Choice> choices(String asked) {
        return Stream.concat(keys.endpoints().stream(), Stream.of(asked))
                .filter(name -> !name.isEmpty())
                .distinct()
                .map(name -> new Listing.Choice(name, name))
                .toList();
    }

    private Listing withForm(PageContext context, Listing list) {
        List<Listing.Choice> endpoints = choices("");
        return endpoints.isEmpty()
                ? list
                : list.with(new Listing.Form(
                        context.text("rejected.re-verify-endpoint-last", VERIFIED_MAX),
                        "/rejected/verify",
                        context.text("rejected.re-verify"),
                        List.of(Listing.Field.choice(context.text("common.endpoint"), "endpoint", endpoints))));
    }

    private static Listing.Row row(PageContext context, RejectedRequest one) {
        return new Listing.Row(
                Long.toString(one.id()),
                "/rejected/" + one.id(),
                List.of(
                        Listing.Cell.of(
                                context.time(one.rejection().arrivedAt()),
                                one.rejection().endpoint()),
                        new Listing.Cell(
                                one.rejection().reason().code(),
                                context.label(
                                        "rejection", one.rejection().reason().code()),
                                "failed",
                                List.of()),
                        Listing.Cell.of(
                                one.rejection().request().remoteAddress(),
                                context.number(one.rejection().request().body().length) + " B"),
                        one.isIntact()
                                ? Listing.Cell.of(one.result())
                                : Listing.Cell.withIcon(
                                        "warn", context.text("rejected.stored-data-damaged-encryption"))));
    }

    private RejectedRequest find(AdminRequest call) {
        return keys.rejected()
                .find(call.id("id"))
                .orElseThrow(() ->
                        ProblemException.notFound(LocalizedText.of("error.no-rejected-webhook", call.path("id"))));
    }

    private AdminResponse show(AdminRequest call) {
        PageContext context = views.context(call);
        RejectedRequest one = find(call);
        List<Listing.Row> rows = new ArrayList<>(facts(context, one));
        rows.addAll(verdict(context, keys.explain(one.id())));
        Listing list = Listing.of(
                        context.text("rejected.rejected-webhook", one.id()),
                        context.label("rejection", one.rejection().reason().code()),
                        List.of(context.text("common.field"), context.text("common.value")),
                        rows,
                        new Listing.Empty("", ""))
                .withParent(new Listing.Link(context.text("common.rejected"), "/rejected"));
        if (context.may("payload") && one.isIntact()) {
            list = list.withLinks(
                    new Listing.Link(context.text("rejected.payload"), "/rejected/" + one.id() + "/payload"));
        }
        Matcher tasks = TASK.matcher(one.result());
        while (tasks.find()) {
            list = list.withLinks(
                    new Listing.Link(context.text("common.task-named", tasks.group(1)), "/tasks/" + tasks.group(1)));
        }
        if (one.result().startsWith("genuine")) {
            list = list.withNote(context.text("rejected.re-verified-accepted"), "good");
        } else if (context.may("operate")) {
            list = list.with(new Listing.Form(
                    context.text("rejected.re-verify-time-received"),
                    "/rejected/" + one.id() + "/verify",
                    context.text("rejected.re-verify"),
                    List.of()));
        }
        return views.page(call, "table", Map.of("list", list));
    }

    private static List<Listing.Row> facts(PageContext context, RejectedRequest one) {
        return List.of(
                fact(
                        context.text("rejected.rejection-reason"),
                        one.rejection().reason().code(),
                        one.rejection().detail()),
                fact(
                        context.text("common.endpoint"),
                        one.rejection().endpoint(),
                        one.rejection().provider()),
                fact(
                        context.text("common.received"),
                        context.time(one.rejection().arrivedAt()),
                        ""),
                fact(context.text("rejected.retained-until"), context.time(one.keepUntil()), ""),
                fact(
                        context.text("common.source"),
                        one.rejection().request().remoteAddress(),
                        context.number(one.rejection().request().body().length) + " B"),
                fact(
                        context.text("rejected.stored-request"),
                        one.isIntact()
                                ? context.text("rejected.intact")
                                : context.text("rejected.stored-data-damaged-encryption"),
                        ""),
                fact(context.text("rejected.re-verification"), one.result(), ""));
    }

    /** The result with the current keys, from the same report as {@code tallygate verify --json}. */
    private static List<Listing.Row> verdict(PageContext context, Optional<String> report) {
        String now = context.text("rejected.current-keys");
        if (report.isEmpty()) {
            return List.of(fact(now, context.text("rejected.endpoint-no-longer-exists"), ""));
        }
        JsonNode verdict = read(report.get());
        if (verdict.path("valid").asBoolean()) {
            return List.of(fact(now, context.text("rejected.valid-re-verify-accept"), ""));
        }
        List<Listing.Row> rows = new ArrayList<>();
        rows.add(fact(
                now,
                context.text("rejected.still-rejected", verdict.path("reason").asText()),
                ""));
        for (JsonNode finding : verdict.path("findings")) {
            rows.add(fact(
                    context.text("rejected.diagnosis"),
                    context.label("finding", finding.path("cause").asText()),
                    finding.path("detail").asText()));
        }
        return rows;
    }

    private static JsonNode read(String report) {
        try {
            return PlainJson.MAPPER.readTree(report);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the verification report is not valid JSON", e);
        }
    }

    private static Listing.Row fact(String name, String value, String more) {
        return new Listing.Row(
                "", "", List.of(Listing.Cell.of(name), Listing.Cell.of(value.isEmpty() ? "–" : value, more)));
    }

    private AdminResponse verify(AdminRequest call) {
        long id = find(call).id();
        try {
            return switch (keys.reverification().verify(id, call.actor())) {
                case ReverificationResult.Taken _, ReverificationResult.TakenBefore _, ReverificationResult.Refused _ ->
                    AdminResponse.seeOther("/rejected/" + id);
                case ReverificationResult.NotStored(var why) ->
                    throw new ProblemException(503, "not-stored", LocalizedText.of("error.not-stored", why));
                case ReverificationResult.Impossible(var why) ->
                    throw ProblemException.conflict(LocalizedText.of("error.not-verified", why));
            };
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    private AdminResponse verifyAll(AdminRequest call) {
        String endpoint = call.requiredField("endpoint");
        if (!keys.endpoints().contains(endpoint)) {
            throw ProblemException.badRequest("endpoint", LocalizedText.of("error.invalid-endpoint"));
        }
        try {
            var results = keys.reverification().verifyAll(endpoint, Optional.empty(), VERIFIED_MAX, call.actor());
            long taken = results.values().stream()
                    .filter(ReverificationResult.Taken.class::isInstance)
                    .count();
            return AdminResponse.seeOther(
                    "/rejected?endpoint=" + LocalUrls.encode(endpoint) + "&verified=" + results.size() + "-" + taken);
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    private static IllegalStateException stopped() {
        Thread.currentThread().interrupt();
        return new IllegalStateException("this node is shutting down; retry on another node or later");
    }
}
