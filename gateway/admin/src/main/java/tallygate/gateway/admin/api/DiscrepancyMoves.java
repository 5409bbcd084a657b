package tallygate.gateway.admin.api;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.statement.Period;

/**
 * Changes discrepancies for console and API. Resolving one accepts it, so the last one of a day has that day reconciled
 * again.
 */
public final class DiscrepancyMoves {
    private final DiscrepancyStore store;
    private final StatementStore statements;
    private final StatementService service;

    public DiscrepancyMoves(DiscrepancyStore store, StatementStore statements, StatementService service) {
        this.store = store;
        this.statements = statements;
        this.service = service;
    }

    public DiscrepancyStore store() {
        return store;
    }

    StatementStore statements() {
        return statements;
    }

    public DiscrepancyStore.Moved move(long id, int version, DiscrepancyMove move, Actor actor) {
        DiscrepancyStore.Moved moved = store.move(id, version, move, actor);
        if (moved instanceof DiscrepancyStore.Moved.Made(DiscrepancyRow after)
                && move instanceof DiscrepancyMove.Resolve) {
            String source = after.finding().source();
            after.finding()
                    .day()
                    .filter(day -> store.list(DiscrepancyQuery.unsettled(1)
                                    .ofAccount(source)
                                    .ofDays(day, day))
                            .isEmpty())
                    .filter(day -> !statements.files(source, day).isEmpty())
                    .ifPresent(day -> runAgain(service, source, Period.of(day)));
        }
        return moved;
    }

    /** Waits a moment, so that the next page shows the result. The change that it follows is stored either way. */
    static void runAgain(StatementService service, String account, Period period) {
        try {
            service.run(account, period, false).ifPresent(job -> job.await(Duration.ofSeconds(5)));
        } catch (RejectedExecutionException _) {
            // Too many jobs are waiting. The days stay incomplete until their next run.
        }
    }
}
