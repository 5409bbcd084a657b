package tallygate.gateway.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tallygate.gateway.node.LaneReading;
import tallygate.gateway.node.NodeLease;
import tallygate.gateway.node.NodeStore;

/** Node leases, heartbeats and the member list. */
interface NodeContract extends StoreContract {
    Duration TERM = Duration.ofSeconds(30);
    List<LaneReading> LANES = List.of(
            new LaneReading("orders", 12, 3, 40, false),
            new LaneReading("tallygate:confirm:wise", 0, 0, 0, true),
            new LaneReading("a route with 中文 and\ttab", 1, 0, 3, true));

    private NodeLease join(String name) {
        return rig().nodes().join(new NodeStore.Registration(name, "0.1.0", "digest-a"), TERM);
    }

    private NodeStore.HeartbeatResult beat(NodeLease lease, String digest) {
        return rig().nodes()
                .heartbeat(lease, new NodeStore.Heartbeat(digest, 5_000, Duration.ofMillis(-12), LANES), TERM);
    }

    @Test
    default void eachNodeHasANumberAndAnIncarnationOfItsOwn() {
        Set<Integer> numbers = new HashSet<>();
        Set<Long> incarnations = new HashSet<>();
        for (int i = 0; i < 5; i++) {
            NodeLease lease = join("n" + i);
            numbers.add(lease.node());
            incarnations.add(lease.incarnation());
        }
        assertThat(numbers).hasSize(5).allMatch(number -> number >= 0 && number <= TaskIds.NODE_MAX);
        assertThat(incarnations).hasSize(5).doesNotContain(0L);
    }

    @Test
    default void heartbeatRenewsLeaseAndReportsServerTimeAndName() {
        NodeLease lease = join("a");
        for (int i = 0; i < 3; i++) {
            rig().advance(Duration.ofSeconds(20));
            assertThat(beat(lease, "digest-a")).isInstanceOfSatisfying(NodeStore.HeartbeatResult.Held.class, held -> {
                assertThat(held.server()).isNotEmpty();
                assertThat(Duration.between(
                                        held.databaseTime(),
                                        TaskIds.instantOf(rig().ids().next()))
                                .abs())
                        .isLessThan(Duration.ofSeconds(30));
            });
        }
        assertThat(join("b").node()).isNotEqualTo(lease.node());
    }

    @Test
    default void reassignsExpiredNodeNumber() {
        NodeLease first = join("a");
        rig().advance(TERM);
        assertThat(beat(first, "digest-a")).isEqualTo(new NodeStore.HeartbeatResult.Lost());
        NodeLease second = join("b");
        assertThat(second.node()).isEqualTo(first.node());
        assertThat(second.incarnation()).isGreaterThan(first.incarnation());
        assertThat(beat(first, "digest-a")).isEqualTo(new NodeStore.HeartbeatResult.Lost());
        assertThat(beat(second, "digest-a")).isInstanceOf(NodeStore.HeartbeatResult.Held.class);
    }

    @Test
    default void newHolderStartsAbovePreviousIds() {
        NodeLease first = join("a");
        long mark = rig().ids().highWaterMillis() + 1_000_000_000L;
        rig().nodes().heartbeat(first, new NodeStore.Heartbeat("d", mark, Duration.ZERO, LANES), TERM);
        rig().advance(TERM);
        NodeLease second = join("b");
        assertThat(second.node()).isEqualTo(first.node());
        assertThat(second.idFloorMillis()).isGreaterThanOrEqualTo(mark);
    }

    @Test
    default void releasedNodeNumberIsFreeImmediately() {
        NodeLease first = join("a");
        rig().nodes().leave(first, 77);
        NodeLease second = join("b");
        assertThat(second.node()).isEqualTo(first.node());
        assertThat(second.idFloorMillis()).isEqualTo(78);
        rig().nodes().leave(first, 1_000);
        assertThat(beat(second, "digest-a"))
                .as("only its holder can give a number back")
                .isInstanceOf(NodeStore.HeartbeatResult.Held.class);
    }

    @Test
    default void differentConfigurationsAndClocksAreVisible() {
        NodeLease a = join("a");
        NodeLease b = join("b");
        beat(a, "digest-a");
        beat(b, "digest-b");
        List<NodeStore.NodeRow> nodes = rig().nodes().nodes();
        assertThat(nodes).hasSize(2).allMatch(NodeStore.NodeRow::isAlive);
        assertThat(nodes).extracting(NodeStore.NodeRow::configDigest).containsExactly("digest-a", "digest-b");
        assertThat(nodes.getFirst().clockSkew()).isEqualTo(Duration.ofMillis(-12));
        assertThat(nodes.getFirst().name()).isEqualTo("a");
        assertThat(nodes.getFirst().lanes()).isEqualTo(LANES);
        rig().advance(TERM);
        assertThat(rig().nodes().nodes()).hasSize(2).noneMatch(NodeStore.NodeRow::isAlive);
        rig().advance(Duration.ofDays(1));
        assertThat(rig().nodes().nodes()).isEmpty();
    }
}
