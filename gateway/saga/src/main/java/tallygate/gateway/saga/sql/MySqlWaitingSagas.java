package tallygate.gateway.saga.sql;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.provider.WaitingSagas;

/** Finds and wakes the sagas that wait for a payment. */
public final class MySqlWaitingSagas implements WaitingSagas {
    private static final MultiRowSql WAITING = MultiRowSql.of("""
        SELECT biz_id FROM saga_instance FORCE INDEX (k_biz)
         WHERE biz_id IN ((…)) AND status = {saga.running} AND waits_until IS NOT NULL
        """, "?");

    private final Transactor transactor;

    public MySqlWaitingSagas(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public Set<String> among(Collection<String> orders) {
        return transactor.read(
                "orders with a waiting saga",
                session -> Set.copyOf(
                        Batches.list(session, WAITING, IdColumns.columns(orders), row -> row.text("biz_id"))));
    }

    @Override
    public void wake(String order) {
        transactor.transaction("wake waiting sagas", session -> {
            List<OrderSagas.Saga> waiting = OrderSagas.lock(session, IdColumns.column(order)).sagas().stream()
                    .filter(OrderSagas.Saga::isWaiting)
                    .toList();
            for (OrderSagas.Saga saga : waiting) {
                SagaPaymentStore.wake(session, saga);
            }
            return waiting.size();
        });
    }
}
