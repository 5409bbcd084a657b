package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.forwarding.RelatedTask;
import tallygate.gateway.forwarding.RelatedTasks;
import tallygate.gateway.ingest.store.MySqlOpenings;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.store.AccountKeys;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.Opening;

/**
 * The SQL of {@link GapStore}. Each account's row in {@code event_gap_mark} holds the time up to which the provider's
 * event list has been searched for lost webhooks, and the lease that lets one node search at a time. A task whose
 * {@code remote_address} starts with {@code recovered:} was made by the gateway, and did not come as a webhook.
 */
public final class MySqlGapStore implements GapStore {
    private static final String LEASE = """
        UPDATE event_gap_mark
           SET lease_until = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE source = ? AND lease_until <= UTC_TIMESTAMP(3)
        """;

    private static final String RELEASE = "UPDATE event_gap_mark SET lease_until = UTC_TIMESTAMP(3) WHERE source = ?";

    private static final String READ = "SELECT confirmed_until, configured_at FROM event_gap_mark WHERE source = ?";

    private static final String CHECKED_WITHIN =
            "SELECT checked_at FROM event_gap_mark WHERE source = ? AND checked_at > UTC_TIMESTAMP(3) - INTERVAL ?"
                    + " MICROSECOND";

    /** The checkpoint never moves backwards. */
    private static final String CONFIRM = """
        UPDATE event_gap_mark
           SET confirmed_until = GREATEST(confirmed_until, CAST(? AS DATETIME(3))), checked_at = UTC_TIMESTAMP(3),
               lease_until = UTC_TIMESTAMP(3)
         WHERE source = ?
        """;

    private static final MultiRowSql KNOWN =
            MultiRowSql.of("SELECT event_id FROM async_task WHERE source = ? AND event_id IN ((…))", "?");

    private static final String HAS_WEBHOOK =
            "SELECT 1 FROM async_task WHERE source = ? AND event_id IN (?, ?) AND remote_address NOT LIKE"
                    + " 'recovered:%'";

    private static final String RECEIVED_TYPES = """
        SELECT DISTINCT event_type
          FROM (SELECT source, event_type, remote_address FROM async_task ORDER BY id DESC LIMIT 20000) latest
         WHERE source = ? AND COALESCE(remote_address, '') NOT LIKE 'recovered:%'
        """;

    private final Transactor transactor;

    public MySqlGapStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public void register(String source) {
        new MySqlOpenings(transactor).register(source);
    }

    @Override
    public Instant openedAt(String account, List<String> formerNames) {
        return new MySqlOpenings(transactor).stored(account, formerNames, false).at();
    }

    @Override
    public Opening opening(String account, EventRouting routing) {
        return new MySqlOpenings(transactor).opening(account, routing);
    }

    @Override
    public Set<String> receivedTypes(String source) {
        return new HashSet<>(transactor.list(
                "received event types", row -> row.getString("event_type"), RECEIVED_TYPES, IdColumns.column(source)));
    }

    @Override
    public Optional<Mark> lease(String source, Duration lease) {
        return transactor.transaction("lease gap checkpoint", session -> {
            MySqlOpenings.register(session, source);
            int leased = session.update(LEASE, lease, IdColumns.column(source));
            if (leased > 1) {
                throw new IllegalStateException(leased + " gap marks share account " + source);
            }
            if (leased == 0) {
                return Optional.empty();
            }
            return session.prepare(READ, IdColumns.column(source))
                    .first(row -> new Mark(row.instant("confirmed_until"), row.instant("configured_at")));
        });
    }

    @Override
    public Optional<Instant> checkedWithin(String source, Duration age) {
        return transactor.first(
                "read last gap check", row -> row.instant("checked_at"), CHECKED_WITHIN, IdColumns.column(source), age);
    }

    @Override
    public void recordSwitch(String source) {
        new MySqlOpenings(transactor).recordSwitch(source);
    }

    @Override
    public boolean hasLiveWebhook(String source) {
        return new MySqlOpenings(transactor).hasLiveWebhook(source);
    }

    @Override
    public List<RelatedTask> related(EventRouting.Routed task) {
        return transactor.read(
                "find related events",
                session -> RelatedTasks.of(
                        session,
                        task.source(),
                        task.event().bizId(),
                        task.event().providerTxnId(),
                        task.payment()));
    }

    @Override
    public void release(String source) {
        transactor.update("release gap checkpoint", RELEASE, IdColumns.column(source));
    }

    @Override
    public Set<String> known(String source, Collection<String> eventIds) {
        return transactor.read(
                "known events", session -> AccountKeys.known(session, KNOWN, "event_id", source, eventIds));
    }

    @Override
    public boolean hasWebhook(String scope, String eventId) {
        return transactor.exists(
                "find webhook",
                HAS_WEBHOOK,
                IdColumns.column(scope),
                IdColumns.column(eventId),
                IdColumns.column(RecoveredRequests.idAfterCopy(eventId)));
    }

    @Override
    public void confirm(String source, Instant until) {
        transactor.update("confirm gap mark", CONFIRM, until, IdColumns.column(source));
    }

    @Override
    public SkippedStore skipped() {
        return new MySqlSkippedStore(transactor);
    }
}
