package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser.NewPageOptions;
import com.microsoft.playwright.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.stepped.SteppedGateway;

/** Follows the Stripe tutorial in Chromium, through an outage, and compares the pages with the receiver's own books. */
@Tag("full")
class StripeTutorialBrowserTest {
    private static final String ORDER = "/order?orderId=A-1001";

    private final ScreenCheck check = new ScreenCheck();
    private SteppedGateway gateway;
    private Page page;
    private Language language;

    @ParameterizedTest
    @EnumSource
    void thePagesAgreeWithTheReceiver(Language reader, @TempDir Path folder) throws Exception {
        assumeTrue(HeadlessChromium.isHere(), "Chromium is not installed");
        language = reader;
        try (var running = new SteppedGateway(folder, initialConfig(folder));
                var chromium = HeadlessChromium.launch()) {
            gateway = running;
            Files.writeString(
                    gateway.configFile(),
                    Files.readString(gateway.configFile())
                            .replace("server: {", "server: { management: { approvals: off },"));
            gateway.restart();
            // No step may cross the reader's midnight.
            String noon = String.format(
                    Locale.ROOT,
                    "Etc/GMT%+d",
                    gateway.now().atZone(ZoneOffset.UTC).getHour() - 12);
            page = chromium.browser()
                    .newPage(new NewPageOptions()
                            .setBaseURL(gateway.node().managementUrl())
                            .setLocale(language.locale().toLanguageTag())
                            .setTimezoneId(noon));

            send("checkout,refund", "A-1001");
            signInForTheFirstTime();
            assertThat(page.url()).endsWith(ORDER);
            assertThat(page.textContent(".say h2")).contains("USD 38.00").doesNotContain("stripe");
            assertPagesShow(Map.of("A-1001", 3800L));

            retryDuringAnOutage();
            assertPagesShow(Map.of("A-1001", 3800L, "A-1002", 5000L));

            resendLater();
            assertPagesShow(Map.of("A-1001", 3800L, "A-1002", 5000L));
            assertThat(check.faults()).isEmpty();
        }
    }

    /** The endpoints and routes that the tutorial's first step writes. */
    private static String initialConfig(Path folder) throws Exception {
        Path file = folder.resolve("tallygate.yaml");
        var init = TestCommands.run(
                "init", "--provider", "stripe", "--forward-to", "http://127.0.0.1:9000/", "--config", file.toString());
        assertThat(init.exit()).as(init.err()).isZero();
        return Files.readString(file)
                .replaceAll("(?m)^(server|mode|data-dir|database):.*\n( .*\n)*", "")
                .replace("http://127.0.0.1:9000", "RECEIVER");
    }

    private void send(String steps, String order) {
        var sign = TestCommands.run(
                "sign",
                "--endpoint",
                "stripe",
                "--lifecycle",
                steps,
                "--order",
                order,
                "--amount-minor",
                "5000",
                "--refund-minor",
                "1200",
                "--send",
                "http://127.0.0.1:" + gateway.node().gateway().callbackPort() + "/callbacks/stripe",
                "--config",
                gateway.configFile().toString());
        assertThat(sign.exit()).as(sign.err()).isZero();
        gateway.advance(Duration.ofSeconds(5));
    }

    private void signInForTheFirstTime() {
        String once = gateway.node().admin().firstAdmin().orElseThrow();
        page.navigate(ORDER);
        page.fill("[name=name]", "admin");
        page.fill("[name=password]", once);
        page.click("button.main");
        page.fill("[name=old]", once);
        page.fill("[name=fresh]", ConsoleFixture.PASSWORD);
        page.fill("[name=again]", ConsoleFixture.PASSWORD);
        press("login.change", "notice.password-changed");
    }

    private void retryDuringAnOutage() {
        gateway.receiver().respond("/", 503);
        send("checkout", "A-1002");
        page.navigate("/tasks?status=pending");
        assertThat(sum("td.money")).isEqualTo(5000);
        page.navigate("/tasks?status=success");
        assertThat(sum("td.money")).isEqualTo(3800);

        page.navigate("/order?orderId=A-1002");
        int attempts = calls();
        gateway.advance(Duration.ofSeconds(80));
        assertThat(calls()).as("attempts since the page was loaded").isGreaterThan(attempts);
        press("order.retry", "notice.retried");
        attempts = calls();
        gateway.runUntilIdle();
        assertThat(calls()).isEqualTo(attempts + 1);

        page.reload();
        assertThat(page.locator("#notice").count()).isZero();
        gateway.receiver().respond("/", 204);
        gateway.advance(Duration.ofMinutes(3));
        press("order.retry", "notice.delivered-meanwhile");
    }

    private void resendLater() {
        gateway.advance(Duration.ofMinutes(15));
        int before = calls();
        page.navigate(ORDER);
        press("order.resend", "notice.resent");
        gateway.advance(Duration.ofMinutes(1));
        assertThat(calls()).isEqualTo(before + 1);
        assertThat(gateway.get("/api/v1/alerts").body()).contains("items").doesNotContain("work-delay");
    }

    private void assertPagesShow(Map<String, Long> books) {
        assertThat(gateway.receiver().orders("/")).isEqualTo(books);
        books.forEach((order, net) -> {
            page.navigate("/order?orderId=" + order);
            assertThat(sum(".delivery .money")).isEqualTo(sum("td.money")).isEqualTo(net);
        });
        long total = books.values().stream().mapToLong(Long::longValue).sum();
        Map.of(
                        "/",
                        ".sums dd",
                        "/tasks",
                        "td.money",
                        "/payments",
                        "td.money + td.money",
                        "/payments/totals",
                        "td.money strong",
                        "/payments/entries",
                        "td.money")
                .forEach((path, amounts) -> {
                    page.navigate(path);
                    assertThat(sum(amounts)).as(path).isEqualTo(total);
                    assertThat(page.textContent("main")).contains(text("ledger.test"));
                    if (books.size() == 1) {
                        inspect(path.replace('/', '-'));
                    }
                });
    }

    private void press(String button, String notice) {
        page.click("button:text-is('" + text(button) + "')");
        assertThat(page.textContent("#notice")).isEqualTo(text(notice));
        page.waitForLoadState();
        inspect("-" + notice);
    }

    private void inspect(String name) {
        check.inspect(
                page, new ScreenCheck.Variant(language.locale().getLanguage(), "light", 1280, 720), "tutorial" + name);
    }

    private long sum(String selector) {
        return Pattern.compile("USD (−?[\\d.]+)")
                .matcher(String.join(" ", page.locator(selector).allTextContents()))
                .results()
                .mapToLong(amount ->
                        Long.parseLong(amount.group(1).replace('−', '-').replace(".", "")))
                .sum();
    }

    private int calls() {
        return gateway.receiver().requests("/").size();
    }

    private String text(String key) {
        return Messages.of("console", language).get(key);
    }
}
