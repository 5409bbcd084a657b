package tallygate.gateway.reconcile.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.DayTotals;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.store.ReportStore;
import tallygate.gateway.runtime.NextRun;

/**
 * Reconciles a day again when its result may have changed, so that nobody has to start that run. A run leaves a
 * <em>certificate</em>, which says whether the day is complete.
 *
 * <p>An incomplete day is run again once the deliveries or late webhooks that it waited for are done, one of its
 * discrepancies is resolved, or the order of a discrepancy has changed. Any day is run again if its ledger has
 * changed, such as by a void.
 */
public final class WaitingDaysJob {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** A day that has not ended changes with every webhook, so it is run again at most this often. */
    private static final Duration PARTIAL_DAY_PAUSE = Duration.ofSeconds(45);

    private static final Duration LOOK_INTERVAL = Duration.ofMinutes(2);

    private final Reconciliation.Stores stores;
    private final Function<String, Optional<Account>> accounts;
    private final Reconciliation reconciliation;
    private final InstantSource clock;
    /** By the certificate's digest. A check counts the day's tasks, so checks get rarer the longer a day waits. */
    private final Map<String, Instant> nextChecks = new HashMap<>();

    /** The changes that have had their run. A run does not find every kind again, so they may still be listed. */
    private final Set<ReportStore.ChangedDay> reconciled = new HashSet<>();

    private Instant nextLook = Instant.EPOCH;

    public WaitingDaysJob(
            Reconciliation.Stores stores,
            Function<String, Optional<Account>> accounts,
            Reconciliation reconciliation,
            InstantSource clock) {
        this.stores = stores;
        this.accounts = accounts;
        this.reconciliation = reconciliation;
        this.clock = clock;
    }

    public NextRun run() throws InterruptedException {
        Instant now = clock.instant();
        nextChecks.values().removeIf(now::isAfter);
        for (StoredCertificate last : stores.reports().incompleteCertificates()) {
            Duration waited = Duration.between(last.confirmedAt(), now);
            Instant next = now.plusSeconds(Math.clamp(waited.toSeconds() / 4, 1, LONGEST_PAUSE.toSeconds()));
            Optional<Account> account = accounts.apply(last.source());
            if (nextChecks.putIfAbsent(last.digest(), next) == null
                    && account.isPresent()
                    && mayHaveImproved(account.get(), last, waited)) {
                reconciliation.rerun(account.get(), last.day());
                return NextRun.NOW;
            }
        }
        if (!now.isBefore(nextLook) || nextLook.isAfter(now.plus(LOOK_INTERVAL))) {
            nextLook = now.plus(LOOK_INTERVAL);
            reconcileChangedDays();
        }
        return NextRun.after(INTERVAL);
    }

    private void reconcileChangedDays() throws InterruptedException {
        List<ReportStore.ChangedDay> changed = stores.reports().changedDays();
        List<ReportStore.ChangedDay> all = Stream.concat(
                        changed.stream(), stores.reports().daysNearLateEntries().stream())
                .toList();
        reconciled.retainAll(all);
        for (ReportStore.ChangedDay day : all) {
            Optional<Account> account = accounts.apply(day.source());
            if (reconciled.add(day)
                    && account.isPresent()
                    && (changed.contains(day) || isBookedSinceRun(account.get(), day.day()))
                    && !stores.statements().files(day.source(), day.day()).isEmpty()) {
                reconciliation.rerun(account.get(), day.day());
            }
        }
    }

    private boolean isBookedSinceRun(Account account, LocalDate day) {
        return stores.reports().certificates(account.source(), Period.of(day)).stream()
                .map(StoredCertificate::confirmedAt)
                .max(Instant::compareTo)
                .filter(run -> stores.reports().isBookedSince(account.source(), account.day(day), run))
                .isPresent();
    }

    private long openDiscrepancies(Account account, LocalDate day) {
        return stores.reports()
                .openDiscrepancies(account.source(), Period.of(day))
                .getOrDefault(day, 0L);
    }

    /**
     * Whether another run would have a better result. The endpoint must have no unfinished task of the day. Then either
     * a row has waited for its delivery, or the day may now be complete: it has a full statement, and at least as many
     * tasks have finished since the certificate as there are open discrepancies.
     */
    private boolean mayHaveImproved(Account account, StoredCertificate last, Duration waited) {
        LocalDate day = last.day();
        JsonNode then = CompletenessCertificate.parse(last.body());
        List<String> results = then.at("/statement/rows").findValuesAsText("verdict");
        boolean hasWaitingRows = results.contains("recovered") || results.contains("task-open");
        boolean isWorthALook =
                StatementStore.StoredFile.listEverything(stores.statements().files(last.source(), day))
                        || (hasWaitingRows && waited.compareTo(PARTIAL_DAY_PAUSE) >= 0);
        if (!isWorthALook
                || account.endpoints().stream()
                        .noneMatch(target -> target.endpoint().equals(last.endpoint()))) {
            return false;
        }

        Map<String, Long> tasks = stores.statements().dayTotals(last.source(), day, account.day(day)).tasks().stream()
                .filter(total -> total.endpoint().equals(last.endpoint()) && !total.isLinked())
                .collect(Collectors.toMap(DayTotals.TaskTotal::state, DayTotals.TaskTotal::count, Long::sum));
        List<String> unfinished = List.of("open", "parked", "failed");
        if (unfinished.stream().anyMatch(tasks::containsKey)) {
            return false;
        }
        JsonNode events = then.path("events");
        long finished = Math.max(
                tasks.getOrDefault("done", 0L) - events.path("done").asLong(),
                unfinished.stream()
                        .mapToLong(state -> events.path(state).asLong())
                        .sum());
        // A delivery can finish during a run, after its row was matched. A second run with the same result rules that
        // out.
        boolean mayHaveRaced = last.madeAt().equals(last.confirmedAt());
        return hasWaitingRows
                ? finished > 0 || mayHaveRaced
                : finished > 0 && finished >= openDiscrepancies(account, day);
    }
}
