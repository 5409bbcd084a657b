package tallygate.gateway.node;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.runtime.BackgroundJob;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/**
 * Maintains the node lease: joins, sends heartbeats, rejoins after losing it and detects a database failover. Nothing
 * is acknowledged without the lease.
 */
public final class NodeMembership implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeMembership.class);
    private static final Duration LEASE_DURATION = Duration.ofSeconds(30);
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);
    private static final int HEARTBEATS_PER_DRIFT_CHECK = 3;
    private static final Duration SKEW_WARNING = Duration.ofSeconds(2);

    private final NodeStore store;
    private final Clock clock;
    private final RouteLoadReader lanes;
    private final Listener listener;
    private final DatabaseHealth database;
    private final BackgroundJob heartbeat;
    private volatile NodeStore.Registration registration;
    private volatile @Nullable Held held;
    private volatile Duration skew = Duration.ZERO;
    private final ConfigDrift drift;
    private int beats;
    private @Nullable String server;

    interface Listener {
        /** Called for the first database server and after each failover. */
        void serverChanged();

        /**
         * Reports a comparison with the database's clock.
         *
         * @param skew how far this node is ahead
         * @param uncertainty maximum measurement error
         */
        void clockCompared(Duration skew, Duration uncertainty);
    }

    private record Held(NodeLease lease, TaskIds ids) {}

    public NodeMembership(
            NodeStore store,
            NodeStore.Registration registration,
            RuntimeContext runtime,
            Listener listener,
            DatabaseHealth database) {
        this.store = store;
        this.registration = registration;
        this.clock = runtime.clock();
        this.lanes = new RouteLoadReader(runtime.meters());
        this.drift = new ConfigDrift(runtime.alerts(), runtime.meters());
        this.listener = listener;
        this.database = database;
        this.heartbeat = runtime.newScheduler().define("node-heartbeat", HEARTBEAT_INTERVAL, this::run);
    }

    /** Returns once the node has leased a number. */
    public NodeLease start() {
        Held joined = held;
        if (joined != null) {
            // Startup is being retried after a later step failed.
            return joined.lease();
        }
        NodeLease lease = join();
        try {
            // The first heartbeat checks the clock and identifies the server before any work starts.
            beat(lease, lease.idFloorMillis());
        } catch (StoreException e) {
            log.warn("kind={} clock check postponed to the first heartbeat", e.kind());
        }
        database.recordSuccess();
        heartbeat.start();
        return lease;
    }

    public Optional<NodeIdentity> identity() {
        Held now = held;
        return now == null
                ? Optional.empty()
                : Optional.of(new NodeIdentity(now.ids(), now.lease().incarnation()));
    }

    /** Generates a task id under the current node lease. */
    public TaskId newId() {
        Held now = held;
        if (now == null) {
            throw new StoreException(StoreException.Kind.UNAVAILABLE, "cannot generate task ids without a node lease");
        }
        return now.ids().next();
    }

    /** How far this node's clock is ahead of the database's. */
    public Duration skew() {
        return skew;
    }

    /** Live nodes with another configuration. */
    public int driftingNodes() {
        return drift.nodes();
    }

    public void configDigest(String digest) {
        registration = new NodeStore.Registration(registration.name(), registration.version(), digest);
    }

    private NodeLease join() {
        NodeLease lease = store.join(registration, LEASE_DURATION);
        held = new Held(lease, new TaskIds(lease.node(), lease.idFloorMillis(), clock));
        log.info("node={} incarnation={} joined", lease.node(), lease.incarnation());
        return lease;
    }

    private void run() {
        try {
            sendHeartbeat();
            database.recordSuccess();
        } catch (StoreException e) {
            database.recordFailure(e);
            throw e;
        }
    }

    private void sendHeartbeat() {
        Held now = held;
        if (now == null) {
            join();
            return;
        }
        if (!beat(now.lease(), now.ids().highWaterMillis())) {
            held = null;
            log.error(
                    "node={} incarnation={} lease lost (paused too long?), callbacks get 503 until a number is leased"
                            + " again",
                    now.lease().node(),
                    now.lease().incarnation());
            join();
        } else if (beats++ % HEARTBEATS_PER_DRIFT_CHECK == 0) {
            drift.compare(
                    store.nodes(), registration.configDigest(), now.lease().incarnation());
        }
    }

    /** Renews the lease, compares the clocks and identifies the server. Returns false if the lease is lost. */
    private boolean beat(NodeLease lease, long idHighWaterMillis) {
        var heartbeat = new NodeStore.Heartbeat(registration.configDigest(), idHighWaterMillis, skew, lanes.now());
        Instant before = clock.instant();
        if (store.heartbeat(lease, heartbeat, LEASE_DURATION)
                instanceof NodeStore.HeartbeatResult.Held(var databaseTime, var identity)) {
            measureSkew(ClockComparison.of(before, databaseTime, clock.instant()));
            detectFailover(identity);
            return true;
        }
        return false;
    }

    private void measureSkew(ClockComparison comparison) {
        skew = comparison.skewNearest(skew);
        listener.clockCompared(comparison.measured(), comparison.uncertainty());
        if (skew.abs().compareTo(SKEW_WARNING) > 0) {
            log.warn(
                    "clock_skew_ms={} this clock and the database's differ; due times follow the database, replay"
                            + " windows follow this clock: check NTP",
                    skew.toMillis());
        }
    }

    private void detectFailover(String identity) {
        if (!identity.equals(server)) {
            if (server != null) {
                log.warn("The database server changed; clearing the dedup cache");
            }
            server = identity;
            listener.serverChanged();
        }
    }

    /** Releases the node number. */
    @Override
    public void close() {
        heartbeat.stop();
        try {
            heartbeat.join(HEARTBEAT_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Held now = held;
        held = null;
        if (now != null) {
            try {
                store.leave(now.lease(), now.ids().highWaterMillis());
            } catch (StoreException e) {
                log.warn(
                        "node={} could not release the node lease; it expires in {} s",
                        now.lease().node(),
                        LEASE_DURATION.toSeconds());
            }
        }
    }
}
