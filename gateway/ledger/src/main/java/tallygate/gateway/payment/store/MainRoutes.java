package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;

/**
 * Keeps one main route for a payment whose events arrive at several accounts, each with a main route of its own. A
 * task's <em>scope</em> says whether it is on the payment's main route or on an additional one. Each entry is delivered
 * once per scope, so two main tasks deliver it once, and a main and an additional task deliver it to both routes.
 *
 * <p>Example: account {@code eu} has delivered a payment on its main route. The same event then reaches account
 * {@code us}. If the main route of {@code us} leads to the same receiver, the new task stays main and is not sent.
 * Otherwise it becomes additional, and the other receiver gets the payment too.
 */
final class MainRoutes {
    private static final String SET_FLAGS =
            "UPDATE async_task SET payment_flags = ? WHERE id = ? AND payment_flags = ?";

    /** A route that has a task of the payment. */
    private record Use(String account, String route, boolean isMain) {}

    private final BookingContext context;

    /** The tasks whose scope has changed, as they were read. */
    private final Map<TaskId, PaymentTask> rescoped = new HashMap<>();

    MainRoutes(BookingContext context) {
        this.context = context;
    }

    /** Returns the tasks, with the scope that each new one has in this payment. */
    List<PaymentTask> withScopes(Payment before, List<PaymentTask> tasks) {
        List<String> own = tasks.getFirst().accounts();
        // If all events belong to one account, under its present or an earlier name, no scope needs to change.
        if (Stream.concat(before.facts().stream(), tasks.stream().map(PaymentTask::fact))
                        .allMatch(fact -> own.contains(fact.account()))
                && before.members().stream().allMatch(member -> member.account().isEmpty())) {
            return tasks;
        }
        List<Use> uses = new ArrayList<>();
        for (Payment.Member member : before.members()) {
            before.accountOf(member)
                    .ifPresent(account -> context.routeOf(member, account)
                            .ifPresent(route -> uses.add(new Use(
                                    account, route.name(), member.scope().equals(Payment.MAIN)))));
        }
        List<PaymentTask> scoped = new ArrayList<>();
        for (PaymentTask task : tasks.stream()
                .sorted(Comparator.comparingLong(one -> one.id().value()))
                .toList()) {
            boolean isNew =
                    !before.taskIds().contains(task.id()) && !task.scope().equals(Payment.IGNORED);
            scoped.add(isNew ? withScope(task, uses) : task);
        }
        return scoped;
    }

    private PaymentTask withScope(PaymentTask task, List<Use> uses) {
        boolean wasMain = task.scope().equals(Payment.MAIN);
        // The route may have been renamed since the task was stored.
        String route = context.route(task.event(), task.event().route(), wasMain)
                .map(BookingContext.Route::name)
                .orElse(task.event().route());
        boolean isMain = isMain(task, route, wasMain, uses);
        uses.add(new Use(task.event().account(), route, isMain));
        if (isMain == wasMain) {
            return task;
        }
        rescoped.putIfAbsent(task.id(), task);
        return task.with(task.info().onAdditionalRoute(!isMain));
    }

    private boolean isMain(PaymentTask task, String route, boolean wasMain, List<Use> uses) {
        List<Use> ofOtherAccounts = uses.stream()
                .filter(use -> !task.accounts().contains(use.account()))
                .toList();
        if (ofOtherAccounts.isEmpty()) {
            return wasMain;
        }
        // A receiver keeps the scope that it has in the payment, whichever route leads to it.
        Optional<Use> sameReceiver = Stream.concat(
                        uses.stream().filter(use -> use.route().equals(route)),
                        ofOtherAccounts.stream().filter(use -> context.haveSameReceiver(use.route(), route)))
                .findFirst();
        if (sameReceiver.isPresent()) {
            return sameReceiver.get().isMain();
        }
        // A new receiver can be the main one only if that place is free.
        return wasMain && ofOtherAccounts.stream().noneMatch(Use::isMain);
    }

    /** Stores the changed scopes. The updates that follow are guarded by them. */
    void write(JdbcSession session, List<TaskChange> changes) throws SQLException {
        for (TaskChange change : changes) {
            PaymentTask read = rescoped.get(change.task().id());
            if (read != null
                    && session.update(
                                    SET_FLAGS,
                                    change.task().info().flags(),
                                    read.id(),
                                    read.info().flags())
                            != 1) {
                throw new StoreException(StoreException.Kind.TRANSIENT, "a task changed while it was being booked");
            }
        }
    }
}
