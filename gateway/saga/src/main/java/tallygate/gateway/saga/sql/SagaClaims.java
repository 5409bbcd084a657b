package tallygate.gateway.saga.sql;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;

/** Tells reconciliation how much money the sagas of an order have claimed. */
public final class SagaClaims {
    private static final MultiRowSql SAGA_TOTALS = MultiRowSql.of("""
        SELECT s.biz_id, c.currency, SUM(c.amount_minor) AS total
          FROM saga_instance s FORCE INDEX (k_biz) STRAIGHT_JOIN saga_claim c ON c.saga_row = s.id
         WHERE s.biz_id IN ((…)) AND s.status IN ({saga.running}, {saga.completed})
         GROUP BY s.biz_id, c.currency
        """, "?");

    private SagaClaims() {}

    /** In minor units, by order and currency. */
    public static Map<String, Map<String, Long>> totals(Transactor transactor, Collection<String> orders) {
        return transactor.read("totals of sagas", session -> {
            Map<String, Map<String, Long>> totals = new HashMap<>();
            Batches.forEach(
                    session,
                    SAGA_TOTALS,
                    IdColumns.columns(orders),
                    row -> totals.computeIfAbsent(row.text("biz_id"), _ -> new HashMap<>())
                            .put(row.getString("currency"), row.getLong("total")));
            return totals;
        });
    }
}
