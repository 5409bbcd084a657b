package tallygate.gateway.forwarding;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.ClaimOrder;
import tallygate.gateway.task.store.KeyOrder;
import tallygate.gateway.task.store.KnownRefusals;
import tallygate.gateway.task.store.LeasedRows;
import tallygate.gateway.task.work.Ordering;

/** Orders the tasks of one payment, with or without a business key. Other ordered routes go by {@link KeyOrder}. */
public final class PaymentOrder implements ClaimOrder {
    private final KeyOrder byKey = new KeyOrder();
    private final KnownRefusals refusals;

    public PaymentOrder(KnownRefusals refusals) {
        this.refusals = refusals;
    }

    @Override
    public List<LeasedRows.Claimed> heads(JdbcSession session, Ordering ordering, List<LeasedRows.Claimed> locked)
            throws SQLException {
        return ordering.isByPayment()
                ? new PaymentClaim(session, ordering, refusals).heads(locked)
                : byKey.heads(session, ordering, locked);
    }

    @Override
    public Set<TaskId> nextAfter(JdbcSession session, List<TaskId> ended) throws SQLException {
        return Relatives.nextAfter(session, ended, refusals);
    }
}
