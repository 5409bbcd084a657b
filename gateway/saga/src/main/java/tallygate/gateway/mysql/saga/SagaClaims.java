package tallygate.gateway.mysql.saga;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Transactor;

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
