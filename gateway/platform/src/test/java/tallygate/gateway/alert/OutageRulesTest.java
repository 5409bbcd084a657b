package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;

class OutageRulesTest {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicLong nanos = new AtomicLong();
    private final AlertManager alertManager =
            new AlertManager(new LoggedAlerts(), InstantSource.system(), nanos::get, meters);
    private Optional<Sentence> storeError = Optional.empty();
    private final OutageRules rules = new OutageRules(
            alertManager, meters, nanos::get, "node", () -> storeError, job -> Optional.of(Sentence.verbatim(job)));

    private AtomicLong gauge(String name, long initial, String... tags) {
        var value = new AtomicLong(initial);
        Gauge.builder(name, value::get).tags(tags).register(meters);
        return value;
    }

    private List<String> alertsAfter(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        rules.evaluate();
        return alertManager.open().stream()
                .map(alert -> alert.kind() + " " + alert.subject())
                .toList();
    }

    @Test
    void alertsOnAStaleJobUnlessADatabaseOutageExplainsIt() {
        AtomicLong databaseUp = gauge("tallygate.database.up", 0);
        AtomicLong stale = gauge("tallygate.job.stale", 1, "name", "retention");
        assertThat(alertsAfter(300)).isEmpty();

        databaseUp.set(1);
        assertThat(alertsAfter(30)).isEmpty();
        assertThat(alertsAfter(60)).containsExactly("job-stale retention");
        assertThat(alertManager.open().getFirst().facts()).containsEntry("error", "retention");

        stale.set(0);
        assertThat(alertsAfter(5)).isEmpty();
    }

    @Test
    void alertsOnQueuesThatNobodyReads() {
        gauge("tallygate.queue.oldest", 0, "route", "rabbit");
        gauge("tallygate.queue.oldest", 0, "route", "redis");
        gauge("tallygate.handler.reading", 0, "route", "rabbit", "reading", "ready");
        AtomicLong consumers = gauge("tallygate.handler.reading", 0, "route", "rabbit", "reading", "consumers");
        AtomicLong depth = gauge("tallygate.handler.reading", 3, "route", "redis", "reading", "ready");
        assertThat(alertsAfter(5)).isEmpty();
        assertThat(alertsAfter(60)).containsExactlyInAnyOrder("consumers-gone rabbit", "consumers-gone redis");

        consumers.set(1);
        depth.set(2);
        assertThat(alertsAfter(5)).isEmpty();
    }

    @Test
    void acceptsAListThatDoesNotShrinkWhileItsConsumerIsHeard() {
        gauge("tallygate.queue.oldest", 0, "route", "redis");
        gauge("tallygate.handler.reading", 3, "route", "redis", "reading", "ready");
        AtomicLong activity = gauge("tallygate.handler.reading", 0, "route", "redis", "reading", "consumer.activity");
        for (int i = 0; i < 10; i++) {
            assertThat(alertsAfter(5)).isEmpty();
            assertThat(alertsAfter(30)).isEmpty();
            activity.incrementAndGet();
        }
        assertThat(alertsAfter(5)).isEmpty();
        assertThat(alertsAfter(5)).isEmpty();
        assertThat(alertsAfter(60)).containsExactly("consumers-gone redis");

        activity.set(0);
        assertThat(alertsAfter(5)).as("after a reload").containsExactly("consumers-gone redis");

        activity.incrementAndGet();
        assertThat(alertsAfter(5)).isEmpty();
    }

    /** One reading for each letter: S has a success, R a refusal, and B both. */
    private List<Boolean> isAlertedAfterEach(String readings, int successes) {
        return readings.chars()
                .mapToObj(letter -> {
                    if (letter != 'S') {
                        meters.counter("tallygate.callbacks.shed", "cause", "deadline")
                                .increment();
                    }
                    for (int i = 0; letter != 'R' && i < successes; i++) {
                        meters.timer("tallygate.ack.time").record(Duration.ofMillis(1));
                    }
                    storeError = Optional.of(Sentence.verbatim("lock wait")).filter(_ -> letter == 'R');
                    return !alertsAfter(5).isEmpty();
                })
                .toList();
    }

    @Test
    void alertsWithoutABreakWhileALargeShareIsRefused() {
        assertThat(isAlertedAfterEach("RS".repeat(4), 1)).containsOnly(false);
        assertThat(isAlertedAfterEach("RSSRRSRSSS".repeat(3), 1)).containsOnly(true);
        assertThat(alertManager.open().getFirst().facts())
                .containsEntry("refused", "16")
                .containsEntry("error", "lock wait");

        assertThat(isAlertedAfterEach("S".repeat(9), 1)).startsWith(true).endsWith(false);
        assertThat(isAlertedAfterEach("RRR", 1)).containsExactly(false, false, true);
        assertThat(alertManager.open().getFirst().facts()).containsEntry("refused", "3");
    }

    @Test
    void alertsOnABusyNodeThatStoresAndRefusesInEachReading() {
        assertThat(isAlertedAfterEach("B".repeat(7), 4))
                .containsExactly(false, false, false, false, false, false, true);
    }

    @Test
    void acceptsASmallShareOfRefusals() {
        assertThat(isAlertedAfterEach("B".repeat(60), 20)).containsOnly(false);
    }

    @Test
    void acceptsTwoQuickFailovers() {
        assertThat(isAlertedAfterEach("SSBRRBSSSSSSSSSSSSSSBRRBSSS", 1)).containsOnly(false);
    }

    @Test
    void alertsOnRepeatedStoreFailuresUntilACallbackIsAcknowledged() {
        for (int i = 0; i < 3; i++) {
            assertThat(alertsAfter(5)).isEmpty();
            meters.counter("tallygate.callbacks.shed", "cause", "deadline").increment();
        }
        assertThat(alertsAfter(5)).containsExactly("callbacks-not-stored node");
        assertThat(alertManager.open().getFirst().facts().get("error")).contains("disk");
        assertThat(alertsAfter(3_600)).hasSize(1);

        meters.timer("tallygate.ack.time").record(Duration.ofMillis(1));
        assertThat(alertsAfter(5)).isEmpty();
    }

    @Test
    void jobsThatTheDatabaseFailsAreOneFaultOfTheDatabase() {
        gauge("tallygate.job.stale", 1, "name", "retention");
        gauge("tallygate.job.stale", 1, "name", "audit");
        alertsAfter(90);

        var incidents = new Incidents();
        incidents.update(
                alertManager.open().stream()
                        .map(alert -> new AlertLedger.Aged(alert, Duration.ofMinutes(1)))
                        .toList(),
                Instant.EPOCH,
                Duration.ZERO,
                true);

        assertThat(incidents.all()).singleElement().satisfies(incident -> {
            assertThat(incident.latest().evidence()).hasSize(2);
            assertThat(AlertProblem.of(incident.latest().lead())).contains(AlertProblem.DATABASE);
        });
    }
}
