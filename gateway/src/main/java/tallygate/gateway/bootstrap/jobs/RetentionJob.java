package tallygate.gateway.bootstrap.jobs;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.function.Supplier;
import tallygate.config.GatewayConfig;
import tallygate.config.RetentionConfig;
import tallygate.gateway.history.HistoryStore;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;
import tallygate.gateway.runtime.Meters;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.task.intake.RejectedStore;

/**
 * Empties old payloads and deletes expired tasks, statement rows, order queries, rejected requests and hours of history,
 * one chunk of each per run.
 */
final class RetentionJob {
    static final Duration INTERVAL = Duration.ofSeconds(30);

    private final RetentionStore store;
    private final RejectedStore rejected;
    private final OrderQuestionStore questions;
    private final HistoryStore history;
    private final Supplier<GatewayConfig> config;
    private final Counter emptied;
    private final Counter sagas;
    private final Counter deleted;
    private final Counter statementRows;

    RetentionJob(
            RetentionStore store,
            RejectedStore rejected,
            OrderQuestionStore questions,
            HistoryStore history,
            Supplier<GatewayConfig> config,
            MeterRegistry registry) {
        Meters meters = Meters.in(registry);
        this.store = store;
        this.rejected = rejected;
        this.questions = questions;
        this.history = history;
        this.config = config;
        this.emptied = meters.counter("tallygate.retention.emptied", "Finished tasks whose payload was emptied.");
        this.sagas = meters.counter("tallygate.retention.sagas", "Finished sagas whose payload was emptied.");
        this.deleted =
                meters.counter("tallygate.retention.deleted", "Finished tasks deleted after the deduplication period.");
        this.statementRows =
                meters.counter("tallygate.retention.statement.rows", "Rows of old statements that were deleted.");
    }

    NextRun run() {
        GatewayConfig current = config.get();
        boolean hasMore = step(RetentionStore.Pass.PAYLOADS, current.retention().payloads(), emptied);
        hasMore |= step(RetentionStore.Pass.ROWS, current.dedup().memory(), deleted);
        hasMore |= step(RetentionStore.Pass.STATEMENTS, current.retention().statements(), statementRows);
        hasMore |= step(RetentionStore.Pass.SAGAS, current.retention().payloads(), sagas);
        hasMore |= questions.expire(current.retention().chunkRows())
                == current.retention().chunkRows();
        hasMore |= rejected.purge(current.retention().chunkRows()) > 0;
        hasMore |= history.purge(current.retention().chunkRows()) > 0;
        return NextRun.after(hasMore ? current.retention().pause() : INTERVAL);
    }

    private boolean step(RetentionStore.Pass pass, Duration keepFor, Counter counter) {
        RetentionConfig retention = config.get().retention();
        if (store.step(pass, keepFor, retention.chunkRows(), retention.pause())
                instanceof RetentionStore.Step.Done done) {
            counter.increment(done.changed());
            return true;
        }
        return false;
    }
}
