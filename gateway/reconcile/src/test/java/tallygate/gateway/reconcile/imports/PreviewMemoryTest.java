package tallygate.gateway.reconcile.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.gateway.reconcile.statement.Period;

class PreviewMemoryTest {
    private final StatementJobs jobs = new StatementJobs(new Random(1));

    private StatementJob preview(int workbooks) {
        var sheets = Collections.nCopies(900, new StatementPreview.Member("s".repeat(255), "", 0));
        var preview =
                new StatementPreview("stripe", sheets, "", "", List.of(), List.of(), List.of(), "", "", true, true, 0);
        Period day = Period.of(LocalDate.EPOCH);
        StatementJob started = jobs.start("shop", Optional.empty(), job -> {
            for (int i = 0; i < workbooks; i++) {
                job.addImported(new StatementImport.Imported("a.xlsx", "", 0, 0, 0, false, true, preview, day, day));
            }
        });
        assertThat(started.await(Duration.ofMinutes(1))).isTrue();
        return started;
    }

    @Test
    void refusesAnUploadWhosePreviewWouldFillTheHeap() {
        assertThat(preview(399).error().orElseThrow().english()).contains("too large to preview");
    }

    @Test
    void forgetsTheOldestLargePreviews() {
        List<StatementJob> all = Stream.of(0, 20, 20, 20, 20).map(this::preview).toList();

        assertThat(all)
                .extracting(job -> jobs.find(job.id()).isPresent())
                .containsExactly(true, false, true, true, true);
    }
}
