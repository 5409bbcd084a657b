package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Role;
import tallygate.project.Repository;
import tallygate.signature.Header;

/** A button returns to a page that says what happened, also when its own page was out of date. */
@Tag("slow")
class FormNoticeTest {
    private final AdminRig rig = new AdminRig("server: { management: { approvals: off } }\n");
    private final Browser admin = rig.signIn("boss", Role.ADMIN);

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void everyFormNamesItsPage() {
        assertThat(Repository.files(".jte"))
                .hasSizeGreaterThan(30)
                .filteredOn(file -> !file.getFileName().toString().matches("(login|confirm|savedform)\\.jte"))
                .flatMap(file -> List.of(Repository.text(file).split("</form>", -1)))
                .filteredOn(form -> form.contains("method=\"post\""))
                .allSatisfy(form -> assertThat(form)
                        .containsAnyOf("@template.formFields", "@template.filterFields", "name=\"back\""));
    }

    @Test
    void everyRefusedFormReturnsToItsPage() {
        assertThat(rig.routes())
                .filteredOn(route -> route.isWrite()
                        && !route.isApi()
                        && !route.pattern().matches("/(log(in|out)|password|confirm|account|payments)"))
                .hasSizeGreaterThan(40)
                .allSatisfy(route -> {
                    rig.advanceClock(Duration.ofSeconds(1));
                    assertThat(Browser.location(admin.post(
                                    route.pattern().replaceAll("\\{\\w+}", "987") + "?back=/nodes", Map.of())))
                            .as(route.pattern())
                            .startsWith("/nodes?notice=0");
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /order?orderId=order-failed | Retry now        | Another attempt is queued | already due or running
        /order?orderId=order-failed | Mark as resolved | is closed                 | has changed since
        /order?orderId=order-done   | Resend           | queued again              | has changed since
        /lanes/orders               | Pause            | is paused                 | already paused
        /tokens                     | Revoke           | is revoked                | no active token
        """)
    void aSecondPressRepeatsTheResultAndAnOlderPageSaysWhatHasChanged(
            String page, String button, String first, String second) {
        rig.failed("failed", "HTTP 400");
        rig.change(
                "UPDATE async_task SET status = 2 WHERE id = ?",
                rig.task("done").value());
        admin.post("/tokens", Map.of("name", "ci", "permission", "read"));
        Browser.Form form = admin.form(page, button);
        Browser.Form ofOtherTab = admin.form(page, button);

        assertThat(admin.press(form)).startsWith(page + ": ").contains(first);
        assertThat(admin.press(form)).startsWith(page + ": ").contains(first);
        assertThat(admin.press(ofOtherTab)).startsWith(page + ": ").contains(second);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        en      | /tokens         | days | Lifetime in days: must be a number
        zh-Hans | /tokens         | days | 有效天数：
        en      | /privacy/revoke | from | Leaked since: must be a time
        zh-Hans | /privacy/revoke | from | 泄露时间：
        zh-Hans | /users          | name | 用户名：须为 1 至 64 个字符
        """)
    void aRefusalCallsTheFieldByItsLabel(String language, String action, String field, String notice) {
        rig.change("UPDATE user_account SET language = ?", language);
        var fields = new HashMap<>(Map.of("back", "/nodes", "name", "ci", "permission", "read", "role", "viewer"));
        fields.put(field, "?");

        assertThat(after(admin.post(action, fields))).contains("<bdi>" + notice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /tasks/987/void            | Why the event is wrong
        /tasks/987/assign-order    | Why this order
        /conflicts/987/resolve     | Resolution note
        /lanes/orders/pause        | Reason for the audit log
        /discrepancies/987/deliver | Reason
        """)
    void aMissingReasonIsCalledWhatItsFormCallsIt(String action, String label) {
        assertThat(after(admin.post(action, Map.of("back", "/nodes", "orderId", "A-1"))))
                .contains("<bdi>" + label + ": ");
    }

    @Test
    void aFormFromBeforeThePasswordWasConfirmedReturnsToItsPage() {
        Browser.Form form = admin.form("/lanes/orders", "Pause");
        admin.post("/confirm", Map.of("password", ConsoleFixture.PASSWORD));

        assertThat(admin.press(form)).startsWith("/lanes/orders: The form does not belong to this session");
    }

    @Test
    void aNoticeShowsOnlyInItsSession() {
        String page = Browser.location(admin.post("/account", Map.of("back", "/account")));

        assertThat(AdminRig.body(admin.get(page))).contains("Saved.");
        assertThat(AdminRig.body(rig.signIn("lin", Role.ADMIN).get(page))).doesNotContain("Saved.");
    }

    @Test
    void aRefusedFormKeepsItsInputOnceAndOnlyInItsSession() {
        String page = Browser.location(admin.post(
                "/tokens", Map.of("back", "/tokens", "name", "\"><b>对账", "days", "soon", "permission", "read")));

        assertThat(AdminRig.body(rig.signIn("lin", Role.ADMIN).get(page))).doesNotContain("对账");
        assertThat(AdminRig.body(admin.get(page)))
                .contains("value=\"&#34;>&lt;b>对账\"", "value=\"soon\"", "value=\"read\" checked")
                .containsOnlyOnce(" checked");
        assertThat(AdminRig.body(admin.get(page))).doesNotContain("value=\"soon\"");
    }

    @Test
    void anOutdatedFormKeepsItsReasonAndGetsTheCurrentVersion() {
        rig.failed("failed", "HTTP 400");
        Browser.Form form = admin.form("/order?orderId=order-failed", "Mark as resolved");
        String version = form.fields().put("version", "outdated");

        assertThat(after(admin.postWithoutToken(form.action(), form.fields())))
                .containsOnlyOnce("value=\"checked\"")
                .containsOnlyOnce("<details class=\"pop\" open>")
                .contains("name=\"version\" value=\"" + version + "\"")
                .doesNotContain("outdated");
    }

    @Test
    void withoutItsTokenOnlyAFormFromTheConsoleKeepsItsInput() {
        Map<String, String> fields = Map.of("back", "/tokens", "name", "nightly");

        assertThat(after(admin.postWithoutToken("/tokens", fields))).doesNotContain("nightly");
        assertThat(after(admin.postWithoutToken("/tokens", fields, new Header("Sec-Fetch-Site", "same-origin"))))
                .contains("value=\"nightly\"");
    }

    @Test
    void aRefusedSignInKeepsTheNameButNotThePassword() {
        HttpReply page = new Browser(rig).post("/login", Map.of("to", "/", "name", "boss", "password", "mistyped"));

        assertThat(page.status()).isEqualTo(401);
        assertThat(AdminRig.body(page)).contains("value=\"boss\"").doesNotContain("mistyped");
    }

    @Test
    void aRefusedFilterReturnsToItsPage() {
        String backwards = "/payments/totals?zone=UTC&from=2026-05-09&through=2026-05-01";
        var fromValidPage = new Header("Referer", "http://localhost/payments/totals");
        var fromItself = new Header("Referer", "http://localhost" + backwards);

        assertThat(after(admin.get(backwards, fromValidPage)))
                .contains("id=\"notice\"", "value=\"2026-05-09\"", "value=\"2026-05-01\"");
        assertThat(admin.get(backwards).status()).isEqualTo(400);
        assertThat(admin.get(Browser.location(admin.get(backwards, fromItself)), fromItself)
                        .status())
                .isEqualTo(400);
    }

    private String after(HttpReply redirect) {
        return AdminRig.body(admin.get(Browser.location(redirect)));
    }
}
