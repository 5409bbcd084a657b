package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser.NewPageOptions;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.project.Repository;

/** Follows a paid, an abandoned and a late order of the manual's checkout in Chromium. */
@Tag("slow")
class CheckoutBrowserTest {
    private final ScreenCheck check = new ScreenCheck();
    private SteppedGateway gateway;
    private Page page;
    private Language language;

    @ParameterizedTest
    @EnumSource
    void eachOrderHasOneStory(Language reader, @TempDir Path folder) throws Exception {
        assumeTrue(HeadlessChromium.isHere(), "Chromium is not installed");
        language = reader;
        try (var running = new SteppedGateway(folder, manualsConfig());
                var chromium = HeadlessChromium.launch()) {
            gateway = running;
            page = chromium.browser()
                    .newPage(new NewPageOptions()
                            .setBaseURL(gateway.node().managementUrl())
                            .setLocale(language.locale().toLanguageTag())
                            .setTimezoneId("UTC"));
            Instant started = gateway.now();
            for (String order : List.of("paid", "abandoned", "late")) {
                gateway.post("/api/v1/sagas", """
                    {"saga": "checkout", "key": "%1$s", "bizId": "%1$s", "payload": {"amountMinor": 5000, "currency": "USD"}}
                    """.formatted(order));
            }
            gateway.runUntilIdle().skip(Duration.ofMinutes(33)).advance(Duration.ofMinutes(1));
            signIn();
            aCartWaits(started.plus(Duration.ofMinutes(35)));
            aPaidOrderShips();
            anAbandonedCartIsNoTrouble();
            aLateOrderIsRunAgain();
            assertThat(gateway.receiver().requests("/ship"))
                    .map(request -> request.json().path("bizId").asText())
                    .containsExactly("paid", "late");
            assertThat(check.faults()).isEmpty();
        }
    }

    private String manualsConfig() {
        return Repository.text(Path.of("docs", language.locale().getLanguage(), "sagas.md"))
                .replaceFirst("(?s).*?```yaml(.*?)```.*", "$1")
                .replace("http://shop.internal/saga", "RECEIVER")
                .replace("http://shop.internal", "RECEIVER")
                .replace("${env:STRIPE_WEBHOOK_SECRET}", "SECRET")
                .replace("${file:/run/secrets/shop}", "SECRET");
    }

    private void signIn() {
        String once = gateway.node().admin().firstAdmin().orElseThrow();
        page.navigate("/");
        page.fill("[name=name]", "admin");
        page.fill("[name=password]", once);
        page.click("button.main");
        page.fill("[name=old]", once);
        page.fill("[name=fresh]", ConsoleFixture.PASSWORD);
        page.fill("[name=again]", ConsoleFixture.PASSWORD);
        click("login.change");
    }

    private void aCartWaits(Instant deadline) throws Exception {
        String until = gateway.get("/api/v1/sagas?bizId=paid")
                .json()
                .at("/items/0/waitsUntil")
                .asText();
        assertThat(Instant.parse(until)).isBetween(deadline, deadline.plusSeconds(2));
        assertThat(gateway.command("payments", "show", "paid").out()).contains("saga awaiting-payment", until);
        String shown = text("saga.waits-until", until.substring(0, 19).replace('T', ' '));

        page.navigate("/payments?q=paid");
        assertHeadline("", "payments.not-paid", "saga-state.awaiting-payment");
        assertThat(inspect("order-waiting")).contains(shown);
        page.click("main a[href^='/sagas/']");
        assertThat(inspect("saga-waiting")).contains(shown, "USD 50.00", text("saga.not-started"));
        assertNoTrouble();
    }

    private void aPaidOrderShips() throws Exception {
        gateway.stripe("stripe", gateway.payment("paid", 5000));
        gateway.runUntilIdle();
        page.navigate("/order?orderId=paid");
        assertHeadline("good", "payment-state.paid", "saga-state.completed");
    }

    private void anAbandonedCartIsNoTrouble() {
        gateway.advance(Duration.ofMinutes(1)).advance(Duration.ofMinutes(1));
        page.navigate("/sagas");
        page.click("main a:has-text('abandoned')");
        page.click("main a[href='/order?orderId=abandoned']");
        assertHeadline("", "payments.not-paid", "saga-state.rolled-back");
        page.click("main a[href^='/sagas/']");
        assertThat(inspect("saga-abandoned").contains("was paid within")).isEqualTo(language == Language.ENGLISH);
        assertNoTrouble();
    }

    private void aLateOrderIsRunAgain() throws Exception {
        gateway.stripe("stripe", gateway.payment("late", 5000));
        gateway.advance(Duration.ofMinutes(1));
        page.navigate("/");
        assertThat(page.textContent("main")).contains(text("todo.discrepancies", 1));
        page.navigate("/payments");
        assertThat(page.textContent("tr[data-id=late]")).contains(text("saga-state.rolled-back"));
        page.click("tr[data-id=late] a");
        assertHeadline("fault", "payment-state.paid", "saga-state.rolled-back");
        inspect("order-late");
        page.click(".say a[href^='/discrepancies/']");
        assertThat(inspect("discrepancy-undone")).contains("USD 50.00");

        page.fill("form[action$='/rerun'] [name=reason]", "the customer still wants it");
        click("saga.run-again");
        assertThat(page.textContent("#notice")).contains(text("notice.saga-rerun"));
        gateway.advance(Duration.ofMinutes(1));
        click("order.open");
        assertHeadline("good", "payment-state.paid", "saga-state.completed");
        assertNoTrouble();
    }

    private void assertHeadline(String tone, String money, String saga) {
        assertThat(page.textContent(".say h2")).startsWith(text(money)).endsWith(text(saga));
        assertThat(page.getAttribute(".say:has(h2)", "class")).isEqualTo("say " + tone);
    }

    private void assertNoTrouble() {
        page.navigate("/");
        assertThat(page.textContent("main"))
                .doesNotContain(text("overview.deliveries-trouble"), text("todo.discrepancies", ""));
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("saga");
    }

    private void click(String key) {
        page.click("main :is(a, button):text-is('" + text(key) + "')");
    }

    private String text(String key, Object... arguments) {
        return Messages.of("console", language).get(key, arguments);
    }

    private String inspect(String name) {
        page.waitForLoadState();
        check.inspect(page, new ScreenCheck.Variant(language.locale().getLanguage(), "light", 1280, 720), name);
        return page.textContent("main");
    }
}
