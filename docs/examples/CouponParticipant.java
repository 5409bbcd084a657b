package com.example;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import tallygate.callback.participant.Guard;
import tallygate.callback.participant.Guarded;

/** A saga step without Spring. Each method returns the HTTP status. After an exception, respond with 503. */
public class CouponParticipant {
    private final Guard guard = new Guard();
    private final DataSource database;

    public CouponParticipant(DataSource database) {
        this.database = database;
    }

    /** The action. {@code requestId} is the header Idempotency-Key. */
    public int redeem(String requestId, String code) throws SQLException {
        return inTransaction(connection -> {
            Guarded decision = guard.forward(connection, requestId);
            if (decision instanceof Guarded.Go && !setUsed(connection, code, true)) {
                guard.refuse(connection, requestId, "the coupon is unknown or used");
                return 409;
            }
            return decision instanceof Guarded.Refused ? 409 : 200;
        });
    }

    /** The compensation. {@code actionId} is the header Tallygate-Compensates. */
    public int giveBack(String requestId, String actionId, String code) throws SQLException {
        return inTransaction(connection -> {
            if (guard.compensate(connection, actionId, requestId) instanceof Guarded.Go) {
                setUsed(connection, code, false);
            }
            return 200;
        });
    }

    private static boolean setUsed(Connection connection, String code, boolean used) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE coupon SET used = ? WHERE code = ? AND used <> ?")) {
            update.setBoolean(1, used);
            update.setString(2, code);
            update.setBoolean(3, used);
            return update.executeUpdate() == 1;
        }
    }

    private interface Work {
        int run(Connection connection) throws SQLException;
    }

    private int inTransaction(Work work) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            try {
                int status = work.run(connection);
                connection.commit();
                return status;
            } catch (SQLException | RuntimeException e) {
                connection.rollback();
                throw e;
            }
        }
    }
}
