package tallygate.gateway.payment.store;

import java.sql.SQLException;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.jdbc.JdbcSession;

/** Opens and resolves discrepancies inside a booking's transaction. */
public record DiscrepancyWriter(Opener opener, Resolver resolver) {
    @FunctionalInterface
    public interface Opener {
        DiscrepancyStore.Opened open(JdbcSession session, DiscrepancyFinding finding) throws SQLException;
    }

    @FunctionalInterface
    public interface Resolver {
        boolean resolve(JdbcSession session, String source, String reference, String kind, Sentence how)
                throws SQLException;
    }
}
