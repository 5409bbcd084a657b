package tallygate.simulations;

import static io.gatling.javaapi.core.CoreDsl.global;

/** Sends each event five times in quick succession. */
public final class DuplicateStormSimulation extends CallbackSimulation {
    private static final int COPIES = 5;

    {
        setUp(deliveries(Shop.Provider.STRIPE, COPIES, load.rampedTo(COPIES)))
                .protocols(protocol())
                .assertions(global().failedRequests().count().is(0L));
    }
}
