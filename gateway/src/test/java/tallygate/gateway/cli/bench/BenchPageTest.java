package tallygate.gateway.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchPageTest {
    private static final Instant AT = Instant.parse("2026-11-30T12:00:00.123Z");

    private static BenchResult result(long perSecond) {
        var intake = new BenchResult.Intake(perSecond, 51, 40, 64, 30, 2_000, 8, 4_100, 19_000, 0);
        var wide = new BenchResult.Intake(perSecond, 45, 33, 256, 90, 5_000, 8, 14_000, 40_000, 0);
        return new BenchResult(
                false,
                List.of("<script> & others"),
                List.of("a shared host"),
                new BenchResult.Box(2, "25.0.3", "11.4.5-MariaDB", "ext4"),
                intake,
                wide,
                new BenchResult.Through(3_000, 2_900, 150, 80, 64, 0, 4_200, 4_200),
                new BenchResult.Lone(400, 300),
                new ServerSettings(true, true, 512L << 20, 200),
                List.of("plan for half of it"));
    }

    @Test
    void showsTheResultsInOneLanguageAndLoadsNothing(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("bench.html");
        BenchPage.write(result(9_400), AT, file);
        String page = Files.readString(file);
        assertThat(page)
                .contains("2026-11-30T12:00:00Z")
                .contains("9400", "51 + 40", "4100 / 19000", "acknowledged after 400 µs")
                .contains("Not valid", "a shared host", "plan for half of it")
                .doesNotContain("http://", "https://", "src=", "结果", "<script");
        assertThat(page).contains("&lt;script&gt; &amp; others");
    }

    @Test
    void leadsWithTheRateOfCompletedTasks() {
        var text = new StringWriter();
        BenchText.print(result(9_400), new PrintWriter(text));
        assertThat(text.toString())
                .startsWith("Whole job, warm: 2900 webhooks per second")
                .contains("9400", "Not valid", "Caveat: a shared host");
        assertThat(BenchPage.page(result(9_400), AT)).containsSubsequence("Whole job, warm: 2900", "<h2>Not valid");
    }

    @Test
    void barsStandInTheirPlotAndTheLongestFillsIt() {
        String page = BenchPage.page(result(0), AT);
        List<Double> widths = Pattern.compile("<rect[^>]* width=\"([0-9.]+)\"")
                .matcher(page)
                .results()
                .map(bar -> Double.valueOf(bar.group(1)))
                .toList();
        assertThat(widths).hasSize(13).allMatch(width -> width >= 0 && width <= 300);
        assertThat(widths).contains(300.0, 0.0);
    }
}
