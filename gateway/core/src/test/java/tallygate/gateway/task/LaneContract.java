package tallygate.gateway.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Lane pauses, ordering and status URLs. */
interface LaneContract extends StoreContract {
    Actor ANNA = new Actor("anna", "192.0.2.7");

    private LaneStore.LaneRow lane(String route) {
        return rig().lanes().lanes().stream()
                .filter(lane -> lane.route().equals(route))
                .findFirst()
                .orElseThrow();
    }

    @Test
    default void pauseAndResumeAreIdempotentAndAudited() {
        assertThat(rig().lanes().pause("orders", ANNA, "receiver is being replaced"))
                .isTrue();
        assertThat(rig().lanes().pause("orders", ANNA, "again")).isFalse();
        assertThat(lane("orders").pause())
                .hasValueSatisfying(pause ->
                        assertThat(pause.by() + ": " + pause.why()).isEqualTo("anna: receiver is being replaced"));
        assertThat(rig().lanes().resume("orders", ANNA, "replaced")).isTrue();
        assertThat(rig().lanes().resume("orders", ANNA, "replaced")).isFalse();
        assertThat(lane("orders").pause()).isEmpty();
        assertThat(rig().admin().auditLog(Long.MAX_VALUE, 10))
                .extracting(AuditRow::action)
                .containsExactly("lane-resume", "lane-pause");
    }

    @Test
    default void resumingLaneClearsVersionPauses() {
        assertThat(rig().lanes().pauseVersion("orders", "2026-12-01", ANNA, Sentence.verbatim("refuses everything")))
                .isTrue();
        assertThat(rig().lanes().pauseVersion("orders", "2026-12-01", ANNA, Sentence.verbatim("again")))
                .isFalse();
        assertThat(lane("orders").pause()).isEmpty();
        assertThat(lane("orders").versions()).containsOnlyKeys("2026-12-01");
        assertThat(lane("orders").pauseOf("2026-12-01"))
                .hasValueSatisfying(
                        pause -> assertThat(pause.by() + ": " + pause.why()).isEqualTo("anna: refuses everything"));
        assertThat(lane("orders").pauseOf("2026-11-30")).isEmpty();
        assertThat(rig().lanes().pause("orders", ANNA, "stock-taking")).isTrue();
        assertThat(lane("orders").pauseOf("2026-11-30")).isPresent();
        assertThat(rig().lanes().resume("orders", ANNA, "rolled back")).isTrue();
        assertThat(lane("orders").pauseOf("2026-12-01")).isEmpty();
        assertThat(rig().lanes().pauseVersion("orders", "", ANNA, Sentence.verbatim("has no name")))
                .isTrue();
        assertThat(rig().lanes().resume("orders", ANNA, "rolled back")).isTrue();
        assertThat(rig().lanes().resume("orders", ANNA, "rolled back")).isFalse();
        assertThat(rig().admin().auditLog(Long.MAX_VALUE, 10))
                .extracting(AuditRow::action)
                .containsExactly("lane-resume", "handler-pause", "lane-resume", "lane-pause", "handler-pause");
    }

    @Test
    default void storesOrderingFlag() {
        assertThat(rig().lanes().order("orders", true, ANNA, "configured")).isTrue();
        assertThat(rig().lanes().order("orders", true, ANNA, "configured")).isFalse();
        assertThat(lane("orders").isOrdered()).isTrue();
        assertThat(rig().lanes().order("orders", false, ANNA, "not any more")).isTrue();
    }

    @Test
    default void keepsStatusUrlUntilResend() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, "evt_1").task());
        String url = "http://orders.internal/jobs/7";
        rig().work()
                .apply(List.of(new TaskTransition.Park(
                        new Lease(id, 1),
                        Duration.ZERO,
                        WaitReason.EARLY,
                        Sentence.verbatim("accepted"),
                        url,
                        Optional.empty())));
        LeasedTask asked = rig().claim(WorkStore.Scan.DUE, "orders").getFirst();
        assertThat(asked.statusUrl()).isEqualTo(url);
        rig().work().apply(List.of(new TaskTransition.Release(asked.lease())));
        asked = rig().claim(WorkStore.Scan.DUE, "orders").getFirst();
        assertThat(asked.statusUrl())
                .as("a start that was none changes nothing")
                .isEqualTo(url);
        rig().work()
                .apply(List.of(new TaskTransition.Retry(
                        asked.lease(), Duration.ZERO, LastOutcome.UNKNOWN, Sentence.verbatim("gone"))));
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders").getFirst().statusUrl())
                .isEmpty();
    }
}
