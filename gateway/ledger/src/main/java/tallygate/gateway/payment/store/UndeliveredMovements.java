package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.PlannedPayment;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.ProbeScheduler;

/**
 * Schedules a comparison of the shop's balance with the ledger for each order that has an entry which will not be
 * delivered: it was booked by hand, withdrawn, or left to an operator. Normally a delivery schedules that comparison,
 * so these orders would go unchecked. An ordinary booking costs no statement.
 */
final class UndeliveredMovements {
    private UndeliveredMovements() {}

    static void scheduleBalances(JdbcSession session, BookingContext context, List<PlannedPayment> batch)
            throws SQLException {
        for (PlannedPayment planned : batch) {
            for (String order : orders(planned)) {
                for (String route : routes(planned.after(), context)) {
                    Optional<Duration> delay = context.balanceDelay(route);
                    if (delay.isPresent()) {
                        ProbeScheduler.scheduleBalance(session, route, order, delay.get());
                    }
                }
            }
        }
    }

    /**
     * The live orders of the entries that this booking finds undelivered. Only tasks that were due for booking count.
     * An earlier version's tasks are not, so an upgrade asks about no old order.
     */
    private static List<String> orders(PlannedPayment planned) {
        Payment after = planned.after();
        Set<EffectKey> keys = new HashSet<>();
        for (PaymentTask task : planned.tasks()) {
            if (task.progress().trigger() == PaymentTask.Trigger.NONE) {
                continue;
            }
            boolean hasEnded = task.progress().status() == TaskStatus.COMPENSATED
                    || task.info().route().isDeclinedBySelect();
            for (Payment.Carrier carrier : after.carriers()) {
                boolean isUndelivered = carrier.task().isEmpty()
                        ? !planned.before().carriers().contains(carrier)
                        : hasEnded && carrier.task().get().equals(task.id());
                if (isUndelivered && !carrier.scope().equals(Payment.IGNORED)) {
                    keys.add(carrier.key());
                }
            }
        }
        return keys.isEmpty()
                ? List.of()
                : after.entries().stream()
                        .filter(entry -> keys.contains(entry.key())
                                && !entry.isTest()
                                && !entry.order().isEmpty())
                        .map(Entry::order)
                        .distinct()
                        .sorted()
                        .toList();
    }

    private static List<String> routes(Payment payment, BookingContext context) {
        String account = payment.entries().getLast().account();
        return payment.members().stream()
                .flatMap(member ->
                        context.routeOf(member, payment.accountOf(member).orElse(account)).stream())
                .map(BookingContext.Route::name)
                .distinct()
                .sorted()
                .toList();
    }
}
