package tallygate.gateway.admin.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.store.SagaAdminStore;

/**
 * Assigns, resolves and reopens discrepancies for the console and the API, and has the affected day reconciled again.
 *
 * <p>An unresolved discrepancy keeps its statement day incomplete. So the day is reconciled again when an operator
 * resolves its last one. It is also reconciled again when one is reopened, since the day's certificate (its stored
 * result) may still list that discrepancy as accepted by an operator.
 */
public final class DiscrepancyMoves {
    private final DiscrepancyStore store;
    private final StatementStore statements;
    private final StatementService service;
    private final SagaAdminStore sagas;

    public DiscrepancyMoves(
            DiscrepancyStore store, StatementStore statements, StatementService service, SagaAdminStore sagas) {
        this.store = store;
        this.statements = statements;
        this.service = service;
        this.sagas = sagas;
    }

    public DiscrepancyStore store() {
        return store;
    }

    StatementStore statements() {
        return statements;
    }

    public DiscrepancyStore.Moved move(long id, int version, DiscrepancyMove move, Actor actor) {
        if (move instanceof DiscrepancyMove.Resolve) {
            requireNoRerun(id);
        }
        DiscrepancyStore.Moved moved = store.move(id, version, move, actor);
        if (moved instanceof DiscrepancyStore.Moved.Made(DiscrepancyRow after)
                && !(move instanceof DiscrepancyMove.Assign)) {
            String source = after.finding().source();
            after.finding()
                    .day()
                    .filter(day -> move instanceof DiscrepancyMove.Reopen
                            || store.list(DiscrepancyQuery.unsettled(1)
                                            .ofAccount(source)
                                            .ofDays(day, day))
                                    .isEmpty())
                    .filter(day -> !statements.files(source, day).isEmpty())
                    .ifPresent(day -> runAgain(service, source, Period.of(day)));
        }
        return moved;
    }

    /**
     * Refuses to resolve a {@code paid-but-undone} (an order is paid, but its saga rolled back) while the saga is
     * running again. Money whose discrepancy was resolved pays no saga, so the new run would wait in vain and roll back
     * unreported. A saga that a payment has started does not wait for money, and is no obstacle.
     */
    private void requireNoRerun(long discrepancy) {
        Optional<SagaAdminStore.Row> rerun = store.find(discrepancy).flatMap(this::unfinishedRerun);
        if (rerun.isPresent()) {
            throw ProblemException.conflict(
                    "error.rerun-unfinished", discrepancy, rerun.get().id());
        }
    }

    public Optional<SagaAdminStore.Row> unfinishedRerun(DiscrepancyRow discrepancy) {
        return DiscrepanciesApi.sagaOf(discrepancy)
                .flatMap(saga -> sagas.find(saga.rerun()))
                .filter(saga -> saga.task().isEmpty()
                        && (saga.status() == SagaStatus.CREATED || saga.status() == SagaStatus.RUNNING));
    }

    /** Whether the ledger has the movement that a discrepancy calls missing. A held webhook is not in it yet. */
    public boolean isInLedger(DiscrepancyRow missing) {
        return statements
                .byEffects(missing.finding().source(), List.of(missing.finding().reference()))
                .values()
                .stream()
                .anyMatch(local -> local.isEntered() && !local.isVoided());
    }

    /**
     * Reconciles the days again, and waits a moment so that the next page shows the result. The caller's change is
     * already stored, whatever becomes of the run.
     */
    static void runAgain(StatementService service, String account, Period period) {
        try {
            service.run(account, period, false).ifPresent(job -> job.await(Duration.ofSeconds(5)));
        } catch (RejectedExecutionException _) {
            // Too many jobs are waiting. The days stay incomplete until their next run.
        }
    }
}
