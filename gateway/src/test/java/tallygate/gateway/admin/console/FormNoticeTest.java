package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.identity.Role;
import tallygate.project.Repository;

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
                        && !route.pattern().matches("/(log(in|out)|password|confirm|account)"))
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
    void aSecondPressSaysWhatHasChanged(String page, String button, String first, String second) {
        rig.failed("failed", "HTTP 400");
        rig.change(
                "UPDATE async_task SET status = 2 WHERE id = ?",
                rig.task("done").value());
        admin.post("/tokens", Map.of("name", "ci", "permission", "read"));
        Browser.Form form = admin.form(page, button);

        assertThat(admin.press(form)).startsWith(page + ": ").contains(first);
        assertThat(admin.press(form)).startsWith(page + ": ").contains(second);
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
}
