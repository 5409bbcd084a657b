package tallygate.gateway.admin.console;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.admin.web.WebServer;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Role;
import tallygate.gateway.task.TaskId;

/** A running console with sample incidents, and a Chromium to view it. */
public final class ConsoleFixture implements AutoCloseable {
    static final String PASSWORD = "correct horse battery";
    public static final String EVIL =
            "\"><img src=x onerror=document.title='run'>\u202Egnp\uD83D\uDE00<script>document.title='run'</script>";

    final AdminRig rig;
    private final ConsoleSampleData story;
    private final ConsoleSampleData.Ids seen;
    private final TaskId hostile;
    private final WebServer web;
    private final HeadlessChromium headless = HeadlessChromium.launch();

    /** @param data folder of this scene's own */
    ConsoleFixture(String data) {
        rig = new AdminRig("data-dir: " + data + "\n");
        story = new ConsoleSampleData(rig);
        Browser boss = rig.signIn("boss", Role.ADMIN);
        rig.signIn("marta", Role.OPERATOR);
        story.insert();
        long plan = planned(boss);
        long job = planned(boss);
        boss.post("/jobs/" + job + "/start", Map.of("count", "15", "reason", "handler 2026.11.18-1", "how", "canary"));
        TaskId done = rig.task("evt_done");
        rig.change("UPDATE async_task SET status = 2 WHERE id = ?", done.value());
        long approval = number(boss.post(
                "/tasks/" + done + "/change", Map.of("to", "force", "reason", "the shop lost it", "version", "2.0.0")));
        boss.post("/endpoints/shop-stripe/test", Map.of());
        hostile = rig.task("evt-hostile");
        rig.change(
                "UPDATE async_task SET event_type = ?, biz_id = ?, last_error_sentence = NULL, last_error = ? WHERE id"
                        + " = ?",
                EVIL,
                EVIL,
                EVIL.repeat(4),
                hostile.value());
        seen = new ConsoleSampleData.Ids(plan, job, approval, rig.refusing().refused(EVIL, Instant.now()));
        rig.stores().auditChain().seal(100);
        web = WebServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), rig.dispatcher());
    }

    private static long number(HttpReply reply) {
        return Long.parseLong(Browser.location(reply).replaceAll(".*/", ""));
    }

    private static long planned(Browser boss) {
        return number(boss.post("/jobs", Map.of("match", "all", "route", "orders")));
    }

    ConsoleSampleData.Ids seen() {
        return seen;
    }

    /** Each screen's path by screenshot name. */
    Map<String, String> screens() {
        return story.screens(hostile, seen);
    }

    /** A browser of its own. */
    BrowserContext context(ScreenCheck.Variant variant, boolean hasScript) {
        rig.change(
                "UPDATE user_account SET language = ?, theme = ?",
                variant.language().equals("zh") ? "zh-Hans" : "en",
                variant.theme());
        return headless.browser()
                .newContext(new com.microsoft.playwright.Browser.NewContextOptions()
                        .setBaseURL("http://127.0.0.1:" + web.port())
                        .setJavaScriptEnabled(hasScript)
                        .setTimezoneId(variant.language().equals("zh") ? "Asia/Shanghai" : "UTC")
                        .setLocale(variant.language().equals("zh") ? "zh-CN" : "en-GB")
                        .setViewportSize(variant.width(), variant.height()));
    }

    /** A signed-out page that collects browser console and script errors. */
    static Page page(BrowserContext context, String where, List<String> faults) {
        Page page = context.newPage();
        page.onConsoleMessage(message -> {
            if (message.type().equals("error") && !message.text().contains("status of 4")) {
                faults.add(where + " " + page.url() + ": " + message.text());
            }
        });
        page.onPageError(error -> faults.add(where + " " + page.url() + ": " + error));
        return page;
    }

    static void signIn(Page page, String name) {
        page.fill("input[name=name]", name);
        page.fill("input[name=password]", PASSWORD);
        page.click("button.main");
    }

    @Override
    public void close() {
        headless.close();
        web.close();
        rig.close();
    }
}
