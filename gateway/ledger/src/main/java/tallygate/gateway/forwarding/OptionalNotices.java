package tallygate.gateway.forwarding;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.callback.EffectKind;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.recipe.ProviderNotes;

/**
 * The movements for which a shop cannot expect a webhook, by the pages of the built-in providers. Example: an Alipay
 * shop learns the result of a refund from its own API call, and a full refund is not notified at all. Under
 * {@code format: original}, the shop has missed nothing if it lacks such a notice or refuses it.
 */
public final class OptionalNotices {
    private static final Map<String, Set<EffectKind>> BY_PROVIDER = new ConcurrentHashMap<>();

    private OptionalNotices() {}

    /** @param kind an effect's kind, such as {@code refunded} */
    public static boolean include(String provider, String kind) {
        return EffectKind.of(kind)
                .filter(BY_PROVIDER.computeIfAbsent(provider, OptionalNotices::read)::contains)
                .isPresent();
    }

    /** Example: WeChat Pay notifies a refund only if the shop names a URL for that. */
    public static boolean includeRefundsUnlessRequested(String provider) {
        return Providers.builtIn()
                .notes(provider)
                .filter(ProviderNotes::notifiesRefundsOnRequest)
                .isPresent();
    }

    private static Set<EffectKind> read(String provider) {
        return Providers.builtIn()
                .notes(provider)
                .map(ProviderNotes::optionalNotices)
                .orElse(Set.of());
    }
}
