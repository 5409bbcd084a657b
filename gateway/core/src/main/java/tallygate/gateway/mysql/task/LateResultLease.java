package tallygate.gateway.mysql.task;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.UnreadableException;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.WorkStore.DeliveryRef;
import tallygate.gateway.task.work.WorkStore.TakeOverResult;

/** Leases a task in order to apply a late result. */
public final class LateResultLease {

    private final Transactor database;
    private final PayloadCipher cipher;

    public LateResultLease(Transactor database, PayloadCipher cipher) {
        this.cipher = cipher;
        this.database = database;
    }

    /** The task to lease, the allowed routes and the delivery that the result refers to. */
    record Request(TaskId id, Set<String> routes, Optional<DeliveryRef> delivery) {}

    TakeOverResult acquire(Request request, long owner, Duration lease) {
        return database.transaction("take over", session -> acquire(session, request, owner, lease));
    }

    private TakeOverResult acquire(JdbcSession session, Request request, long owner, Duration lease)
            throws SQLException {
        TaskId id = request.id();
        LeasedTask task;
        int status;
        try (ResultSet row =
                session.prepare(WorkSql.LOCK_UNFINISHED, id.value()).query()) {
            if (!row.next()) {
                return new TakeOverResult.Ended();
            }
            task = LeasedRows.read(row, 0, cipher).task();
            status = row.getInt("status");
        } catch (UnreadableException e) {
            throw new StoreException(StoreException.Kind.REFUSED, "task " + id + ": " + e.getMessage());
        }
        if (!request.routes().contains(task.route())) {
            return new TakeOverResult.OtherRoute(task.route());
        }
        // The row was read as a new lease, whose epoch is one above the stored one.
        int storedEpoch = task.lease().epoch() - 1;
        if (request.delivery().isPresent()
                && !isApplicable(session, id, request.delivery().get(), storedEpoch)) {
            return new TakeOverResult.Superseded();
        }
        int taken = session.update(WorkSql.TAKE_OVER, owner, lease, id.value(), status, storedEpoch);
        if (taken != 1) {
            throw new IllegalStateException(
                    taken + " rows were taken over for task " + id.value() + ": its state changed under the lock");
        }
        return new TakeOverResult.Leased(
                task, session.prepare(WorkSql.IS_ANSWERED, id.value()).exists());
    }

    /**
     * The latest attempt's result always applies. An earlier one's applies if it is a success and no operator has
     * acted.
     */
    private static boolean isApplicable(JdbcSession session, TaskId id, DeliveryRef delivery, int epoch)
            throws SQLException {
        if (delivery.epoch() >= epoch) {
            return delivery.epoch() == epoch;
        }
        return delivery.isDone()
                && !session.prepare(WorkSql.CHANGED_BY_OPERATOR, id.toString()).exists();
    }
}
