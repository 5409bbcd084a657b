package tallygate.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.admin.ApiTest.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.response.FormStore;
import tallygate.gateway.response.Responder;
import tallygate.gateway.response.StoredForm;
import tallygate.gateway.task.TaskId;
import tallygate.signature.Header;

/**
 * Calls every API route with existing and missing ids, and checks status, content type and body against the OpenAPI
 * document, errors included.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ApiResponsesTest {

    private static final Set<String> WITHOUT_OBJECT = new TreeSet<>(List.of(
            "/api/v1/endpoints/{endpoint}/keys/{key}/signed",
            "/api/v1/rejected/{id}",
            "/api/v1/rejected/{id}/payload",
            "/api/v1/replay",
            "/api/v1/sagas/{sagaId}",
            "/api/v1/statement-jobs/{job}",
            "/api/v1/tasks/{id}/probe"));

    private static final String STATEMENT = """
        balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,automatic_payout_id
        txn_1,2026-05-02 09:00:12,eur,20.00,0.85,19.15,charge,ch_1,po_1
        txn_2,2026-05-02 10:00:00,eur,-19.15,0.00,-19.15,payout,po_1,
        """;

    private static final String NOBODY = "999999999";
    private static final String WHY = "{\"reason\":\"a test\"}";

    @TempDir
    private static Path folder;

    private final AdminRig rig = new AdminRig("statements: { stripe-eu: { format: stripe } }\n");
    private final JsonNode document = json(rig.send("GET", "/api/v1/openapi.json", ""));
    private final SchemaCheck shapes = new SchemaCheck(document);
    private final List<String> ids = new ArrayList<>(List.of(NOBODY));

    @BeforeAll
    void fill() {
        TaskId failed = rig.failed("evt-1", "422 from orders");
        TaskId done = rig.task("evt-2");
        rig.change("UPDATE async_task SET status = 2 WHERE id = ?", done.value());
        rig.change(
                "INSERT INTO callback_conflict (task_id, source, event_id, endpoint, content_digest, request, content)"
                        + " VALUES (?, 's', 'e', 'shop-stripe', 'd', 'POST / HTTP/1.1', 'c')",
                failed.value());
        rig.change(
                "INSERT INTO callback_copy (task_id, copies, first_seen, last_seen, last_address)"
                        + " VALUES (?, 2, UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), '203.0.113.9')",
                failed.value());
        rig.api("POST", "/api/v1/jobs", "{\"all\":true}");
        rig.api("POST", "/api/v1/tasks/" + done + "/force", WHY);
        reconcileADay();
        rig.token("ci", Permission.READ, "30");
        rig.signIn("vera", Role.VIEWER);
        TaskId paid = rig.task("evt-paid");
        rig.change(
                "UPDATE async_task SET status = 2, effect_key = CONCAT(source, ':paid:pi_3'), amount_minor = 100,"
                        + " currency = 'EUR' WHERE id = ?",
                paid.value());
        ids.addAll(List.of(failed.toString(), done.toString(), paid.toString()));
        for (String table : List.of("callback_conflict", "bulk_job", "approval", "api_token", "discrepancy")) {
            ids.addAll(rig.column("SELECT MAX(id) FROM " + table));
        }
        doubt(paid);
    }

    private void doubt(TaskId task) {
        var form = new StoredForm(Responder.route("orders"), 1, "JSON code=7", StoredForm.Verdict.DOUBTED, false, "s");
        FormStore forms = rig.stores().responseForms();
        forms.add(form);
        forms.addDoubt(form, new FormStore.Doubt(task.value(), 0, "", "{}"));
        forms.report(form);
        ids.addAll(rig.column("SELECT MAX(id) FROM discrepancy"));
    }

    private void reconcileADay() {
        Account account = SampleAccounts.account(
                "stripe-eu",
                ProviderFormat.STRIPE,
                ZoneOffset.UTC,
                Set.of(),
                SampleAccounts.rules("", 3, Account.RecoveryMode.NEVER, 0),
                List.of(SampleAccounts.target("shop-stripe", "stripe")));
        try {
            Path file = Files.writeString(folder.resolve("may.csv"), STATEMENT);
            new StatementImport(rig.stores().reconciliation(), SampleAccounts.statementReader(), Clock.systemUTC())
                    .importFile(
                            account,
                            new StatementImport.Request(file, LocalDate.parse("2026-05-02"), "", "test"),
                            false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(rig.api("POST", "/api/v1/statements/stripe-eu/2026-05-02/run", "{}")
                        .status())
                .isEqualTo(200);
    }

    @AfterAll
    void close() {
        rig.close();
    }

    private static String filled(String pattern, String id) {
        return pattern.replace("{endpoint}", "shop-stripe")
                .replace("{route}", "orders")
                .replace("{account}", id.equals(NOBODY) ? "nobody" : "stripe-eu")
                .replace("{key}", "secret-1")
                .replace("/correction", "/correction?action=void")
                .replace("/selection", "/selection?select=bizId")
                .replace("{name}", id.equals(NOBODY) ? "nobody" : "vera")
                .replaceAll("\\{[^}]*}", id);
    }

    private static String period(AdminRoute route) {
        if (Set.of("/api/v1/order", "/api/v1/orders/totals").contains(route.pattern())) {
            return "?orderId=order-evt_1";
        }
        if (route.pattern().startsWith("/api/v1/books/")) {
            return "?month=2026-05";
        }
        return Set.of("/api/v1/statements", "/api/v1/certificates").contains(route.pattern()) ? "?day=2026-05-02" : "";
    }

    /** @return the status */
    private int checked(AdminRoute route, String target, HttpReply reply, List<String> wrong) {
        String place = route.method() + " " + target + " -> " + reply.status();
        JsonNode responses = document.path("paths")
                .path(route.pattern())
                .path(route.method().toLowerCase(Locale.ROOT))
                .path("responses");
        boolean isDone = reply.status() / 100 == 2;
        String status = Integer.toString(reply.status());
        JsonNode content = responses
                .path(responses.has(status) ? status : isDone ? "2XX" : "default")
                .path("content");
        if (!isDone) {
            problem(place, reply, wrong);
        }
        if (reply.body().length == 0) {
            if (!content.isMissingNode() && reply.status() != 204) {
                wrong.add(place + " is empty, described is " + content);
            }
        } else if (!content.has(reply.contentType().replaceAll(";.*", ""))) {
            wrong.add(place + " is " + reply.contentType() + ", described is " + content);
        } else if (reply.contentType().contains("json")) {
            JsonNode schema =
                    content.path(reply.contentType().replaceAll(";.*", "")).path("schema");
            shapes.fits(place, json(reply), schema, wrong);
        }
        return reply.status();
    }

    private static void problem(String place, HttpReply reply, List<String> wrong) {
        if (reply.status() >= 500 || !reply.contentType().equals("application/problem+json")) {
            wrong.add(place + " is no refusal: " + reply.contentType());
            return;
        }
        JsonNode problem = json(reply);
        if (problem.path("status").asInt() != reply.status()
                || !problem.path("type").asText().matches("urn:tallygate:[a-z-]+")
                || problem.path("title").asText().isBlank()
                || problem.path("detail").asText().isBlank()) {
            wrong.add(place + " says " + problem);
        }
    }

    private List<AdminRoute> routes(boolean isWrite) {
        return rig.routes().stream()
                .filter(AdminRoute::isApi)
                .filter(route -> route.isWrite() == isWrite)
                .toList();
    }

    @Test
    void readResponsesMatchOpenApi() {
        List<String> wrong = new ArrayList<>();
        Set<String> unseen = new TreeSet<>();
        for (AdminRoute route : routes(false)) {
            Set<Integer> seen = new TreeSet<>();
            for (String target : new TreeSet<>(ids.stream()
                    .map(id -> filled(route.pattern(), id) + period(route))
                    .toList())) {
                rig.advanceClock(Duration.ofSeconds(1)); // refills the rate limit
                seen.add(checked(route, target, rig.get(target), wrong));
            }
            if (!seen.contains(200)) {
                unseen.add(route.pattern());
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(unseen)
                .as("reads that this test has no object for: their answers are seen as refusals only")
                .isEqualTo(WITHOUT_OBJECT);
    }

    @Test
    void writeResponsesMatchOpenApi() {
        List<String> wrong = new ArrayList<>();
        for (AdminRoute route : routes(true)) {
            String target = filled(route.pattern(), NOBODY);
            for (String body : List.of("{}", "{", "[]", "")) {
                rig.advanceClock(Duration.ofSeconds(1));
                checked(route, target, rig.api(route.method(), target, body), wrong);
            }
        }
        assertThat(wrong).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/run, through=2026-05-03, 200",
        "/run, async=true, 202",
        "/run, lang=zh, 200",
        "'', dryRun=1, 200",
        "'', dryRun=true&async=true, 202"
    })
    void everyFormOfAStatementResponseMatchesOpenApi(String below, String query, int status) {
        AdminRoute route = routes(true).stream()
                .filter(one -> one.pattern().equals("/api/v1/statements/{account}/{day}" + below))
                .findFirst()
                .orElseThrow();
        String target = "/api/v1/statements/stripe-eu/2026-05-02" + below + "?" + query;
        List<String> wrong = new ArrayList<>();
        rig.advanceClock(Duration.ofSeconds(10));

        HttpReply reply = rig.api("POST", target, route.isUpload() ? STATEMENT : "{\"dryRun\": true}");

        assertThat(checked(route, target, reply, wrong)).isEqualTo(status);
        assertThat(wrong).isEmpty();
    }

    @Test
    void errorResponsesMatchOpenApi() {
        String task = rig.failed("evt-3", "422").toString();
        String retry = "/api/v1/tasks/" + task + "/retry";
        String reader = rig.token("reader", Permission.READ);
        Header key = new Header("Idempotency-Key", "once");
        Browser stale = rig.signIn("stale", Role.ADMIN);
        rig.advanceClock(Duration.ofMinutes(6));
        rig.api("POST", "/api/v1/tasks/" + rig.failed("evt-4", "422") + "/retry", WHY, key);
        Map<Integer, List<HttpReply>> refused = Map.of(
                400,
                List.of(
                        rig.get("/api/v1/tasks?status=lost"),
                        rig.get("/api/v1/tasks?limit=0"),
                        rig.get("/api/v1/search?after=x"),
                        rig.api("POST", retry, "{"),
                        rig.api("POST", retry, "{\"reason\":\" \"}")),
                401,
                List.of(
                        rig.send("GET", "/api/v1/tasks", ""),
                        rig.send("GET", "/api/v1/tasks", "", AdminRig.bearer("tg_forged"))),
                403,
                List.of(rig.apiAs(reader, "POST", retry, WHY), stale.api("POST", "/api/v1/privacy/rewrap", WHY)),
                404,
                List.of(rig.get("/api/v1/tasks/" + NOBODY), rig.get("/api/v1/tasks/abc"), rig.get("/api/v1/nothing")),
                405,
                List.of(rig.api("DELETE", "/api/v1/tasks", "")),
                409,
                List.of(
                        rig.api("POST", "/api/v1/tasks/" + task + "/release", WHY),
                        rig.api("POST", "/api/v1/tasks/" + task + "/force", WHY)));
        List<String> wrong = new ArrayList<>();
        refused.forEach((status, replies) -> replies.forEach(reply -> {
            String place = status + ": " + reply.status() + " " + AdminRig.body(reply);
            assertThat(reply.status()).as(place).isEqualTo(status);
            problem(place, reply, wrong);
            shapes.fits(place, json(reply), document.at("/components/schemas/Problem"), wrong);
        }));
        HttpReply other = rig.api("POST", retry, "{\"reason\":\"another body\"}", key);
        assertThat(other.status()).as("a key for one write").isIn(409, 422);
        problem("repeated", other, wrong);
        HttpReply often = rig.get("/api/v1/tally");
        for (int i = 0; i < 2_000 && often.status() == 200; i++) {
            often = rig.get("/api/v1/tally");
        }
        assertThat(often.status()).isEqualTo(429);
        problem("often", often, wrong);
        assertThat(often.headers()).anyMatch(header -> header.isNamed("Retry-After"));
        assertThat(wrong).isEmpty();
    }
}
