package tallygate.gateway.saga.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;

@Tag("slow")
@Tag("mysql")
class PaymentsUnderWayTest {
    @AutoClose
    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());

    @Test
    void aPaymentIsMissingWhileItsOrdersDiscrepancyIsUnresolved() throws SQLException {
        DiscrepancyStore discrepancies = rig.discrepancies();
        discrepancies.open(DiscrepancyFinding.of("callback-missing", "shop", "paid:a", "statement", "")
                .about(1, "A"));
        discrepancies.open(DiscrepancyFinding.of("amount-short", "shop", "paid:b", "statement", "")
                .about(2, "B"));
        assertThat(isMissing("A")).isTrue();
        assertThat(isMissing("B")).isFalse();

        discrepancies.explain("shop", "paid:a", "callback-missing", Sentence.verbatim("delivered"));
        assertThat(isMissing("A")).isFalse();
    }

    private boolean isMissing(String order) throws SQLException {
        try (var connection = rig.database().connect();
                var session = new JdbcSession(connection)) {
            return PaymentsUnderWay.isReportedMissing(new OrderSagas(session, IdColumns.column(order), List.of()));
        }
    }
}
