package tallygate.gateway.bootstrap.factory;

import java.util.function.Supplier;
import tallygate.config.GatewayConfig;
import tallygate.gateway.database.Database;
import tallygate.gateway.selection.PaymentSelection;
import tallygate.gateway.selection.SelectingRoutes;
import tallygate.gateway.selection.StoredPayments;
import tallygate.gateway.worker.dispatch.DeliveryFactory;

/** Builds what applies the routes' {@code select}. */
public final class SelectionFactory {
    private SelectionFactory() {}

    public static PaymentSelection selection(Supplier<GatewayConfig> config, Database database) {
        return new PaymentSelection(
                payments(database),
                database.selections(),
                database.discrepancies(),
                (endpoint, route) -> SelectingRoutes.of(config.get(), endpoint, route));
    }

    public static StoredPayments payments(Database database) {
        return new StoredPayments(database.ledger(), database.admin(), DeliveryFactory::of);
    }
}
