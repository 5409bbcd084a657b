package tallygate.callback.participant.sample;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import tallygate.callback.participant.Guard;
import tallygate.callback.participant.Guarded;
import tallygate.callback.provider.read.JsonValue;

/**
 * Runs a step or compensation of the demo saga in one transaction with its {@code Guard}, for any transport. The guard
 * stores each request id, so a repeated step gets its first response, a step that arrives after its compensation is
 * refused with 409, and the compensation of a step that never ran does nothing.
 */
final class GuardedWork {
    private final Business business;
    private final Guard guard;

    private final boolean isGuarded;

    /** @param isGuarded false only to show what happens without a guard */
    GuardedWork(Business business, Guard guard, boolean isGuarded) {
        this.business = business;
        this.guard = guard;
        this.isGuarded = isGuarded;
    }

    SampleResponse run(Connection connection, String request, JsonValue call) throws SQLException {
        return once(connection, request, () -> business.run(connection, call.scalarAt("/bizId"), input(call)));
    }

    /** Simulates a rejection. A step that was done before still gets its first response. */
    SampleResponse decline(Connection connection, String request, String reason) throws SQLException {
        return once(connection, request, () -> {
            throw new Business.RefusedException(reason);
        });
    }

    private interface Step {
        /** @return the response's body */
        String run() throws SQLException, Business.RefusedException;
    }

    private SampleResponse once(Connection connection, String request, Step step) throws SQLException {
        return switch (isGuarded ? guard.forward(connection, request) : new Guarded.Go()) {
            case Guarded.Go _ -> perform(connection, request, step);
            case Guarded.DoneBefore(String response) -> new SampleResponse(200, response.isEmpty() ? "{}" : response);
            case Guarded.Refused(String reason) -> new SampleResponse(409, "{\"reason\":\"" + reason + "\"}");
            case Guarded.Empty _, Guarded.Begun _ -> throw new SQLException("a forward is neither empty nor begun");
        };
    }

    private SampleResponse perform(Connection connection, String request, Step step) throws SQLException {
        // A full rollback would release the guard's lock, and a duplicate could do the step before it is refused.
        Savepoint locked = connection.setSavepoint();
        try {
            String response = step.run();
            if (isGuarded) {
                guard.remember(connection, request, response);
            }
            connection.commit();
            return new SampleResponse(200, response);
        } catch (Business.RefusedException e) {
            connection.rollback(locked);
            guard.refuse(connection, request, String.valueOf(e.getMessage()));
            connection.commit();
            return new SampleResponse(409, "{\"reason\":\"" + e.getMessage() + "\"}");
        }
    }

    SampleResponse undo(Connection connection, String forwardId, String request, JsonValue call) throws SQLException {
        Guarded result = isGuarded ? guard.compensate(connection, forwardId, request) : new Guarded.Go();
        if (result instanceof Guarded.Go) {
            business.undo(connection, call.scalarAt("/bizId"), input(call));
        }
        connection.commit();
        return new SampleResponse(200, "{}");
    }

    private static JsonValue input(JsonValue call) {
        return call.member("input");
    }
}
