package tallygate.gateway.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void aFullyAcknowledgedRunHasNoProblem() throws Exception {
        LoadResult drive = LoadResult.of(printed(1000, 1000, 0, false), "gateway");
        assertThat(drive).isEqualTo(new LoadResult(64, 5_000, 42.5, 20.1, 8.2, 900, 4_000, 0.12, 0, ""));
    }

    @Test
    void reportsUnexpectedResponsesAndTooFewCallbacks() throws Exception {
        assertThat(LoadResult.of(printed(1000, 997, 2, false), "gateway").problem())
                .contains("not all callbacks were accepted")
                .contains("\"503\":2");
        assertThat(LoadResult.of(printed(1000, 1000, 0, true), "gateway").problem())
                .contains("feed of signed callbacks ended");
    }

    @Test
    void aSharedHostGivesCaveatsAndOnlyErrorsMakeARunInvalid() throws Exception {
        var validity = new Validity();
        validity.record("intake", LoadResult.of(printed(1000, 1000, 0, false), "gateway"));
        assertThat(validity.caveats(true)).isEmpty();

        validity.record("intake", new LoadResult(64, 5_000, 42, 20, 8, 900, 4_000, 1.4, 0, ""));
        validity.record("intake", LoadResult.of(printed(1000, 998, 2, false), "gateway"));
        assertThat(validity.reasons()).isEmpty();
        assertThat(String.join("\n", validity.caveats(false)))
                .contains("up to 1.4 cores", "2 webhooks got a retry response", "runs elsewhere");

        validity.record("intake", LoadResult.of(printed(1000, 999, 0, false), "gateway"));
        assertThat(validity.reasons()).singleElement().asString().startsWith("intake at 64 connections: not all");
    }

    @Test
    void aHealthyInstallationGetsOnlyItsCapacity() {
        assertThat(adviceAtCommitsOf(600)).singleElement().asString().contains("about 6000 webhooks per second");
    }

    @Test
    void warnsAboutASlowDiskAndAboutOneThatCannotBeSyncing() {
        assertThat(adviceAtCommitsOf(8_000)).anyMatch(line -> line.contains("One durable commit takes 8000 µs"));
        assertThat(adviceAtCommitsOf(40)).anyMatch(line -> line.contains("tmpfs"));
    }

    @Test
    void limitsEachPartToBetweenOneSecondAndTwoMinutes() {
        assertThat(BenchPlan.of(1).warmup()).isEqualTo(BenchPlan.of(1).window());
        assertThatThrownBy(() -> BenchPlan.of(0)).hasMessageContaining("asked for 0s");
        assertThatThrownBy(() -> BenchPlan.of(121)).hasMessageContaining("asked for");
    }

    @Test
    void explainsThatItNeedsTheDistribution(@TempDir Path directory) {
        assertThatThrownBy(() -> LoadTools.in(directory)).hasMessageContaining("bin/tallygate bench");
    }

    @Test
    void thePasswordOfTheDatabaseIsNotPrinted() {
        var database = new BenchDatabase("jdbc:mysql://h/d", "u", "hidden", OptionalLong.empty());
        assertThat(database.toString()).doesNotContain("hidden");
    }

    private static List<String> adviceAtCommitsOf(long micros) {
        return BenchAdvice.of(
                6_000, new BenchResult.Lone(micros + 200, micros), new ServerSettings(true, true, 512L << 30, 200));
    }

    @Test
    void adviceCoversServerSettings() {
        assertThat(BenchAdvice.of(
                        6_000, new BenchResult.Lone(800, 600), new ServerSettings(false, false, 512L << 20, 200)))
                .anyMatch(line -> line.contains("innodb_flush_log_at_trx_commit is not 1"))
                .anyMatch(line -> line.contains("sync_binlog is not 1"))
                .anyMatch(line -> line.contains("of 512 MiB keeps the indexes of about 2 million deliveries"));
    }

    private static JsonNode printed(long sent, long accepted, long busy, boolean usedUp) throws Exception {
        return JSON.readTree("""
            {"connections":64,
             "window":{"perSecond":5000.4,"microsPerAccepted":{"gateway":42.5,"database":20.1,"generator":8.2},
                       "latencyMicros":{"p50":900,"p99":4000},"cpu":{"othersCores":0.12}},
             "whole":{"books":{"sent":%d,"accepted":%d,"busy":%d},"statuses":{"200":%d,"503":%d},"usedUp":%s}}
            """.formatted(sent, accepted, busy, accepted, busy, usedUp));
    }
}
