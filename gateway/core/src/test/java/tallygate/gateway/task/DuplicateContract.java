package tallygate.gateway.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.work.WorkStore;

/** Duplicates, conflicts, id collisions and shared effect keys. */
interface DuplicateContract extends StoreContract {
    @Test
    default void theSameEventWithTheSameContentIsADuplicate() {
        NewTask first = Samples.due(rig().ids().next(), "evt_1").task();
        rig().insert(first);
        assertThat(rig().insert(Samples.leased(rig().ids().next(), "evt_1").task()))
                .isEqualTo(new Insertion.Duplicate(first.id()));
        assertThat(rig().rows()).hasSize(1);
        assertThat(rig().row(first.id()).status()).isEqualTo(TaskStatus.PENDING);
    }

    @Test
    default void recordsEachConflictingContentOnce() {
        NewTask first =
                Samples.due(rig().ids().next(), "evt_1").withContent("10").task();
        rig().insert(first);
        for (String other : List.of("20", "20", "30")) {
            assertThat(rig().insert(Samples.due(rig().ids().next(), "evt_1")
                            .withContent(other)
                            .task()))
                    .isEqualTo(new Insertion.Conflict(first.id()));
        }
        assertThat(rig().conflicts()).isEqualTo(2);
        assertThat(rig().rows()).hasSize(1);
        assertThat(rig().admin().content(first.id()).orElseThrow().content())
                .isEqualTo("10".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    @Test
    default void sameIdAndKeyWithDifferentContentIsConflict() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, "evt_1").withContent("10").task());
        TaskId other = rig().ids().next();
        List<NewTask> batch = List.of(
                Samples.leased(id, "evt_1").withContent("20").task(),
                Samples.leased(other, "evt_2").withContent("20").task());
        assertThat(rig().intake().insert(batch, StoreRig.ME, StoreRig.LEASE))
                .containsExactly(new Insertion.Conflict(id), new Insertion.Fresh(other));
        assertThat(rig().insert(batch.getFirst())).isEqualTo(new Insertion.Conflict(id));
        assertThat(rig().conflicts()).isEqualTo(1);
        assertThat(rig().rows()).hasSize(2);
        assertThat(rig().admin().content(id).orElseThrow().content())
                .isEqualTo("10".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    @Test
    @Tag("O-073")
    @Tag("O-074")
    default void scopesEventIdsByAccount() {
        rig().insert(Samples.due(rig().ids().next(), "evt_1").of("stripe-eu").task());
        assertThat(rig().insert(Samples.due(rig().ids().next(), "evt_1")
                        .of("stripe-us")
                        .task()))
                .isInstanceOf(Insertion.Fresh.class);
        assertThat(rig().rows()).hasSize(2);
    }

    @Test
    @Tag("O-075")
    default void idsAreComparedByteForByte() {
        List<String> ids =
                List.of("evt_4qD329Bz", "evt_4qd329bZ", "évt_9", "evt_9", "evt_9 ", "evt_9\u0000", "e\u0301vt_9");
        for (String id : ids) {
            assertThat(rig().insert(Samples.due(rig().ids().next(), id).task()))
                    .as(id)
                    .isInstanceOf(Insertion.Fresh.class);
        }
        assertThat(rig().rows()).extracting(TaskRow::eventId).containsExactlyElementsOf(ids);
    }

    @Test
    default void distinguishesIdsWithLoneSurrogates() {
        TaskId one = rig().ids().next();
        assertThat(rig().insert(Samples.due(one, "evt_\uD83D").task())).isEqualTo(new Insertion.Fresh(one));
        assertThat(rig().insert(Samples.due(rig().ids().next(), "evt_\uD83E").task()))
                .isInstanceOf(Insertion.Fresh.class);
        assertThat(rig().insert(Samples.due(rig().ids().next(), "evt_?").task()))
                .isInstanceOf(Insertion.Fresh.class);
        assertThat(rig().row(one).eventId()).isEqualTo("evt_\uD83D");
    }

    @Test
    default void insertIsIdempotent() {
        NewTask leased = Samples.leased(rig().ids().next(), "evt_1").task();
        NewTask due = Samples.due(rig().ids().next(), "evt_2").task();
        List<NewTask> batch = List.of(leased, due);
        List<Insertion> first = rig().intake().insert(batch, StoreRig.ME, StoreRig.LEASE);
        assertThat(rig().intake().insert(batch, StoreRig.ME, StoreRig.LEASE)).isEqualTo(first);
        assertThat(rig().rows()).hasSize(2);
    }

    @Test
    default void repeatedInsertDoesNotHandOverChangedRow() {
        NewTask task = Samples.leased(rig().ids().next(), "evt_1").task();
        rig().insert(task);
        rig().advance(StoreRig.LEASE.plusSeconds(1));
        rig().work()
                .claim(WorkStore.Scan.EXPIRED, java.util.Set.of("orders"), 10, StoreRig.OTHER, StoreRig.LEASE, true);
        assertThat(rig().insert(task)).isEqualTo(new Insertion.Earlier(task.id()));
    }

    @Test
    default void resolvesTaskIdCollision() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.due(id, "evt_1").task());
        Insertion second = rig().insert(Samples.leased(id, "evt_2").task());
        assertThat(second).isInstanceOf(Insertion.Fresh.class);
        assertThat(second.task()).isNotEqualTo(id);
        assertThat(rig().row(second.task()).eventId()).isEqualTo("evt_2");
        assertThat(rig().row(second.task()).leaseEpoch()).isEqualTo(1);
        assertThat(rig().row(id).eventId()).isEqualTo("evt_1");
    }

    @Test
    default void detectsDuplicateDespiteTaskIdCollision() {
        TaskId first = rig().ids().next();
        TaskId second = rig().ids().next();
        rig().insert(Samples.due(first, "evt_1").task());
        rig().insert(Samples.due(second, "evt_2").task());
        assertThat(rig().insert(Samples.due(first, "evt_2").task())).isEqualTo(new Insertion.Duplicate(second));
    }

    @Test
    @Tag("O-079")
    default void anEffectIsCarriedOutByOneTaskAndTheOtherIsLinked() {
        TaskId first = rig().ids().next();
        TaskId second = rig().ids().next();
        rig().insert(Samples.due(first, "evt_1")
                .withEffectKey("stripe-eu:paid:pi_1")
                .task());
        NewTask late = Samples.leased(second, "evt_2")
                .withEffectKey("stripe-eu:paid:pi_1")
                .task();
        assertThat(rig().insert(late)).isEqualTo(new Insertion.EffectTaken(second, first));
        assertThat(rig().insert(late)).as("the same again").isEqualTo(new Insertion.EffectTaken(second, first));

        TaskRow row = rig().row(second);
        assertThat(row.status()).isEqualTo(TaskStatus.SUCCESS);
        assertThat(row.attempts()).isZero();
        assertThat(row.effectOf()).contains(first);
        assertThat(row.effectKey()).isEqualTo("stripe-eu:paid:pi_1");
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders"))
                .extracting(task -> task.lease().id())
                .containsExactly(first);
    }

    @Test
    default void firstRowOfBatchCarriesSharedEffect() {
        NewTask one = Samples.due(rig().ids().next(), "a")
                .withEffectKey("stripe-eu:paid:k")
                .task();
        NewTask two = Samples.leased(rig().ids().next(), "b")
                .withEffectKey("stripe-eu:paid:k")
                .task();
        assertThat(rig().intake().insert(List.of(one, two), StoreRig.ME, StoreRig.LEASE))
                .containsExactly(new Insertion.Fresh(one.id()), new Insertion.EffectTaken(two.id(), one.id()));
    }

    @Test
    default void linksEachSiblingToItsCarrier() {
        List<NewTask> firsts = notices("a");
        List<NewTask> seconds = notices("b");
        rig().intake().insert(firsts, StoreRig.ME, StoreRig.LEASE);
        List<Insertion> linked = IntStream.range(0, firsts.size())
                .<Insertion>mapToObj(i -> new Insertion.EffectTaken(
                        seconds.get(i).id(), firsts.get(i).id()))
                .toList();

        assertThat(rig().intake().insert(seconds, StoreRig.ME, StoreRig.LEASE)).isEqualTo(linked);
        assertThat(rig().intake().insert(seconds, StoreRig.ME, StoreRig.LEASE))
                .as("the same again")
                .isEqualTo(linked);
    }

    /** Too many payments for one statement; some effect keys exceed their column. */
    private List<NewTask> notices(String prefix) {
        return IntStream.range(10, 47)
                .mapToObj(i -> Samples.leased(rig().ids().next(), prefix + i)
                        .withEffectKey("stripe-eu:paid:" + "付".repeat(2 * i) + i)
                        .task())
                .toList();
    }

    @Test
    default void reopenedSiblingKeepsEffectKey() {
        NewTask one = Samples.due(rig().ids().next(), "a")
                .withEffectKey("stripe-eu:paid:k")
                .task();
        NewTask two = Samples.due(rig().ids().next(), "b")
                .withEffectKey("stripe-eu:paid:k")
                .task();
        rig().intake().insert(List.of(one, two), StoreRig.ME, StoreRig.LEASE);
        rig().admin()
                .change(new StateChange(
                        two.id(), TaskStatus.SUCCESS, TaskStatus.PENDING, new Actor("ada", "cli"), "first was lost"));
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders"))
                .extracting(LeasedTask::effectKey)
                .containsExactly("stripe-eu:paid:k", "stripe-eu:paid:k");
    }

    @Test
    default void classifiesEachRowOfMixedBatch() {
        NewTask known = Samples.due(rig().ids().next(), "b").withContent("1").task();
        NewTask effect = Samples.due(rig().ids().next(), "z")
                .withEffectKey("stripe-eu:paid:k")
                .task();
        rig().intake().insert(List.of(known, effect), StoreRig.ME, StoreRig.LEASE);
        rig().advance(Duration.ofSeconds(1));

        NewTask fresh = Samples.leased(rig().ids().next(), "a").task();
        NewTask conflict = Samples.due(rig().ids().next(), "b").withContent("2").task();
        NewTask taken = Samples.due(rig().ids().next(), "c")
                .withOrder("order-z")
                .withEffectKey("stripe-eu:paid:k")
                .task();
        NewTask clash = Samples.due(known.id(), "d").task();
        NewTask duplicate = Samples.due(rig().ids().next(), "z").task();
        List<Insertion> answers =
                rig().intake().insert(List.of(fresh, conflict, taken, clash, duplicate), StoreRig.ME, StoreRig.LEASE);

        assertThat(answers.get(0)).isEqualTo(new Insertion.Fresh(fresh.id()));
        assertThat(answers.get(1)).isEqualTo(new Insertion.Conflict(known.id()));
        assertThat(answers.get(2)).isEqualTo(new Insertion.EffectTaken(taken.id(), effect.id()));
        assertThat(answers.get(3)).isInstanceOf(Insertion.Fresh.class);
        assertThat(answers.get(3).task()).isNotEqualTo(known.id());
        assertThat(answers.get(4)).isEqualTo(new Insertion.Duplicate(effect.id()));
        assertThat(rig().rows()).hasSize(5);
    }
}
