package tallygate.gateway.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.provider.Judgement;
import tallygate.signature.RawRequest;

class BenchTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");

    @Test
    void generatesUniqueSignedCallbacksOfOneKilobyte() {
        var feed = new SignedRequests("r", NOW.getEpochSecond());
        Set<String> ids = new HashSet<>();
        var provider = VerificationBenchmark.provider();
        for (int i = 0; i < 500; i++) {
            RawRequest request = feed.request(i);
            assertThat(request.body()).hasSize(1024);
            Judgement judgement = provider.judge(request, Optional.of(NOW));
            assertThat(judgement).isInstanceOf(Judgement.Genuine.class);
            var event = ((Judgement.Genuine) judgement).events().getFirst();
            assertThat(event.effect()).as("a paid event has an effect").isPresent();
            ids.add(event.eventId());
        }
        assertThat(ids).hasSize(500);
    }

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

        validity.recordLoad(1.4, 0);
        validity.record("intake", LoadResult.of(printed(1000, 998, 2, false), "gateway"));
        assertThat(validity.reasons()).isEmpty();
        assertThat(String.join("\n", validity.caveats(false)))
                .contains("up to 1.4 cores", "2 webhooks got a retry response", "runs elsewhere");

        validity.record("intake", LoadResult.of(printed(1000, 999, 0, false), "gateway"));
        assertThat(validity.reasons()).singleElement().asString().startsWith("intake at 64 connections: not all");
    }

    @Test
    void separatesOwnCpuTimeFromOtherProcesses() {
        var before = new CpuMeter.Reading(1_000_000, 2_000_000, 10_000_000, 0);
        var after = new CpuMeter.Reading(2_000_000, 5_000_000, 15_000_000, 4_000_000_000L);
        CpuMeter.Use use = before.until(after);
        assertThat(use.self()).isEqualTo(1_000_000);
        assertThat(use.database()).isEqualTo(3_000_000);
        assertThat(use.othersCores()).as("1 s of 5 s in 4 s").isEqualTo(0.25);
        Throughput rate = Throughput.of(40_000, use);
        assertThat(rate.perSecond()).isEqualTo(10_000);
        assertThat(rate.gatewayMicros()).isEqualTo(25.0);
        assertThat(rate.databaseMicros()).isEqualTo(75.0);
        assertThat(Throughput.of(0, use).gatewayMicros()).isZero();
        assertThat(new CpuMeter(OptionalLong.empty()).read().self()).isPositive();
    }

    @Test
    void adviceNamesAnomalies() {
        var single = new BenchResult.Raw(1, 1, 120, 200, 90, 8_000, 0);
        var slow = new BenchResult.Lone(20_000, 8_000, 2.5);
        assertThat(BenchAdvice.of(seen(intake(0.5, 200, 2), single, slow)))
                .anyMatch(line -> line.contains("One durable commit takes 8000 µs"))
                .anyMatch(line -> line.contains("writer reaches 0.5 of"))
                .anyMatch(line -> line.contains("An ACK costs 260 µs"))
                .anyMatch(line -> line.contains("2.5 times one plain insert"))
                .anyMatch(line -> line.contains("Commits hold 2.0 rows"));
    }

    @Test
    void aHealthyInstallationGetsOnlyItsCapacity() {
        var single = new BenchResult.Raw(1, 1, 1_400, 200, 90, 600, 0);
        var lone = new BenchResult.Lone(800, 600, 1.33);
        assertThat(BenchAdvice.of(seen(intake(0.9, 45, 40), single, lone)))
                .singleElement()
                .asString()
                .contains("about 6000 webhooks per second");
    }

    @Test
    void warnsAboutImplausiblyFastFsync() {
        var single = new BenchResult.Raw(1, 1, 20_000, 200, 90, 40, 0);
        assertThat(BenchAdvice.of(seen(intake(0.9, 45, 40), single, new BenchResult.Lone(50, 40, 1.25))))
                .anyMatch(line -> line.contains("tmpfs"));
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

    private static BenchAdvice.Measurements seen(
            BenchResult.Intake intake, BenchResult.Raw single, BenchResult.Lone lone) {
        var pickup = new PickupBenchmark.Result(300, 900, 0, 800, 4_000, 9_000);
        var settings = new ServerSettings(true, true, 512L << 30, 200);
        return new BenchAdvice.Measurements(6_000, intake, single, lone, List.of(pickup), settings, true);
    }

    @Test
    void adviceCoversServerSettingsAndBacklog() {
        var pickup = new PickupBenchmark.Result(300, 900, 0, 800, 40_000, 90_000);
        var settings = new ServerSettings(false, false, 512L << 20, 200);
        var single = new BenchResult.Raw(1, 1, 1_400, 200, 90, 600, 0);
        var seen = new BenchAdvice.Measurements(
                6_000,
                intake(0.9, 45, 40),
                single,
                new BenchResult.Lone(800, 600, 1.33),
                List.of(pickup),
                settings,
                true);
        assertThat(BenchAdvice.of(seen))
                .anyMatch(line -> line.contains("innodb_flush_log_at_trx_commit is not 1"))
                .anyMatch(line -> line.contains("sync_binlog is not 1"))
                .anyMatch(line -> line.contains("of 512 MiB keeps the indexes of about 2 million deliveries"))
                .anyMatch(line -> line.contains("waits 40 ms (p95) for a worker at 300 per second"));
    }

    @Test
    void pickUpTimesCountOnlyDeliveredTasks() {
        var committed = Map.of(1L, 1_000_000L, 2L, 1_000_000L, 3L, 1_000_000L);
        var called = Map.of(1L, 3_000_000L, 2L, 500_000L);
        assertThat(PickupBenchmark.Result.of(300, committed, called))
                .isEqualTo(new PickupBenchmark.Result(300, 3, 1, 2_000, 2_000, 2_000));
    }

    private static BenchResult.Intake intake(double writerRatio, double micros, double batch) {
        return new BenchResult.Intake(9_000, micros, 60, writerRatio, 0.6, 64, 0.4, batch, 8, 900, 4_000, 0);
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
