package tallygate.gateway.local;

import java.sql.Connection;
import java.sql.SQLException;

/** The receiver library's guard, which {@code TestDelivery} shares. */
final class TransactionGuard {
    private final tallygate.callback.receiver.TransactionGuard guard;

    TransactionGuard(Connection transaction, boolean refusesDdl) {
        this.guard = new tallygate.callback.receiver.TransactionGuard(transaction, refusesDdl);
    }

    Connection connection() {
        return guard.lend();
    }

    void end() {
        guard.end();
    }

    void checkNotRolledBack() throws SQLException {
        guard.checkNotRolledBack();
    }

    boolean mayHaveCommitted() {
        return guard.mayHaveCommitted();
    }

    boolean mayHaveRolledBack() {
        return guard.mayHaveRolledBack();
    }
}
