package tallygate.gateway.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.ingest.Exchange;
import tallygate.gateway.ingest.ScriptedStore;

class SpareWritersTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "4, 3"})
    void onlyADistantDatabaseGetsSeveralCommitsAtOnce(int commitMillis, int writers) {
        var setup = IntakeRig.Setup.standard();
        var rig = new IntakeRig(setup.around(store -> new ScriptedStore(store).then((real, batch, owner, lease) -> {
            setup.clock().tick(Duration.ofMillis(commitMillis));
            return real.insert(batch, owner, lease);
        })));
        rig.deliver("evt_first 100");

        // Each event comes twice: once while the load is moderate, and again when it is not.
        List<Exchange> exchanges = IntStream.range(0, 400)
                .mapToObj(i -> rig.post("evt_" + i % 200 + " 100"))
                .toList();

        List<Integer> queued = rig.intake.committers().stream()
                .map(committer -> committer.queue().rows())
                .toList();
        assertThat(queued).filteredOn(rows -> rows > 0).hasSize(writers);
        assertThat(queued.get(1) + queued.get(2))
                .as("a burst stays in one queue")
                .isLessThan(96);
        rig.work();
        assertThat(exchanges).allMatch(Exchange::isAcknowledged);
        assertThat(rig.rows()).hasSize(201);
    }

    @Test
    void noticesADatabaseThatMovesAwayAndBack() {
        var fastest = new FastestCommit();
        fastest.record(1, 1);

        IntStream.range(0, 2 * FastestCommit.WINDOW).forEach(_ -> fastest.record(200, 9));
        assertThat(fastest.nanos()).as("large commits are slow anywhere").isOne();

        IntStream.range(0, 2 * FastestCommit.WINDOW).forEach(i -> fastest.record(3, 4 + i % 5));
        assertThat(fastest.nanos()).isEqualTo(4);

        fastest.record(1, 1);
        assertThat(fastest.nanos()).isOne();
    }
}
