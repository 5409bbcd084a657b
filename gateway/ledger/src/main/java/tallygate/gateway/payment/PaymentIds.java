package tallygate.gateway.payment;

import java.util.Set;

/** What a provider's id of a payment says beyond its own account. */
public final class PaymentIds {
    /** GMO can be asked about orders too, but each of its shops chooses its own ids. */
    private static final Set<String> UNIQUE_ACROSS_MERCHANTS =
            Set.of("wechatpay", "alipay", "toss", "stripe", "paypal", "mollie");

    private PaymentIds() {}

    /** The versions of a provider's API, such as wechatpay-v2 and wechatpay-v3, share its merchants and its ids. */
    public static String family(String provider) {
        int dash = provider.indexOf('-');
        return dash < 0 ? provider : provider.substring(0, dash);
    }

    public static boolean areUniqueAcrossMerchants(String provider) {
        return UNIQUE_ACROSS_MERCHANTS.contains(family(provider));
    }
}
