package tallygate.gateway.rendering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Role;
import tallygate.gateway.text.SentenceJson;

/** A fault in one count or text leaves the page usable, is logged, and fails the test in which it happens. */
@Tag("slow")
class RenderingFaultsTest {
    private final AdminRig rig = new AdminRig();
    private final Browser reader = rig.signIn("vera", Role.VIEWER);

    @AfterEach
    void close() {
        rig.close();
    }

    private void raise(String dueFor) {
        var alert =
                new Alert(AlertKind.BACKLOG_AGE, "orders", Alert.Severity.CRITICAL, "Late.", Map.of("due_for", dueFor));
        rig.stores()
                .alertLedger(1)
                .exchange(List.of(new AlertLedger.Aged(alert, Duration.ZERO)), List.of(), _ -> false, false);
    }

    private String page(String path) {
        HttpReply reply = reader.get(path);
        assertThat(reply.status()).isEqualTo(200);
        return AdminRig.body(reply);
    }

    @Test
    void aPageOutlivesTheMenusCounts() {
        rig.failed("evt-1", "HTTP 422");
        raise("PT1M");
        rig.change("UPDATE alert_open SET severity = 'DIRE'");

        assertThat(page("/tasks")).contains("HTTP 422");
        assertThatThrownBy(RenderingFaults::assertNone).hasMessageContaining("the menu's counts");
    }

    @Test
    void anAlertIsListedThoughOneOfItsFactsCannotBeWorded() {
        String tooLong = Duration.ofSeconds(Long.MAX_VALUE).toString();
        raise(tooLong);

        assertThat(page("/alerts")).contains("runbooks/backlog-age", tooLong);
        assertThat(RenderingFaults.take()).singleElement().asString().contains("due_for", "ArithmeticException");
    }

    @Test
    void aDiscrepancyKeepsItsEnglishTextIfItsSentenceLacksAnArgument() {
        rig.stores().discrepancies().open(DiscrepancyFinding.of("bank-miss", "shop", "pi_1", "day", "Not listed."));

        rig.change(
                "UPDATE discrepancy SET sentence = ?",
                SentenceJson.write(Sentence.of("of.a-later-version")).toString());
        assertThat(page("/discrepancies")).contains("Not listed.");
        assertThat(RenderingFaults.take()).isEmpty();

        rig.change(
                "UPDATE discrepancy SET sentence = ?",
                SentenceJson.write(Sentence.of("text.clauses", "only one")).toString());
        assertThat(page("/discrepancies")).contains("Not listed.");
        assertThat(RenderingFaults.take()).singleElement().asString().contains("text.clauses");
    }

    @Test
    void aDetailThatWasStoredOnlyInEnglishIsShownSo() {
        String stored = "The receiver responded with success to a signature that was 400 s old. Some plugins refuse a"
                + " request that way. Check that the order was processed; if not, see \"An existing webhook script\" in"
                + " the manual and resend the task.";
        rig.stores().discrepancies().open(DiscrepancyFinding.of("signature-stale", "shop", "1", "delivery", stored));
        rig.change("UPDATE user_account SET language = 'zh-Hans'");

        assertThat(page("/discrepancies"))
                .contains("差异", "The receiver responded with success to a signature that was 400 s old.");
    }

    @Test
    void findsAFaultInTheLogOfAProcess(@TempDir Path folder) throws IOException {
        RenderingFaults.addFrom(Files.writeString(
                folder.resolve("log.txt"), "INFO ready\nERROR the menu's counts could not be rendered\n"));

        assertThat(RenderingFaults.take()).hasSize(1);
    }
}
