package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.stepped.badday.Console;

/**
 * Walks the pages as each role, and sends every form that they offer twice. None is refused, the second sending
 * changes nothing, and the audit log has an entry exactly if something has changed.
 */
@Tag("slow")
class ConsoleFormsTest {
    private static final String CONFIG = """
        endpoints:
          - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
          - { name: paused, provider: stripe, secrets: [SECRET], route: paused }
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" }, retry: { schedule: [1h, 1h] } }
          paused: { handler: { kind: http, url: "RECEIVER/paused" }, retry: { schedule: [1h, 1h] } }
        statements: { shop: { format: stripe, recover: never } }
        sagas:
          participants: { shop: { url: "RECEIVER/steps" } }
          definitions:
            ship:
              steps:
                - { name: label, participant: shop, action: /label, compensation: /undo }
                - { name: send, participant: shop, action: /send, pivot: true }
                - { name: mail, participant: shop, action: /mail }
        """;

    /** They end the walker's session, need a file, or take a text that only a person can write. */
    private static final Pattern SKIPPED = Pattern.compile(
            "/(logout|password|payments|account)|.*/(content|edit|upload|sessions/.*|balances?|payouts?/.*)");

    /** What these come to is known only once they have run, and they say so. */
    private static final Pattern TRIALS = Pattern.compile("/rejected/.*verify|.*/preview|/endpoints/.*|.*/run");

    private static final List<String> STATE = List.of(
            "SELECT CONCAT_WS(' ', id, status, wait_reason, next_retry_time, payment_flags, payload IS NULL) FROM"
                    + " async_task",
            "SELECT CONCAT_WS(' ', id, version) FROM discrepancy",
            "SELECT CONCAT_WS(' ', id, status) FROM approval",
            "SELECT CONCAT_WS(' ', id, status, held, updated_at) FROM saga_instance",
            "SELECT CONCAT_WS(' ', id, claim) FROM rejected_callback",
            "SELECT CONCAT_WS(' ', id, resolved_at) FROM callback_conflict");
    private static final List<String> SMALL_TABLES =
            List.of("lane", "user_account", "api_token", "bulk_job", "statement_file", "period_close");

    private SteppedGateway gateway;
    private int names;

    private void fill() throws Exception {
        LocalDate day = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(2);
        gateway.assumeSwitched().skip(Duration.ofDays(4));
        gateway.receiver().respond("/paused", 503);
        gateway.receiver()
                .respond(
                        "/orders",
                        call -> StubReceiver.Reply.of(
                                switch (call.json().path("bizId").asText()) {
                                    case "failed", "resolved" -> 422;
                                    case "waiting" -> 503;
                                    default -> 204;
                                }));
        gateway.receiver()
                .respond(
                        "/steps",
                        call -> call.body().contains("stuck") && call.target().endsWith("mail")
                                ? StubReceiver.Reply.of(503)
                                : call.body().contains("refused")
                                                && call.target().endsWith("send")
                                        ? StubReceiver.Reply.of(409)
                                        : StubReceiver.Reply.json("{}"));
        for (String order : List.of("paid", "moved", "failed", "resolved", "waiting")) {
            gateway.stripe("shop", gateway.payment(order, 4500));
        }
        gateway.stripe("shop", gateway.payment("paid", 4600));
        gateway.stripe("paused", gateway.payment("later", 100));
        gateway.stripe(gateway.node(), "shop", gateway.payment("rejected", 990), "whsec_b3RoZXI=");
        for (String cart : List.of("done", "stuck", "refused")) {
            post("/sagas", "{\"saga\":\"ship\",\"key\":\"%1$s\",\"bizId\":\"%1$s\",\"payload\":{}}".formatted(cart));
        }
        gateway.advance(Duration.ofSeconds(20));

        post("/lanes/paused/pause", "{\"reason\":\"maintenance\"}");
        post("/tasks/" + task("resolved") + "/settle", "{\"reason\":\"booked by hand\"}");
        post("/tasks/" + task("moved") + "/void", "{\"reason\":\"outdated soon\"}");
        post("/tasks/" + task("moved") + "/assign-order", "{\"orderId\":\"other\",\"reason\":\"wrong cart\"}");
        post("/statements/shop/" + day, """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]
            txn_1,%1$s 09:00:00,eur,12.00,0,12.00,charge,ch_lost,pi_lost,lost
            txn_2,%1$s 09:00:00,eur,46.00,0,46.00,charge,ch_paid,pi_paid,paid
            """.formatted(day));
        post("/statements/shop/" + day + "/run", "{}");
        new Console(gateway, "colleague", Role.OPERATOR);
        gateway.advance(Duration.ofSeconds(20));
    }

