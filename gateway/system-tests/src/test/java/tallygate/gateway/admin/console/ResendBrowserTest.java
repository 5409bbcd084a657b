package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.Handlers;
import tallygate.callback.handler.HttpConfig;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.web.WebServer;
import tallygate.gateway.identity.Role;
import tallygate.gateway.operations.BulkRetryRunner;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/** A solo operator in Chromium, with a real worker and an HTTP receiver. */
@Tag("nightly")
class ResendBrowserTest {
    private static final String ERROR =
            "{\"error\":\"unknown SKU <b>\",\"card\":\"4111111111111111\"}" + " ".repeat(4096) + "tail";

    private final Queue<String> idempotencyKeys = new ConcurrentLinkedQueue<>();

    @Test
    void findsAReceivers400ThenRetriesResendsAndReplays() throws Exception {
        assumeTrue(HeadlessChromium.isHere(), "Chromium is not installed");
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        HttpServer receiver = HttpServer.create(loopback, 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                idempotencyKeys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(idempotencyKeys.size() == 1 ? 400 : 200, 0);
                exchange.getResponseBody().write(ERROR.getBytes(StandardCharsets.UTF_8));
            }
        });
        receiver.start();
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/orders";
        try (var rig = new AdminRig("server: { management: { approvals: off } }\n");
                var web = WebServer.start(loopback, Optional.empty(), rig.dispatcher());
                var chromium = HeadlessChromium.launch();
                var handler = Handlers.of(
                        HttpConfig.of(URI.create(url + "?key=url-secret")),
                        new HandlerTools(Clock.systemUTC(), System::nanoTime, new SecureRandom()))) {
            var route = new WorkRoute("orders", handler, RetryPolicy.DEFAULT, WorkRoute.Limits.DEFAULT);
            Worker worker = Worker.of(
                    rig.stores().work(),
                    new WorkConfig(9, WorkConfig.LEASE_DEFAULT, List.of(route)),
                    new RuntimeContext(
                            Clock.systemUTC(), System::nanoTime, new SecureRandom(), new SimpleMeterRegistry()));
            rig.signIn("lin", Role.OPERATOR);
            TaskId task = rig.task("evt-1");
            worker.start();
            try {
                awaitAttempt(rig, 1, TaskStatus.FAILED);
                assertThat(AdminRig.body(rig.signIn("vera", Role.VIEWER).get("/tasks/" + task)))
                        .doesNotContain("unknown SKU");
                Page page = chromium.browser().newPage();
                page.navigate("http://127.0.0.1:" + web.port());
                ConsoleFixture.signIn(page, "lin");
                retryAndResend(rig, page, url);
                replay(rig, page);
            } finally {
                worker.drain(Duration.ofSeconds(5));
            }
            assertThat(idempotencyKeys).hasSize(4).containsOnly(idempotencyKeys.element());
            assertThat(rig.column("SELECT lease_epoch FROM task_attempt WHERE response IS NOT NULL"))
                    .containsExactly("1");
            assertThat(rig.column(
                            "SELECT action FROM audit_log WHERE actor = 'lin' AND action LIKE 'task-%' ORDER BY id"))
                    .containsExactly("task-reopen", "task-force", "task-force");
        } finally {
            receiver.stop(0);
        }
    }

    private static void retryAndResend(AdminRig rig, Page page, String url) {
        page.click("main a[href='/tasks?status=failed']");
        page.click("main table a:has-text('400')");
        page.click("text=order-evt-1");
        page.click(".delivery a");
        assertThat(page.textContent("#attempts"))
                .contains("HTTP 400", url, " ms", "unknown SKU <b>", "411111••••••1111", "first 4 KB")
                .doesNotContain("url-secret", "tail");
        assertThat(page.textContent("main")).contains("Attempt 1: ");
        var check = new ScreenCheck();
        check.inspect(page, new ScreenCheck.Variant("en", "light", 1280, 720), "task-response");
        assertThat(check.faults()).isEmpty();
        page.click("text=Order order-evt-1");
        page.click("button:has-text('Retry now')");
        awaitAttempt(rig, 2, TaskStatus.SUCCESS);
        page.reload();
        page.click("button:has-text('Resend')");
        awaitAttempt(rig, 3, TaskStatus.SUCCESS);
    }

    private static void replay(AdminRig rig, Page page) {
        rig.advanceClock(Duration.ofMinutes(6)); // the password confirmation expires
        page.click("nav.menu a[href='/tasks']");
        page.click("main a:has-text('Replay')");
        page.fill("input[name=from]", "2020-01-02T00:00");
        page.click("button:has-text('Apply')");
        page.click("button:has-text('Replay…')");
        page.fill("textarea[name=reason]", "restored a backup");
        page.fill("input[name=count]", "1");
        page.click("aside button.main");
        page.fill("input[name=password]", ConsoleFixture.PASSWORD);
        page.click("button.main");
        page.click("button:has-text('Submit')");
        assertThat(page.textContent("aside")).contains("restored a backup");
        new BulkRetryRunner(rig.stores().bulk(), 9, _ -> 8).advance();
        awaitAttempt(rig, 4, TaskStatus.SUCCESS);
    }

    private static void awaitAttempt(AdminRig rig, int attempt, TaskStatus status) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> rig.column("SELECT CONCAT(attempts, ' ', status) FROM async_task")
                        .contains(attempt + " " + status.code()));
    }
}
