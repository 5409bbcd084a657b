package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.books.Coverage;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.store.ReportStore;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;

/** Alerts when an account's payments have gone unreconciled for longer than its {@link Coverage} allows. */
final class CoverageJob {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** How long an overdue payment is reported. After that, only its month's page shows it. */
    private static final Duration LOOK_BACK = Duration.ofDays(14);

    private final ConfiguredAccounts accounts;
    private final ReportStore store;
    private final RuntimeContext runtime;

    CoverageJob(ConfiguredAccounts accounts, ReportStore store, RuntimeContext runtime) {
        this.accounts = accounts;
        this.store = store;
        this.runtime = runtime;
    }

    NextRun run() {
        // Queries about open orders do not change an account's allowance.
        for (Coverage coverage : accounts.coverage(store, List.of())) {
            Optional<LocalDate> overdue =
                    accounts.account(coverage.account()).flatMap(account -> firstOverdueDay(account, coverage));
            if (overdue.isEmpty()) {
                runtime.alerts().resolve(AlertKind.NOT_RECONCILED, coverage.account());
                continue;
            }
            runtime.alerts()
                    .raise(new Alert(
                            AlertKind.NOT_RECONCILED,
                            coverage.account(),
                            Alert.Severity.WARNING,
                            "The payments of " + overdue.get() + " are not reconciled after "
                                    + coverage.allowance().toDays() + " days"
                                    + (coverage.detection() == Coverage.Detection.NONE
                                            ? ", and nothing else would find a lost webhook."
                                            : "."),
                            Map.of("day", overdue.get().toString())));
        }
        return NextRun.after(INTERVAL);
    }

    /** The first day that has a payment and is not complete. A later day that is complete says nothing about it. */
    private Optional<LocalDate> firstOverdueDay(Account account, Coverage coverage) {
        Instant due = runtime.clock().instant().minus(coverage.allowance());
        Instant from = due.minus(LOOK_BACK);
        Optional<Instant> entry = store.firstEntry(account.source(), from, due);
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        Map<LocalDate, Boolean> isComplete =
                store.certificates(account.source(), new Period(account.dayOf(from), account.dayOf(due))).stream()
                        .collect(Collectors.toMap(
                                StoredCertificate::day, StoredCertificate::isComplete, Boolean::logicalAnd));
        while (entry.isPresent()) {
            LocalDate day = account.dayOf(entry.get());
            if (!isComplete.getOrDefault(day, false)) {
                return Optional.of(day);
            }
            while (isComplete.getOrDefault(day, false)) {
                day = day.plusDays(1);
            }
            entry = store.firstEntry(account.source(), account.day(day).from(), due);
        }
        return Optional.empty();
    }
}
