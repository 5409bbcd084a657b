package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.database.Database;
import tallygate.gateway.ingest.commit.CommittedTasks;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/**
 * Raises {@code webhooks-lost} for an account whose acknowledged webhooks have vanished from the database, as in a
 * failover. It notices that by looking up a sample of the tasks that this node has committed. The alert ends once the
 * lost time has been compared with the provider's event list (a <em>gap check</em>). An account without such a list
 * needs those days reconciled, or else its alert expires after a week.
 */
public final class LostWebhookAlerts {
    private static final String FROM = "lost_from";
    private static final String UNTIL = "lost_until";

    /** Retention removes no task this soon. */
    private static final Duration VERIFIED = Duration.ofHours(23);

    /** Without statements or an event list, nothing shows that the payments have been recovered. */
    private static final Duration OPEN_MAX = Duration.ofDays(7);

    /** A gap check leaves the events of the last five minutes to their webhooks. */
    private static final Duration GAP_CHECK_LAG = Duration.ofMinutes(5);

    /** By then a gap check should have ended the alert. */
    private static final Duration RECOVERY_MAX = Duration.ofMinutes(20);

    /** A proxy can hide a failover, and a dump can be loaded into the running server. So new webhooks lead to a check too. */
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final CommittedTasks committed;
    private final Database database;
    private final ConfiguredAccounts accounts;
    private int verifiedGeneration;
    private long verifiedCount;
    private Instant verifiedAt = Instant.EPOCH;

    public LostWebhookAlerts(CommittedTasks committed, Database database, ConfiguredAccounts accounts) {
        this.committed = committed;
        this.database = database;
        this.accounts = accounts;
    }

    /** Returns the alerts that are open now. */
    List<Alert> update(Collection<Alert> open, Instant now) {
        Map<String, Alert> byAccount = new HashMap<>();
        open.stream()
                .filter(alert -> !hasEnded(alert, now))
                .sorted(Comparator.comparing(Alert::summary).thenComparing(alert -> time(alert, UNTIL)))
                .forEach(alert -> byAccount.put(alert.subject(), alert));
        int generation = committed.generation();
        long count = committed.count();
        if (generation != verifiedGeneration
                || (count != verifiedCount
                        && Duration.between(verifiedAt, now).abs().compareTo(INTERVAL) >= 0)) {
            addLosses(byAccount, now);
            verifiedGeneration = generation;
            verifiedCount = count;
            verifiedAt = now;
        }
        return byAccount.values().stream()
                .map(alert -> now.isAfter(time(alert, UNTIL).plus(RECOVERY_MAX))
                        ? alert.withSeverity(Alert.Severity.CRITICAL)
                        : alert)
                .toList();
    }

    private void addLosses(Map<String, Alert> byAccount, Instant now) {
        Map<TaskId, String> stored = committed.since(now.minus(VERIFIED));
        Set<TaskId> lost = database.webhookHistory().missing(stored.keySet());
        if (lost.isEmpty()) {
            return;
        }
        // What other nodes have lost is later than the last surviving task, too.
        TaskId first = Collections.min(lost, Comparator.comparingLong(TaskId::value));
        TaskId last = Collections.max(lost, Comparator.comparingLong(TaskId::value));
        Instant from = database.webhookHistory().lastBefore(first).orElse(TaskIds.instantOf(first));
        stored.keySet().retainAll(lost);
        for (String account : Set.copyOf(stored.values())) {
            byAccount.compute(
                    account,
                    (_, earlier) -> earlier == null
                            ? alert(account, from, now)
                            : extend(earlier, from, TaskIds.instantOf(last), now));
        }
        committed.forget(lost);
    }

    /**
     * Widens an open alert. A loss after its reported end adds the later time to the summary. The later
     * {@code lost_until} makes the channels send the alert again, at most once an hour.
     */
    private Alert extend(Alert earlier, Instant from, Instant lastLost, Instant now) {
        Alert wider = alert(earlier.subject(), Collections.min(List.of(from, time(earlier, FROM))), now);
        String summary = lastLost.isAfter(time(earlier, UNTIL))
                ? wider.summary() + " More were lost up to " + time(wider, UNTIL) + "."
                : earlier.summary();
        return new Alert(AlertKind.WEBHOOKS_LOST, wider.subject(), wider.severity(), summary, wider.facts());
    }

    private Alert alert(String account, Instant from, Instant until) {
        boolean isListed = accounts.eventLists().containsKey(account);
        return AlertWording.alert(
                AlertKind.WEBHOOKS_LOST,
                account,
                isListed ? Alert.Severity.WARNING : Alert.Severity.CRITICAL,
                Map.of(
                        AlertWording.REASON,
                        isListed ? "event-list" : "no-event-list",
                        FROM,
                        from.truncatedTo(ChronoUnit.SECONDS).toString(),
                        UNTIL,
                        until.plusSeconds(1).truncatedTo(ChronoUnit.SECONDS).toString()));
    }

    private boolean hasEnded(Alert alert, Instant now) {
        String account = alert.subject();
        Instant until = time(alert, UNTIL);
        if (accounts.eventLists().containsKey(account)) {
            return database.gaps()
                    .checkedWithin(account, OPEN_MAX)
                    .filter(until.plus(GAP_CHECK_LAG)::isBefore)
                    .isPresent();
        }
        return now.isAfter(until.plus(OPEN_MAX))
                || accounts.account(account)
                        .filter(known -> isReconciled(known, time(alert, FROM), until))
                        .isPresent();
    }

    private boolean isReconciled(Account account, Instant from, Instant until) {
        return LocalDate.ofInstant(from, account.zone())
                .datesUntil(LocalDate.ofInstant(until, account.zone()).plusDays(1))
                .allMatch(day -> {
                    List<StoredCertificate> ofDay = database.statements().certificates(day).stream()
                            .filter(certificate -> certificate.source().equals(account.source()))
                            .toList();
                    return !ofDay.isEmpty() && ofDay.stream().allMatch(StoredCertificate::isComplete);
                });
    }

    private static Instant time(Alert alert, String fact) {
        return Instant.parse(Objects.requireNonNull(alert.facts().get(fact)));
    }
}
