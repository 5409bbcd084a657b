package tallygate.gateway.bootstrap.factory;

import java.util.Collections;
import java.util.List;
import tallygate.config.EndpointConfig;
import tallygate.gateway.payment.PaymentIds;

/** Which accounts of one provider may see the same payment. */
final class Merchants {
    private Merchants() {}

    static boolean areOfOneProvider(EndpointConfig own, EndpointConfig other) {
        return !own.account().equals(other.account())
                && PaymentIds.family(own.provider()).equals(PaymentIds.family(other.provider()))
                && EndpointFactory.isTest(own) == EndpointFactory.isTest(other);
    }

    static boolean mayShareMerchant(EndpointConfig own, EndpointConfig other) {
        List<String> ours = ConfiguredAccounts.setting(own, "merchant-id");
        List<String> theirs = ConfiguredAccounts.setting(other, "merchant-id");
        return areOfOneProvider(own, other)
                && (ours.isEmpty() || theirs.isEmpty() || !Collections.disjoint(ours, theirs));
    }
}
