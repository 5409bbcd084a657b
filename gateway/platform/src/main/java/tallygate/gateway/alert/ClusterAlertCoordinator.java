package tallygate.gateway.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import tallygate.gateway.alert.AlertLedger.Aged;

/**
 * Lets a cluster send each notification once. In each {@link #exchange}, a node saves what it has sent, publishes its own
 * alerts, and reads those of the others with the open incidents. Only the leader sends. While the database is down, it
 * keeps that role, sends its own alerts, and saves the records later.
 */
final class ClusterAlertCoordinator {
    private static final long EXCHANGE_INTERVAL_NANOS = Duration.ofSeconds(3).toNanos();

    /** Longer than the leader's lease, so that a node with an alert takes the lead from one without. */
    private static final long QUIET_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    /** After a start or a database outage, the time that nodes get to raise their alerts again. */
    private static final long SETTLE_NANOS = Duration.ofMinutes(1).toNanos();

    /** A node that cannot even read the database for this long may be the only one that is left. */
    private static final long CUT_OFF_NANOS = Duration.ofMinutes(2).toNanos();

    private final AlertLedger ledger;
    private final LongSupplier nanos;
    private final Incidents incidents;
    private final OrphanedAlerts orphans = new OrphanedAlerts();
    private final Set<TrackedIncident> unsavedIncidents = new HashSet<>();
    private List<TrackedIncident> duplicates = List.of();
    private volatile List<Alert> sentAlerts = List.of();
    private Optional<Instant> exchangedAt = Optional.empty();
    private long settlingSinceNanos;
    private Optional<AlertLedger.ClusterState> cluster = Optional.empty();
    /** Alerts that no running node raises any more, and whose cause is taken as gone. */
    private List<Alert> endedOrphans = List.of();

    private long exchangedNanos;
    private long triedNanos;
    private boolean hasTried;
    private long readNanos;
    private boolean hasRole = true;
    private boolean canOnlyRead;

    ClusterAlertCoordinator(AlertLedger ledger, LongSupplier nanos, Incidents incidents) {
        this.incidents = incidents;
        this.ledger = ledger;
        this.nanos = nanos;
    }

    /** Any thread may call this. */
    void resolved(String kind, String subject, String cause) {
        orphans.resolved(kind, subject, cause, nanos.getAsLong());
    }

    /** The database's time, as far as this node has learnt it. */
    Optional<Instant> now() {
        return exchangedAt.map(at -> at.plusNanos(nanos.getAsLong() - exchangedNanos));
    }

    /** Publishes this node's alerts and takes over the cluster's incidents, if that is due. */
    void exchange(List<Aged> own) {
        long now = nanos.getAsLong();
        if (!hasTried) {
            // What was sent before the database was first available must be resolved later, too.
            incidents.all().stream()
                    .filter(incident -> incident.announcedAt != null)
                    .forEach(unsavedIncidents::add);
        }
        if (cluster.isEmpty()) {
            settlingSinceNanos = now;
        }
        boolean isQuiet = isQuiet(own);
        if (hasTried && now - triedNanos < (isQuiet ? QUIET_INTERVAL_NANOS : EXCHANGE_INTERVAL_NANOS)) {
            return;
        }
        hasTried = true;
        triedNanos = now;
        List<Aged> marked = own.stream()
                .map(one -> new Aged(incidents.marked(one.alert()), one.age()))
                .toList();
        cluster = save() ? ledger.exchange(marked, endedOrphans, incidents::isSent, isQuiet) : Optional.empty();
        endedOrphans = List.of();
        Optional<Boolean> role = cluster.map(AlertLedger.ClusterState::isLeader).or(ledger::isSender);
        canOnlyRead = cluster.isEmpty() && role.isPresent();
        hasRole = role.orElse(hasRole);
        readNanos = role.isPresent() ? nanos.getAsLong() : readNanos;
        cluster.ifPresent(found -> {
            exchangedAt = Optional.of(found.now());
            exchangedNanos = nanos.getAsLong();
            duplicates = incidents.replaceAll(found.incidents());
            endedOrphans = orphans.ended(found, incidents::isSent, now);
            // After a start, what was sent may not have been raised again yet.
            sentAlerts = Stream.concat(
                            alertsOf(found).map(Aged::alert).filter(incidents::isSent),
                            incidents.unresolved().filter(_ -> !isComplete()))
                    .map(alert -> alert.withFacts(Map.of()))
                    .toList();
        });
    }

    private Stream<Aged> alertsOf(AlertLedger.ClusterState found) {
        return Stream.concat(
                found.active().stream(),
                found.orphans().stream().filter(orphan -> !endedOrphans.contains(orphan.alert())));
    }

    /** Adds the other nodes' alerts, unless the database is down. */
    Collection<Aged> withOthers(List<Aged> own) {
        Map<String, Aged> all = new LinkedHashMap<>();
        cluster.stream()
                .flatMap(this::alertsOf)
                .forEach(aged -> all.putIfAbsent(
                        aged.alert().key(),
                        new Aged(aged.alert(), aged.age().plusNanos(nanos.getAsLong() - exchangedNanos))));
        own.forEach(aged -> all.putIfAbsent(aged.alert().key(), aged));
        return all.values();
    }

    /** False while the database is down and for a minute after it is reached. A missing alert then ends nothing. */
    boolean isComplete() {
        return cluster.isPresent() && nanos.getAsLong() - settlingSinceNanos >= SETTLE_NANOS;
    }

    /** True if this node is the sender, or finds the database read-only as the sender will: the outage is shared. */
    boolean sharesSendersView() {
        return hasRole || canOnlyRead;
    }

    /** Records a read-only database's incident as sent: the sender cannot store that, and may stop before it ends. */
    void assumeTold(String channel, Instant now) {
        for (TrackedIncident one : incidents.all()) {
            if (canOnlyRead
                    && one.isActive()
                    && one.announcedAt != null
                    && one.has(AlertKind.DATABASE_DOWN, "database")) {
                one.recordSent(channel, one.latest().lead(), now);
                unsavedIncidents.add(one);
            }
        }
    }

    /** This node sends if it has the role, or has been unable to read the database for two minutes. */
    boolean isSender() {
        return hasRole || (cluster.isEmpty() && nanos.getAsLong() - readNanos >= CUT_OFF_NANOS);
    }

    private boolean isQuiet(List<Aged> own) {
        return own.isEmpty()
                && incidents.unresolved().findAny().isEmpty()
                && cluster.filter(found ->
                                found.active().isEmpty() && found.orphans().isEmpty())
                        .isPresent()
                && incidents.all().stream()
                        .allMatch(incident -> incident.endedAt().isPresent());
    }

    /** The open alerts of all nodes that have been sent, or are evidence of what has been, without facts. */
    Stream<Alert> sent() {
        return sentAlerts.stream();
    }

    /** Queues incidents to be stored before the next exchange. Without the database, only active ones are queued. */
    void keep(List<TrackedIncident> changed) {
        changed.stream()
                .filter(incident -> incident.announcedAt != null && (cluster.isPresent() || incident.isActive()))
                .forEach(unsavedIncidents::add);
    }

    /** Returns whether all is stored. */
    boolean save() {
        if (!unsavedIncidents.isEmpty() && !ledger.save(List.copyOf(unsavedIncidents), duplicates)) {
            return false;
        }
        unsavedIncidents.clear();
        return true;
    }
}