    private String task(String order) throws Exception {
        return gateway.column("SELECT id FROM async_task WHERE biz_id = '" + order + "'")
                .getFirst();
    }

    private void post(String path, String body) {
        var response = gateway.post("/api/v1" + path, body);
        assertThat(response.status()).as(response.body()).isBetween(200, 202);
    }

    private List<String> state() throws Exception {
        List<String> state = new ArrayList<>();
        for (String query : STATE) {
            state.addAll(gateway.column(query));
        }
        for (String table : SMALL_TABLES) {
            String columns = gateway.column(
                            "SELECT GROUP_CONCAT(CONCAT('HEX(`', column_name, '`)')) FROM information_schema.columns"
                                    + " WHERE table_schema = DATABASE() AND table_name = '" + table + "'")
                    .getFirst();
            state.addAll(gateway.column("SELECT CONCAT_WS(' ', " + columns + ") FROM " + table));
        }
        return state;
    }

    private long audited() throws Exception {
        return gateway.number(
                "SELECT COUNT(*) FROM audit_log WHERE actor = 'walker' AND action NOT LIKE '%-read' AND action NOT"
                        + " LIKE '%-confirmed'");
    }

    /** What a person would type, choose and tick. */
    private String input(Console.Form form, String page) {
        StringJoiner input = new StringJoiner("&");
        if (form.action().matches("/jobs|/tasks/release")) {
            Pattern.compile("<input(?=[^>]* form=\"picked\")[^>]* value=\"(\\d+)\"")
                    .matcher(page)
                    .results()
                    .forEach(box -> input.add("task=" + box.group(1)));
        }
        Pattern.compile("(?s)<select[^>]* name=\"(\\w+)\".*?<option value=\"([^\"]+)\"")
                .matcher(form.html())
                .results()
                .forEach(select -> input.add(select.group(1) + "=" + select.group(2)));
        for (MatchResult field : Pattern.compile("<(?:input|textarea)(?![^>]*hidden)[^>]* name=\"(\\w+)\"[^>]*>")
                .matcher(form.html())
                .results()
                .toList()) {
            Matcher value = Pattern.compile(" value=\"([^\"]+)\"").matcher(field.group());
            String typed = switch (field.group(1)) {
                case "reason", "note" -> "checked";
                case "count" -> form.html().replaceFirst("(?s).*<strong>(\\d+)</strong>.*", "$1");
                case "name" -> "new" + ++names;
                case "amount" -> "1.00";
                case "currency" -> "EUR";
                case "from" -> gateway.now().toString();
                case "endpoint" -> "shop";
                case "key" -> "key:0123abcd";
                default -> value.find() ? value.group(1) : "";
            };
            if (!field.group().contains("checkbox") || !input.toString().contains(field.group(1) + "=")) {
                input.add(field.group(1) + "=" + URLEncoder.encode(typed, StandardCharsets.UTF_8));
            }
        }
        return input.toString();
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void everyFormThatIsOfferedSucceedsAndActsOnce(Role role, @TempDir Path folder) throws Exception {
        try (var started = new SteppedGateway(folder, CONFIG)) {
            gateway = started;
            fill();
            var console = new Console(gateway, "walker", role);
            console.signIn();
            console.confirm();

            var softly = new SoftAssertions();
            Set<String> seen = new HashSet<>(Set.of("/"));
            Set<String> sent = new HashSet<>();
            var next = new ArrayDeque<>(List.of("/"));
            while (!next.isEmpty()) {
                String page = next.removeFirst();
                SteppedGateway.Response shown = console.get(page);
                softly.assertThat(shown.status()).as("%s is linked", page).isIn(200, 303);
                Console.links(shown.body()).stream()
                        .filter(
                                link -> !link.matches(
                                        "/(alerts/runbooks|manual|api|history|events).*|.*\\.(csv|xlsx).*|.*[?&](range|after|from|since|sort|at)=.*"))
                        .filter(link ->
                                seen.add(link.replaceAll("[?&]back=[^&]*|\\d{4}-\\d\\d(-\\d\\d)?(?!.*" + "\\?)", "")))
                        .forEach(next::add);
                for (Optional<Console.Form> form = unsent(shown, sent);
                        form.isPresent();
                        form = unsent(console.get(page), sent)) {
                    sendTwice(console, page, form.get(), softly);
                }
            }

            softly.assertAll();
            assertThat(sent).hasSizeGreaterThanOrEqualTo(role.permissions().contains(Permission.OPERATE) ? 20 : 0);
            assertThat(seen).hasSizeGreaterThan(30);
        }
    }

    private static Optional<Console.Form> unsent(SteppedGateway.Response page, Set<String> sent) {
        return Console.forms(page.body()).stream()
                .filter(form -> !SKIPPED.matcher(form.action().replaceFirst("\\?.*", ""))
                        .matches())
                .filter(form ->
                        sent.add(form.action().replaceAll("\\?.*|(?<=/approvals/)\\d\\d+|(?<=/users/)new\\d+", "") + " "
                                + Console.text(form.html().replaceAll("(?s).*<button", "<"))))
                .findFirst();
    }

    private void sendTwice(Console console, String page, Console.Form form, SoftAssertions softly) throws Exception {
        String what = form.action() + " on " + page + " ("
                + Console.text(form.html().replaceAll("(?s).*<button", "<")).strip() + ")";
        String input = input(form, console.get(page).body());
        List<String> before = state();
        long entries = audited();

        SteppedGateway.Response first = console.post(form, input);
        String next = console.location();
        List<String> after = state();
        long entriesAfter = audited();
        SteppedGateway.Response second = console.post(form, input);

        if (first.status() == 200 && second.status() == 303) {
            // A page that shows a secret is not stored.
            softly.assertThat(console.get(console.location()).body())
                    .as("second %s", what)
                    .contains("This was done already");
        } else {
            softly.assertThat(console.location()).as("second %s", what).isEqualTo(next);
            softly.assertThat(second.status()).as("second %s", what).isEqualTo(first.status());
        }
        softly.assertThat(state()).as("after a second %s", what).isEqualTo(after);
        softly.assertThat(audited()).as("audited after a second %s", what).isEqualTo(entriesAfter);
        if (!TRIALS.matcher(form.action()).matches()) {
            boolean isRefused = first.status() >= 400 || next.contains("notice=0");
            String said = isRefused
                    ? Console.text(
                            next.isEmpty() ? first.body() : console.get(next).body())
                    : "";
            softly.assertThat(said.substring(0, Math.min(200, said.length())))
                    .as("refusal of %s", what)
                    .isEmpty();
            softly.assertThat(entriesAfter > entries)
                    .as("whether %s is audited", what)
                    .isEqualTo(!after.equals(before));
            softly.assertThat(isRefused || !after.equals(before))
                    .as("whether %s has done anything", what)
                    .isTrue();
        }
        gateway.runUntilIdle();
    }
}
