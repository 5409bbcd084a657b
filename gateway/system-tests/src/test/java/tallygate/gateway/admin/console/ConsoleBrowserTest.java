package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.admin.web.Notice;

/**
 * Checks every screen in Chromium, in both languages, themes and sizes, for accessibility (axe), script and CSP errors.
 * With {@code -Dtallygate.screenshots=true}, screenshots go to target/console-screens. Skipped without Chromium.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ConsoleBrowserTest {
    private final ScreenCheck check = new ScreenCheck();
    private final List<String> faults = check.faults();
    private @Nullable ConsoleFixture opened;

    @BeforeAll
    void open() {
        assumeTrue(HeadlessChromium.isHere(), "no Chromium here");
        opened = new ConsoleFixture("target/console-data");
    }

    @AfterAll
    void close() {
        if (opened != null) {
            opened.close();
        }
    }

    private ConsoleFixture scene() {
        return Objects.requireNonNull(opened);
    }

    private List<String> column(String sql) {
        return scene().rig.column(sql);
    }

    private Page signedIn(ScreenCheck.Variant variant) {
        Page page = ConsoleFixture.page(scene().context(variant, true), variant.name(), faults);
        page.navigate("/login");
        check.inspect(page, variant, "login");
        ConsoleFixture.signIn(page, "boss");
        page.waitForURL("**/");
        return page;
    }

    private void tour(ScreenCheck.Variant variant) {
        tour(variant, scene().screens());
    }

    private void tour(ScreenCheck.Variant variant, Map<String, String> screens) {
        Page page = signedIn(variant);
        screens.forEach((name, path) -> {
            scene().rig.advanceClock(Duration.ofSeconds(1));
            int status = page.navigate(path).status();
            if (status != 200) {
                faults.add(variant.name() + " " + path + " -> " + status);
            }
            check.inspect(page, variant, name);
        });
        int missing = page.navigate("/nothing-here").status();
        check.inspect(page, variant, "missing");
        assertThat(missing).isEqualTo(404);
        page.context().close();
    }

    @Test
    @Tag("full")
    void rendersOneScreenOfEachKind() {
        List<String> names = List.of("overview", "payments", "order", "tasks", "task-hostile", "plan");
        Map<String, String> screens = scene().screens();
        screens.keySet().retainAll(names);
        assertThat(screens).containsOnlyKeys(names);
        tour(new ScreenCheck.Variant("en", "light", 1280, 900), screens);
        assertThat(faults).isEmpty();
    }

    @Test
    @Tag("nightly")
    void rendersEveryScreenInEnglishLight() {
        tour(new ScreenCheck.Variant("en", "light", 1280, 900));
        assertThat(faults).isEmpty();
    }

    @Test
    @Tag("nightly")
    void rendersEveryScreenInChineseDark() {
        tour(new ScreenCheck.Variant("zh", "dark", 1280, 900));
        assertThat(faults).isEmpty();
    }

    @Test
    @Tag("nightly")
    void rendersEveryPhoneScreenInEnglishDark() {
        tour(new ScreenCheck.Variant("en", "dark", 390, 844));
        assertThat(faults).isEmpty();
    }

    @Test
    @Tag("nightly")
    void rendersEveryPhoneScreenInChineseLight() {
        tour(new ScreenCheck.Variant("zh", "light", 390, 844));
        assertThat(faults).isEmpty();
    }

    @Test
    @Tag("full")
    void theOverviewFitsALaptopDownToItsHistoryAndItsBadgeCountsTheList() {
        for (int i = 0; i < 28; i++) {
            scene().rig.change("""
                INSERT INTO ledger_entry (occurred_at, effect_key, account, provider, kind, delta_minor, currency, order_id, payment_id,
                                          task_id, is_test, is_unverified, entered_at)
                VALUES (UTC_TIMESTAMP(3) - INTERVAL ? DAY, ?, 'shop', 'stripe', 'paid', ?, ?, 'A', 'pi', 0, FALSE, FALSE, UTC_TIMESTAMP(3))
                """, i / 2, "shop:paid:" + i, 124_900 * (1 + i % 5), i % 2 == 0 ? "EUR" : "CNY");
        }
        var laptop = new ScreenCheck.Variant("en", "light", 1366, 768);
        Page page = signedIn(laptop);
        scene().rig.change("DELETE FROM ledger_entry WHERE task_id = 0");
        assertThat(page.locator(".takings .chart").count()).isEqualTo(2);
        check.inspect(page, laptop, "overview");
        double historyTop = page.locator("#history").boundingBox().y;
        String badge = page.textContent(".menu a[href='/alerts'] b");
        page.click("#attention header a");
        page.waitForURL("**/alerts");
        check.inspect(page, laptop, "alerts");
        assertThat(page.locator(".card:not(#ended) > .todo > li").count())
                .isGreaterThan(3)
                .hasToString(badge);
        assertThat(historyTop).isLessThan(768);
        assertThat(faults).isEmpty();
        page.context().close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    @Tag("full")
    void onAPhoneADeliveryIsTwoLines(String language) {
        var phone = new ScreenCheck.Variant(language, "light", 390, 844);
        Page page = signedIn(phone);
        for (String status : List.of("", "failed", "pending")) {
            scene().rig.advanceClock(Duration.ofSeconds(1));
            page.navigate("/tasks?status=" + status);
            check.inspect(page, phone, "tasks-" + status);
            assertThat(page.locator("tr[data-id]").all()).isNotEmpty().allSatisfy(row -> {
                assertThat(row.boundingBox().height).as(row.innerText()).isLessThan(66);
                assertThat(row.locator("th a, .money, .st")
                                .filter(new Locator.FilterOptions().setVisible(true))
                                .count())
                        .isEqualTo(3);
            });
        }
        assertThat(faults).isEmpty();
        page.context().close();
    }

    @Test
    @Tag("full")
    void timesAreInTheBrowsersZoneUnlessOneIsChosen() {
        var phone = new ScreenCheck.Variant("zh", "dark", 390, 844);
        Page page = signedIn(phone);
        check.inspect(page, phone, "overview");
        assertThat(page.getAttribute(".sums a", "href")).endsWith("zone=Asia%2FShanghai");
        page.navigate("/account");
        for (var choice : List.of(Map.entry("Etc/UTC", "UTC"), Map.entry("UTC", "Asia/Shanghai"))) {
            page.selectOption("select[name=zone]", choice.getKey());
            page.click("form[action='/account'] button");
            page.waitForSelector(".foot:has-text(' " + choice.getValue() + "')");
        }
        assertThat(faults).isEmpty();
        page.context().close();
    }

    /** Covers the actions that the other tests do not. */
    @Test
    void performsEveryActionByClicking() {
        Page page = signedIn(new ScreenCheck.Variant("en", "light", 1280, 900));
        page.navigate("/jobs/" + planned(page));
        page.fill("textarea[name=reason]", "handler fixed");
        page.fill("input[name=count]", page.textContent("label strong"));
        page.click("aside button.main");
        page.click("text=Pause");
        page.click("text=Resume");
        page.click("text=Stop the job");
        assertThat(page.textContent("#job-title")).contains("stopped");
        page.navigate("/conflicts/" + column("SELECT id FROM callback_conflict").getFirst());
        page.fill("textarea[name=reason]", "asked the provider");
        page.click("button.main");
        page.navigate("/lanes");
        page.click("main table a:has-text('orders')");
        for (String action : List.of("Pause", "Resume")) {
            page.fill("main form:has(button:has-text('" + action + "')) input[name=reason]", "the shop is being moved");
            page.click("main button:has-text('" + action + "')");
        }
        page.navigate("/endpoints/shop-stripe");
        page.click("text=Send test webhook");
        assertThat(page.textContent(".say")).contains("The test returned HTTP 200");
        page.navigate("/users");
        page.fill("form[action='/users'] input[name=name]", "okoro");
        page.click("form[action='/users'] button");
        assertThat(page.textContent(".say")).contains("One-time password of okoro");
        page.click("main table a:has-text('okoro')");
        page.selectOption("select[name=role]", "finance");
        page.fill("input[name=reason]", "moved to finance");
        page.click("form[action$='/role'] button");
        assertThat(page.textContent(".lead")).contains("finance");
        page.navigate("/tokens");
        page.fill("input[name=name]", "probe");
        page.check("input[value=read]");
        page.click("form[action='/tokens'] button");
        assertThat(page.textContent(".say")).contains("tg_");
        page.click("summary:has-text('Revoke')");
        page.click("details[open] button:has-text('Revoke')");
        page.navigate("/rejected/" + scene().seen().rejected());
        page.click("main button");
        page.navigate("/sagas/" + ConsoleSampleData.SAGA);
        assertThat(column("SELECT action FROM audit_log"))
                .contains(
                        "job-start",
                        "job-paused",
                        "job-runs",
                        "job-stopped",
                        "conflict-resolve",
                        "lane-pause",
                        "lane-resume",
                        "endpoint-test",
                        "user-add",
                        "user-role",
                        "token-add",
                        "token-revoke");
        page.context().close();
    }

    private static String planned(Page page) {
        page.navigate("/tasks?status=failed");
        page.click("text=Retry all…");
        page.waitForURL("**/jobs/*");
        return Notice.removeFrom(page.url()).replaceAll(".*/", "");
    }

    @Test
    @Tag("full")
    void aSecondUserApprovesARequest() {
        BrowserContext context = scene().context(new ScreenCheck.Variant("en", "light", 1280, 900), true);
        Page page = context.newPage();
        page.navigate("/login?to=/approvals/" + scene().seen().approval());
        ConsoleFixture.signIn(page, "marta");
        page.waitForURL("**/approvals/*");
        page.click("text=Approve and execute");
        page.waitForSelector("text=Approved and executed");
        context.close();
    }

    @Test
    @Tag("full")
    void navigatesByKeyboardAndRetriesATask() {
        Page page = signedIn(new ScreenCheck.Variant("en", "light", 1280, 900));
        page.keyboard().press("g");
        page.keyboard().press("f");
        page.waitForURL("**/tasks?status=failed");
        page.keyboard().press("?");
        assertThat(page.isVisible("#keys")).isTrue();
        page.keyboard().press("Escape");
        page.navigate("/tasks?status=failed");
        page.keyboard().press("j");
        page.keyboard().press("Enter");
        page.waitForURL("**/order?*");
        String order = page.url();
        String delivery = page.getAttribute(".delivery:has([value=retry]) a", "href");
        page.click("text=Retry now");
        page.waitForSelector("text=Cancel delivery…");
        assertThat(Notice.removeFrom(page.url())).isEqualTo(order);
        assertThat(column("SELECT CONCAT('/tasks/', object_id) FROM audit_log WHERE action = 'task-reopen'"))
                .contains(delivery);
        page.context().close();
    }
}
