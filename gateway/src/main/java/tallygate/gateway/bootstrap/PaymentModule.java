package tallygate.gateway.bootstrap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import tallygate.callback.handler.Handler;
import tallygate.config.GatewayConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.bootstrap.factory.ConfiguredBookingContext;
import tallygate.gateway.bootstrap.factory.SelectionFactory;
import tallygate.gateway.database.Database;
import tallygate.gateway.payment.delivery.DeliveryPreparer;
import tallygate.gateway.payment.delivery.PreparingHandler;
import tallygate.gateway.payment.delivery.ProviderAmounts;
import tallygate.gateway.provider.ProviderClient;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.selection.PaymentSelection;
import tallygate.gateway.selection.SelectingHandler;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.worker.policy.WorkRoute;

/** Adds two steps to each route's handler: completing a task from its payment, and the route's {@code select}. */
final class PaymentModule {
    private PaymentModule() {}

    /** The same routes, with each task completed from its payment before the handler gets it. */
    static List<WorkRoute> prepared(
            List<WorkRoute> routes,
            GatewayConfig config,
            ConfiguredBookingContext context,
            Database database,
            Supplier<TaskId> newIds,
            RuntimeContext runtime) {
        var preparer = new DeliveryPreparer(
                database.payments(context, newIds),
                database.admin(),
                new ProviderAmounts(context.providers(), new ProviderClient(runtime.queryTools(), runtime.alerts())),
                database.discrepancies(),
                runtime.alerts());
        PaymentSelection selection = SelectionFactory.selection(() -> config, database);
        return routes.stream()
                .map(route -> {
                    RouteConfig settings =
                            Objects.requireNonNull(config.routes().get(route.name()));
                    Handler handler = wrap(route.handler(), settings, preparer, selection);
                    return route.withHandler(handler);
                })
                .toList();
    }

    /**
     * Orders the two steps. An envelope route completes the task first, so that a missing amount is fetched and booked
     * even if {@code select} declines the payment. A route with {@code format: original} selects first, because a
     * declined task must not forward the batch of events that it came in.
     */
    private static Handler wrap(
            Handler handler, RouteConfig route, DeliveryPreparer preparer, PaymentSelection selection) {
        if (route.select().isEmpty()) {
            return new PreparingHandler(handler, preparer, route.sendsOriginal());
        }
        return route.sendsOriginal()
                ? new SelectingHandler(new PreparingHandler(handler, preparer, true), selection)
                : new PreparingHandler(new SelectingHandler(handler, selection), preparer, false);
    }

    /** Each configured account with its current and earlier names. */
    static Map<String, List<String>> accountNames(GatewayConfig config) {
        Map<String, List<String>> names = new HashMap<>();
        config.endpoints()
                .forEach(endpoint -> names.computeIfAbsent(
                                endpoint.account(), account -> new ArrayList<>(List.of(account)))
                        .addAll(endpoint.formerly()));
        return names;
    }
}
