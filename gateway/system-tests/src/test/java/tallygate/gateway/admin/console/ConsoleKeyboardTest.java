package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.admin.HostileRows;

/** The console by keyboard alone, without its script, and with hostile text in every field. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class ConsoleKeyboardTest {
    private static final ScreenCheck.Variant WIDE = new ScreenCheck.Variant("en", "light", 1280, 900);
    private static final ScreenCheck.Variant PHONE = new ScreenCheck.Variant("zh", "light", 390, 844);
    /** Every page with rows that lead somewhere. */
    private static final List<String> LISTS = List.of(
            "/tasks",
            "/tasks?status=failed",
            "/rejected",
            "/conflicts",
            "/discrepancies",
            "/books",
            "/sagas",
            "/dead-letters",
            "/endpoints",
            "/lanes",
            "/audit",
            "/users",
            "/approvals",
            "/jobs");

    /** Fewer screens with hostile text would mean that the others failed, or were not given any. */
    private static final int SHOWING_MIN = 16;

    private final List<String> faults = new ArrayList<>();
    private @Nullable ConsoleFixture opened;

    @BeforeAll
    void open() {
        assumeTrue(HeadlessChromium.isHere(), "no Chromium here");
        opened = new ConsoleFixture("target/console-hands");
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

    private Page signedIn(ScreenCheck.Variant variant, boolean hasScript, String name) {
        return signedIn(scene(), variant, hasScript, name);
    }

    private Page signedIn(ConsoleFixture scene, ScreenCheck.Variant variant, boolean hasScript, String name) {
        Page page = ConsoleFixture.page(scene.context(variant, hasScript), variant.name(), faults);
        page.navigate("/login");
        ConsoleFixture.signIn(page, name);
        page.waitForURL("**/");
        return page;
    }

    @Test
    void everyListSupportsKeyboardShortcuts() {
        Page page = signedIn(WIDE, true, "boss");
        for (String list : LISTS) {
            scene().rig.advanceClock(Duration.ofSeconds(1));
            page.navigate(list);
            page.keyboard().press("j");
            page.keyboard().press("j");
            page.keyboard().press("k");
            assertThat(page.evaluate("() => [...document.querySelectorAll('main tbody tr[data-href]')]"
                            + ".indexOf(document.querySelector('tr[aria-selected=\"true\"]'))"))
                    .as("row of %s", list)
                    .isEqualTo(0);
            page.keyboard().press("/");
            assertThat(page.evaluate("() => document.activeElement.name"))
                    .as("search on %s", list)
                    .isEqualTo("q");
            page.keyboard().type("j?");
            assertThat(page.inputValue("#q")).as("no key works in a field").isEqualTo("j?");
            assertThat(page.isVisible("#keys")).isFalse();
            page.evaluate("() => document.activeElement.blur()");
            page.keyboard().press("?");
            assertThat(page.isVisible("#keys")).as("help on %s", list).isTrue();
            page.keyboard().press("Escape");
        }
        page.context().close();
        assertThat(faults).isEmpty();
    }

    @Test
    void goToShortcutsReachEverySection() {
        Page page = signedIn(WIDE, true, "boss");
        List<String> letters = List.of("c", "t", "f", "r", "s", "e", "l", "a", "o");
        List<String> places = List.of(
                "rejected",
                "tasks",
                "tasks?status=failed",
                "discrepancies",
                "sagas",
                "endpoints",
                "lanes",
                "audit",
                "");
        for (int i = 0; i < letters.size(); i++) {
            scene().rig.advanceClock(Duration.ofSeconds(1));
            page.keyboard().press("g");
            page.keyboard().press(letters.get(i));
            String place = "/" + places.get(i);
            page.waitForURL(url -> url.endsWith(place));
        }
        page.context().close();
    }

    @Test
    void tabReachesTheFirstRowAndGoesBackWithoutBeingTrapped() {
        Page page = signedIn(WIDE, true, "boss");
        page.navigate("/discrepancies");
        List<Object> forth = new ArrayList<>();
        String here = "() => document.activeElement.getAttribute('href') || document.activeElement.name";
        page.keyboard().press("Tab");
        assertThat(page.evaluate(here)).as("the first stop").isEqualTo("#main");
        for (int i = 0; i < 45; i++) {
            page.keyboard().press("Tab");
            forth.add(page.evaluate(here));
        }
        assertThat(forth)
                .contains("q", "/tasks", "kind", "/discrepancies?show=all")
                .anySatisfy(place -> assertThat(place).asString().matches("/discrepancies/\\d+"));
        page.keyboard().press("Shift+Tab");
        page.keyboard().press("Shift+Tab");
        assertThat(page.evaluate("() => document.activeElement !== document.body"))
                .isEqualTo(true);
        page.context().close();
    }

    @Test
    @Tag("nightly")
    void withoutScriptTheEssentialsWork() {
        Page page = signedIn(PHONE, false, "boss");
        assertThat(page.isVisible("nav.menu a[href='/tasks']"))
                .as("the menu is open")
                .isTrue();
        page.navigate("/tasks");
        page.click("nav.views a[href$=failed]");
        page.click(".filter button.main");
        page.waitForURL("**/tasks?*status=failed*");
        page.click("main tr[data-href] th a >> nth=2");
        page.waitForURL("**/order?*");
        String task =
                page.getAttribute(".delivery:has([value=settle]) a", "href").replaceAll(".*/", "");
        page.click("form:has([value=settle]) summary");
        page.fill("form:has([value=settle]) input[name=reason]", "by hand, without script");
        page.click("form:has([value=settle]) button");
        assertThat(scene().rig.column("SELECT reason FROM audit_log WHERE object_id = ?", task))
                .contains("by hand, without script");
        page.navigate("/tasks?status=failed");
        page.click("form[action$='/plan'] button >> nth=0");
        page.waitForURL("**/jobs/*");
        page.fill("textarea[name=reason]", "handler fixed");
        page.fill("input[name=count]", page.textContent("label strong"));
        page.click("aside button.main");
        assertThat(page.textContent("#job-title")).contains("执行中");
        page.context().close();
        BrowserContext other = scene().context(PHONE, false);
        Page marta = ConsoleFixture.page(other, "marta", faults);
        marta.navigate("/login?to=/approvals/" + scene().seen().approval());
        ConsoleFixture.signIn(marta, "marta");
        marta.click("form[action$='/agree'] button.main");
        assertThat(marta.textContent("aside")).contains("已批准并执行");
        other.close();
        assertThat(faults).isEmpty();
    }

    @Tag("O-141")
    @Tag("T-25")
    @Test
    void hostileTextInEveryFieldIsTextOnEveryPage() {
        try (ConsoleFixture spoilt = new ConsoleFixture("target/console-hostile")) {
            hostile(spoilt, PHONE);
        }
        assertThat(faults).isEmpty();
    }

    @Tag("nightly")
    @Test
    void hostileTextIsAlsoTextOnWideScreens() {
        try (ConsoleFixture spoilt = new ConsoleFixture("target/console-hostile")) {
            hostile(spoilt, WIDE);
        }
        assertThat(faults).isEmpty();
    }

    private void hostile(ConsoleFixture scene, ScreenCheck.Variant variant) {
        HostileRows rows = new HostileRows(scene.rig);
        rows.spoil();
        assertThat(rows.spoilt())
                .as("columns that hold text of others")
                .contains(
                        "async_task.biz_id",
                        "async_task.payload",
                        "task_attempt.error",
                        "audit_log.reason",
                        "discrepancy.detail",
                        "saga_log.last_error");
        Page page = signedIn(scene, variant, true, "boss");
        Set<String> showing = new HashSet<>();
        scene.screens().forEach((name, path) -> {
            scene.rig.advanceClock(Duration.ofSeconds(1));
            int status = page.navigate(path).status();
            Object found = page.evaluate("() => ({run: document.title === 'run',"
                    + " made: document.querySelectorAll('img, [onerror], main script, b.evil').length,"
                    + " turned: /[\\u202a-\\u202e\\u2066-\\u2069]/.test(document.body.innerText),"
                    + " wide: Math.max(0, document.documentElement.scrollWidth - innerWidth)})");
            if (String.valueOf(page.textContent("body")).contains("<img src=x onerror=")) {
                showing.add(name);
            }
            if (status >= 500 || !found.equals(HostileRows.HARMLESS)) {
                faults.add(variant.name() + " " + path + " " + status + " " + found);
            }
        });
        if (showing.size() < SHOWING_MIN) {
            faults.add(variant.name() + " hostile text was shown only by " + showing);
        }
        page.context().close();
    }
}
