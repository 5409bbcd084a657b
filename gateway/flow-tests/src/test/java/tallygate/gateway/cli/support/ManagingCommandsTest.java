package tallygate.gateway.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.admin.ManagedRig;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.TestCommands.Result;

/** The commands that ask a running gateway, over its real management port: good and bad input, JSON, exit codes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ManagingCommandsTest {
    private static final String HOSTILE = "\u001B]0;owned\u0007\u001B[31m\u202Ereversed\u009B2J";

    private final ManagedRig rig = new ManagedRig();

    private Path token = Path.of("none");

    /** A command's exit code and output. */
    @BeforeAll
    void keep(@TempDir Path folder) throws IOException {
        token = Files.writeString(folder.resolve("token"), rig.token());
    }

    @BeforeEach
    void empty() {
        rig.empty();
    }

    @AfterAll
    void close() {
        rig.close();
    }

    private Result run(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--url", rig.url(), "--token-file", token.toString()));
        return bare(all.toArray(String[]::new));
    }

    private static Result bare(String... words) {
        return TestCommands.run(words);
    }

    @Test
    void tasksAreListedShownRetriedAndResolved() {
        String one = rig.failed("evt-1", "422 from orders");
        String two = rig.failed("evt-2", "422 from orders");
        assertThat(run("deliveries", "list", "--status", "failed").out()).contains(one, two, "422 from orders");
        assertThat(run("deliveries", "list", "--json").json().path("items").size())
                .isEqualTo(2);
        assertThat(run("deliveries", "list", "--limit", "1").out()).contains("more: --after ");
        assertThat(run("deliveries", "show", one).out())
                .containsPattern("(?m)^ID +" + one + "\nSTATUS +failed$")
                .containsPattern("(?m)^ACCOUNT +\\w")
                .doesNotContain("bizId", "source", "followsCarrier", "NEXT-ATTEMPT");
        assertThat(run("deliveries", "retry", one, "--reason", "handler fixed", "--json")
                        .json()
                        .path("status")
                        .asText())
                .isEqualTo("pending");
        assertThat(run("deliveries", "resolve", two, "--reason", "paid by hand").out())
                .contains("resolved");
        assertThat(run("deliveries", "timeline", two).out()).containsPattern(two + " +Marked as resolved");
        assertThat(run("audit", "list").out()).contains("handler fixed", "paid by hand");
    }

    @Test
    void anOrderNumberNamesItsOnlyDelivery() {
        for (String order : List.of("A 1&b", "1001", "20261227000000000000000001")) {
            String id = rig.ofOrder(order, rig.failed("evt-" + order, "x"));
            assertThat(run("deliveries", "retry", order, "--reason", "r").out()).contains(id, "pending");
        }
    }

    @Test
    void anOrderWithSeveralDeliveriesIsListedAndNotChanged() {
        String one = rig.ofOrder("A-1", rig.failed("evt-1", "x"));
        String two = rig.ofOrder("A-1", rig.failed("evt-2", "x"));

        for (String command : List.of(
                "deliveries retry", "deliveries resolve", "deliveries release", "deliveries resend", "ledger void")) {
            Result result = run((command + " A-1 --reason r").split(" "));
            assertThat(result.exit()).as(command).isEqualTo(Exit.USAGE);
            assertThat(result.err()).contains(one, two, "Nothing was changed");
        }
        assertThat(run("deliveries", "list", "--status", "failed").out()).contains(one, two);
        assertThat(run("deliveries", "timeline", "A-1").exit()).isZero();
    }

    @Test
    void aRetryByOrderTakesItsOnlyUnfinishedDelivery() {
        rig.ofOrder("A-1", rig.delivered("evt-1"));
        String refund = rig.ofOrder("A-1", rig.failed("evt-2", "x"));

        assertThat(run("deliveries", "resolve", "A-1", "--reason", "r").exit()).isEqualTo(Exit.USAGE);
        assertThat(run("deliveries", "retry", "A-1", "--reason", "r").out()).contains(refund, "pending");
    }

    @Test
    void neitherABlankNorAnIdIsReadAsAnOrder() {
        String id = rig.ofOrder("", rig.failed("evt-1", "x"));
        assertThat(run("deliveries", "resolve", "", "--reason", "r").exit()).isEqualTo(Exit.USAGE);

        rig.ofOrder(id, rig.failed("evt-2", "x"));
        assertThat(run("deliveries", "show", id).out()).containsPattern("EVENT +evt-1");
    }

    @Test
    void aCorrectionByOrderNeedsExactlyOneEntry() {
        String id = rig.ofOrder("A-1", rig.failed("evt-1", "x"));

        assertThat(run("ledger", "void", "A-1", "--reason", "r").err()).contains(id, "Nothing was changed");
    }

    @Test
    void aRequestPrintsItsSummary() {
        String id = rig.delivered("evt-1");

        assertThat(run("deliveries", "list", "--status", "delivered").out()).contains(id);
        assertThat(run("deliveries", "resend", id, "--reason", "r").out())
                .contains(id + " with the same idempotency key");
    }

    @Test
    void mapsErrorsToExitCodes() {
        String task = rig.failed("evt-1", "x");
        assertThat(run("deliveries", "show", "999999999").exit()).isEqualTo(Exit.DATA);
        assertThat(run("deliveries", "show", "abc").exit()).isEqualTo(Exit.USAGE);
        assertThat(run("deliveries", "resolve", task).exit()).as("no reason").isEqualTo(Exit.USAGE);
        assertThat(run("deliveries", "retry", task, "--reason", " ").exit()).isEqualTo(Exit.DATA);
        assertThat(run("deliveries", "list", "--status", "lost").exit()).isEqualTo(Exit.DATA);
        assertThat(run("deliveries", "release", task, "--reason", "r").exit()).isEqualTo(Exit.REFUSED);
        assertThat(run("deliveries").exit()).isEqualTo(Exit.USAGE);
        assertThat(run("user", "role", "nobody", "admin", "--reason", "r").exit())
                .isEqualTo(Exit.DATA);
        assertThat(run("user", "add", "Not A Name").exit()).isEqualTo(Exit.DATA);
        assertThat(run("token", "add", "x", "--permission", "everything").exit())
                .isEqualTo(Exit.DATA);
        assertThat(run("token", "revoke", "4711").exit()).isEqualTo(Exit.REFUSED);
        assertThat(run("jobs", "plan").exit()).as("everything must be said").isEqualTo(Exit.USAGE);
        assertThat(run("jobs", "plan", "--cause", "none").exit()).isEqualTo(Exit.DATA);
        assertThat(bare("deliveries", "list", "--url", "http://127.0.0.1:1", "--token-file", token.toString())
                        .exit())
                .isEqualTo(Exit.UNAVAILABLE);
        Result noToken = bare("deliveries", "list", "--url", rig.url(), "--token-file", "/nowhere/token");
        assertThat(noToken.exit()).isEqualTo(Exit.UNAVAILABLE);
        assertThat(noToken.err()).contains("/nowhere/token");
        assertThat(noToken.out()).isEmpty();
    }

    @Test
    void manyTasksArePlannedAndStartedWithTheirExactCount() {
        rig.failed("evt-1", "422 from orders: unknown field 1001");
        rig.failed("evt-2", "422 from orders: unknown field 1002");
        String key = run("jobs", "causes", "--json")
                .json()
                .path("items")
                .path(0)
                .path("key")
                .asText();
        JsonNode plan = run("jobs", "plan", "--cause", key, "--json").json();
        assertThat(plan.path("total").asInt()).isEqualTo(2);
        String job = plan.path("id").asText();
        assertThat(run("jobs", "start", job, "--count", "3", "--reason", "r").exit())
                .isEqualTo(Exit.DATA);
        assertThat(run("jobs", "start", job, "--count", "2", "--reason", "handler fixed")
                        .out())
                .contains("runs");
        assertThat(run("jobs", "start", job, "--count", "2", "--reason", "again")
                        .exit())
                .isEqualTo(Exit.REFUSED);
        assertThat(run("jobs", "pause", job).out()).contains("paused");
        assertThat(run("jobs", "resume", job).out()).contains("runs");
        assertThat(run("jobs", "stop", job).out()).contains("stopped");
        assertThat(run("jobs", "stop", job).exit()).isEqualTo(Exit.REFUSED);
        assertThat(run("jobs", "list").out()).contains("stopped");
    }

    @Test
    void largeJobsAwaitApproval() {
        for (int i = 0; i < 101; i++) {
            rig.failed("evt-" + i, "x");
        }
        JsonNode plan = run("jobs", "plan", "--route", "orders", "--json").json();
        Result started = run("jobs", "start", plan.path("id").asText(), "--count", "101", "--reason", "r");
        assertThat(started.exit()).isZero();
        assertThat(started.out()).contains("waits_for_approval", "waits for a second person");
    }

    @Test
    void managesUsersAndTokens() {
        assertThat(run("user", "add", "lin", "--role", "operator").out()).contains("one-time password: ");
        assertThat(run("user", "add", "lin").exit()).isEqualTo(Exit.REFUSED);
        assertThat(run("user", "role", "lin", "finance", "--reason", "moved").exit())
                .isZero();
        assertThat(run("user", "list").out()).containsPattern("lin +finance");
        rig.tokenOf("lin", 7, "export");
        assertThat(run("user", "disable", "lin").out().lines())
                .containsExactly("lin is disabled and signed out", "revoked tokens: export (7)");
        assertThat(run("user", "list").out()).containsPattern("lin +finance +disabled");
        assertThat(run("user", "enable", "lin").exit()).isZero();
        assertThat(run("user", "sessions", "lin").out()).isEqualToIgnoringNewLines("none");
        assertThat(run("user", "sign-out", "lin", "00").exit()).isEqualTo(Exit.DATA);
        assertThat(run("user", "reset", "lin", "--json").json().path("secret").asText())
                .hasSizeGreaterThan(11);
        assertThat(run("token", "add", "ci", "--permission", "read,operate", "--days", "30")
                        .out())
                .startsWith("tg_");
        String id = run("token", "list", "--json")
                .json()
                .path("items")
                .path(0)
                .path("id")
                .asText();
        assertThat(run("token", "revoke", id).out()).contains("is revoked");
        assertThat(run("audit", "verify").exit()).isZero();
    }

    @Test
    void aResetNamesTheTokensOrRevokesThem() {
        run("user", "add", "lin");
        rig.tokenOf("lin", 7, "export");
        rig.tokenOf("token:export", 8, "copy");
        rig.tokenOf("token:copy", 9, "third");

        assertThat(run("user", "reset", "lin").err()).contains("export (7), copy (8), third (9)", "--keep-tokens");
        assertThat(run("user", "reset", "lin", "--with-tokens", "--keep-tokens").exit())
                .isEqualTo(64);
        assertThat(run("user", "reset", "lin", "--keep-tokens").out())
                .contains("one-time password", "--with-tokens: export (7), copy (8), third (9)");
        assertThat(run("token", "revoke", "8", "--with-tokens").out().lines())
                .containsExactly("token 8 is revoked", "revoked tokens: third (9)");
        assertThat(run("token", "revoke", "9", "--with-tokens").exit()).isZero();
        assertThat(run("user", "reset", "lin", "--with-tokens").out()).contains("revoked tokens: export (7)");
        run("token", "add", "ci", "--permission", "read", "--days", "30");
        assertThat(run("token", "list").out())
                .containsPattern("STATUS +EXPIRES +MADE-BY")
                .containsPattern("ci +read +- +\\d{4}-\\S+ +management-token")
                .containsPattern("export +read +revoked +- +lin");
    }

    @Test
    void showsAnOrderWhoseNumberAUrlCannotHold() {
        for (String order : List.of("A\u001B[31m1", "a/../b")) {
            rig.ofOrder(order, rig.failed("evt-" + order.length(), "refused"));

            assertThat(run("payments", "show", order, "--json")
                            .json()
                            .path("orderId")
                            .asText())
                    .isEqualTo(order);
            assertThat(run("payments", "show", order).out()).isNotBlank().doesNotContain("\u001B");
        }
    }

    @Test
    void escapesTerminalControlCharacters() {
        String task = rig.failed("evt-1", HOSTILE);
        for (Result result : List.of(
                run("deliveries", "list"),
                run("deliveries", "list", "--json"),
                run("deliveries", "show", task),
                run("deliveries", "show", task, "--json"),
                run("jobs", "causes"),
                run("deliveries", "timeline", task))) {
            assertThat(result.out()
                            .chars()
                            .filter(c -> c != '\n' && (c < 0x20 || (c > 0x7E && c < 0xA0) || c == 0x202E)))
                    .isEmpty();
        }
        assertThat(run("deliveries", "list").out()).contains("[U+001B]", "[U+202E]");
        assertThat(run("deliveries", "show", task, "--json")
                        .json()
                        .path("lastError")
                        .asText())
                .as("programs get every character")
                .isEqualTo(HOSTILE);
    }

    @Test
    void replayPreviewsWithoutChangingAnything() {
        String failed = rig.failed("evt-1", "HTTP 400");
        String delivered = rig.delivered("evt-2");

        assertThat(run("replay", "--from=2020-01-02").out()).contains(failed, delivered, "--count 2");
        assertThat(run("replay", "--from=2020-01-02", "--status=failed").out())
                .contains(failed)
                .doesNotContain(delivered);
        for (String filter : List.of("--to=2020-01-03", "--event-type=other.*")) {
            assertThat(run("replay", "--from=2020-01-02", filter, "--json")
                            .json()
                            .get("total")
                            .asInt())
                    .as(filter)
                    .isZero();
        }
        assertThat(run("replay", "--from=yesterday").exit()).isEqualTo(Exit.DATA);
        assertThat(run("jobs", "list", "--json").json().get("items")).isEmpty();
    }

    @Test
    void replayNeedsTheExactCountAndApprovalForDeliveredTasks() {
        rig.failed("evt-1", "HTTP 400");
        rig.delivered("evt-2");

        assertThat(run("replay", "--from=2020-01-02", "--count=3").exit()).isEqualTo(Exit.DATA);
        assertThat(run("replay", "--from=2020-01-02", "--count=2", "--json").out())
                .contains("waits_for_approval");
        assertThat(run("jobs", "list").out()).doesNotContain("runs");
        assertThat(run("replay", "--from=2020-01-02", "--status=failed", "--count=1", "--reason=receiver fixed")
                        .exit())
                .isZero();
        assertThat(run("jobs", "list").out()).contains("runs");
        assertThat(run("audit", "list").out()).contains("receiver fixed");
    }
}
