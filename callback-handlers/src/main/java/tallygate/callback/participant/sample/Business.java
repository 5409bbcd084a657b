package tallygate.callback.participant.sample;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import tallygate.callback.provider.read.JsonValue;

/** The business logic of a sample service, run inside a guarded transaction. */
interface Business {
    /** The statements that create and fill its tables. */
    List<String> tables();

    /** The URL path of the step. */
    String action();

    /** The URL path of the step's compensation. */
    String compensation();

    /**
     * Does the work.
     *
     * @param order the saga's business id
     * @return the result as JSON
     * @throws RefusedException if it can never be done
     */
    String run(Connection connection, String order, JsonValue input) throws SQLException, RefusedException;

    void undo(Connection connection, String order, JsonValue input) throws SQLException;

    /** The service's totals as JSON, with final and pending amounts separate. */
    String books(Connection connection) throws SQLException;

    /** A permanent business rejection. */
    final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;

        RefusedException(String reason) {
            super(reason);
        }
    }
}
