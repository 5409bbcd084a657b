package tallygate.gateway.bootstrap.factory;

import java.util.function.Supplier;
import tallygate.config.GatewayConfig;
import tallygate.gateway.database.MySqlStores;
import tallygate.gateway.selection.PaymentSelection;
import tallygate.gateway.selection.SelectingRoutes;
import tallygate.gateway.selection.StoredPayments;
import tallygate.gateway.worker.dispatch.DeliveryFactory;

/** Builds what applies the routes' {@code select}. */
public final class SelectionFactory {
    private SelectionFactory() {}

    public static PaymentSelection selection(Supplier<GatewayConfig> config, MySqlStores stores) {
        return new PaymentSelection(
                payments(stores),
                stores.selections(),
                stores.discrepancies(),
                (endpoint, route) -> SelectingRoutes.of(config.get(), endpoint, route));
    }

    public static StoredPayments payments(MySqlStores stores) {
        return new StoredPayments(stores.ledger(), stores.admin(), DeliveryFactory::of);
    }
}
