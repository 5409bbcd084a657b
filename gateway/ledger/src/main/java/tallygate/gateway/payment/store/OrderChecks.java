package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.PlannedPayment;

/**
 * Adds orders to the table {@code order_check}. An ordinary booking costs no statement: a job finds its order among the
 * new tasks.
 */
public final class OrderChecks {
    private static final MultiRowSql ADD = MultiRowSql.of(
            "INSERT INTO order_check (order_no) VALUES (…) ON DUPLICATE KEY UPDATE order_no = order_no", "(?)");

    /** The job may have passed an older task. */
    private static final Duration NEW_FOR = Duration.ofSeconds(5);

    private OrderChecks() {}

    public static void add(JdbcSession session, Collection<String> orders) throws SQLException {
        Batches.updateAll(session, ADD, IdColumns.columns(new TreeSet<>(orders)));
    }

    /** Adds the orders whose entries have changed because of an older task, as after a release or a correction. */
    static void addLateBookings(JdbcSession session, List<PlannedPayment> batch) throws SQLException {
        List<String> orders = new ArrayList<>();
        for (PlannedPayment planned : batch) {
            if (planned.tasks().stream().map(PaymentTask::progress).anyMatch(OrderChecks::isLate)) {
                planned.after().entries().stream()
                        .filter(entry -> !entry.order().isEmpty()
                                && !planned.before().entries().contains(entry))
                        .forEach(entry -> orders.add(entry.order()));
            }
        }
        add(session, orders);
    }

    private static boolean isLate(PaymentTask.Progress task) {
        return task.trigger() != PaymentTask.Trigger.NONE
                && (task.trigger() == PaymentTask.Trigger.RECHECK || task.age().compareTo(NEW_FOR) > 0);
    }
}
