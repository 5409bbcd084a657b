package tallygate.gateway.reconcile.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.ReportStore;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Keeps a run from raising or delivering what the shop booked before the gateway took the account over.
 *
 * <p>Until an account has booked a movement since its opening, it may be on trial with old files. The opening time then applies
 * only to automatic imports, and to periods while the ledger is empty.
 */
final class OpeningTime {
    /** Providers retry a webhook for up to this long, so the first ones may report older movements. */
    private static final Duration RETRIES = Duration.ofDays(45);

    private static final Instant END = Instant.parse("3000-01-01T00:00:00Z");

    private record Limits(Instant raiseFrom, Instant recoverFrom) {}

    private final Reconciliation.Stores stores;
    private final Account account;
    private final Period period;
    private final Instant openedAt;
    private @Nullable Limits limits;

    OpeningTime(Reconciliation.Stores stores, Account account, Period period) {
        this.stores = stores;
        this.account = account;
        this.period = period;
        this.openedAt = stores.openings()
                .openedAt(account.source(), account.endpoints().getFirst().routing());
    }

    /** Replaces the result of an older row that the ledger does not know. */
    BatchMatcher.Match apply(BatchMatcher.Match match) {
        MatchResult before = new MatchResult.BeforeOpening();
        boolean isUnknown = match.row().kind().sign() != 0
                && match.result().action() != MatchResult.Action.NOTE
                && match.listed().isEmpty()
                && MatchResults.task(match.result()).isEmpty()
                && match.known().voided(match.row()).isEmpty();
        return isUnknown
                        && (match.stored().result().equals(before.code())
                                || precedes(match.row().occurredAt()))
                ? new BatchMatcher.Match(match.stored(), before, match.known(), match.isCorrected())
                : match;
    }

    boolean precedes(Instant time) {
        return time.isBefore(openedAt) && time.isBefore(limits().raiseFrom());
    }

    boolean forbidsRecovery(StatementRow row) {
        return row.occurredAt().isBefore(openedAt) && row.occurredAt().isBefore(limits().recoverFrom());
    }

    private Limits limits() {
        if (limits == null) {
            ReportStore store = stores.reports();
            Optional<Instant> older = store.firstEntry(
                    account.source(), account.days(period).from().minus(RETRIES), openedAt);
            boolean applies = store.firstEntry(account.source(), openedAt, END).isPresent()
                    || store.sourceFiles(account.source(), period).stream()
                            .anyMatch(file -> file.importedBy().matches("fetch|folder"))
                    || (older.isEmpty() && !period.isOneDay());
            limits = applies ? new Limits(older.orElse(openedAt), openedAt) : new Limits(Instant.MIN, Instant.MIN);
        }
        return limits;
    }
}
