package tallygate.gateway.saga.wiring;

import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.store.LedgerStores;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.provider.WaitingSagas;
import tallygate.gateway.saga.admin.MySqlSagaAdminStore;
import tallygate.gateway.saga.monitor.MeasuredTimeouts;
import tallygate.gateway.saga.monitor.MySqlTimeoutChanges;
import tallygate.gateway.saga.monitor.SagaMonitorStore;
import tallygate.gateway.saga.sql.MySqlSagaStore;
import tallygate.gateway.saga.sql.MySqlWaitingSagas;
import tallygate.gateway.saga.sql.PendingRefunds;
import tallygate.gateway.saga.sql.SagaDefinitionStore;
import tallygate.gateway.saga.sql.SagaPauses;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.gateway.saga.sql.SagaSql;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.saga.store.SagaStore;

/** Adds the stores of sagas to those of the ledger. */
public class SagaStores extends LedgerStores {
    public SagaStores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        super(settings, wrapping, nanos);
    }

    @Override
    protected List<String> otherWork() {
        return List.of(SagaSql.ANY_ACTIVE, SagaSql.ANY_RUNNING_DUE);
    }

    @Override
    protected void beforeResume(JdbcSession session, int lane) throws SQLException {
        SagaPauses.recordPause(session, lane);
    }

    public SagaStore sagas() {
        return new MySqlSagaStore(urgent, cipher, DISCREPANCIES);
    }

    public SagaPaymentStore sagaPayments(
            BookingContext context, Function<String, AskableAccounts> askable, Predicate<String> isCatchingUp) {
        return new SagaPaymentStore(
                urgent, cipher, DISCREPANCIES, new PendingRefunds(cipher, context), askable, isCatchingUp);
    }

    public WaitingSagas waitingSagas() {
        return new MySqlWaitingSagas(pool);
    }

    public SagaDefinitionStore definitions() {
        return new SagaDefinitionStore(pool);
    }

    public MeasuredTimeouts.ChangeLog timeoutChanges() {
        return new MySqlTimeoutChanges(pool);
    }

    public SagaMonitorStore sagaMonitor() {
        return new SagaMonitorStore(pool);
    }

    public SagaAdminStore sagaAdmin() {
        return new MySqlSagaAdminStore(pool, cipher);
    }

    /** Whether an operator has resumed a route although the lane of a restore is still paused. */
    public boolean hasResumedSinceRestore() {
        return pool.read("find resumed routes", SagaPauses::hasResumedSinceRestore);
    }

    /** Keeps the time since the last node ran out of the sagas' time limits. For a start after a restore. */
    public void recordDowntime() {
        pool.transaction("record downtime", SagaPauses::recordDowntime);
    }
}
