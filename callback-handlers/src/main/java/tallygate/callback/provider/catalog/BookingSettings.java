package tallygate.callback.provider.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.ProviderDefinition;

/** Validates the endpoint settings that booking depends on, such as {@code capture}, and warns if they are unset. */
public final class BookingSettings {
    private static final String BUNDLE = "tallygate.messages.unset";
    private static final ResourceBundle WARNINGS = ResourceBundle.getBundle(BUNDLE, Locale.ENGLISH);

    /**
     * An endpoint setting that several providers share.
     *
     * @param expected describes {@code pattern} in the error message
     */
    private record Setting(String key, String pattern, String expected) {}

    private static final List<Setting> ALL = List.of(
            new Setting("capture", "automatic|manual|mixed", "automatic, manual or mixed"),
            new Setting("trust-unsigned-fields", "true|false", "true or false"),
            new Setting("pre-authorize", "true|false", "true or false"),
            new Setting("merchant-email", "[^@\\s]+@[^@\\s]+", "an email address"),
            new Setting("book-recaptures", "true|false", "true or false"),
            new Setting("book-payment-links", "true|false", "true or false"),
            new Setting("currency", "[A-Z]{3}", "an ISO 4217 code such as USD"));

    /** An optional key without which one provider's events are booked wrongly or not at all. */
    private record NeededKey(String provider, List<String> anyOf, String message) {}

    private static final List<NeededKey> NEEDED = List.of(
            new NeededKey("gocardless", List.of("access-token"), "gocardless.access-token"),
            new NeededKey("revolut", List.of("api-key"), "revolut.api-key"),
            new NeededKey("mercadopago", List.of("access-token"), "mercadopago.access-token"),
            new NeededKey("google-play", List.of("service-account-key"), "google-play.service-account-key"),
            new NeededKey("google-play", List.of("certificate-download"), "google-play.certificate-download"),
            new NeededKey("authorizenet", List.of("api-login-id"), "authorizenet.api-login-id"),
            new NeededKey("payu-india", List.of("confirm-refunds"), "payu-india.confirm-refunds"),
            new NeededKey("paypal-ipn", List.of("merchant-id"), "paypal-ipn.merchant-id"),
            new NeededKey("allinpay", List.of("merchant-id"), "shared-key"),
            new NeededKey("huifu", List.of("merchant-id"), "shared-key"),
            new NeededKey("lakala", List.of("merchant-id"), "shared-key"),
            new NeededKey("epay", List.of("merchant-id"), "shared-key"),
            new NeededKey("alipay", List.of("app-id", "merchant-id"), "alipay.app-id"));

    private BookingSettings() {}

    /** @return the warnings */
    static List<String> check(ProviderDefinition definition, Credentials credentials, List<Problem> problems) {
        List<String> warnings = new ArrayList<>();
        for (Setting setting : ALL) {
            if (definition.keys().stream().noneMatch(key -> key.name().equals(setting.key()))) {
                continue;
            }
            if (credentials.names().contains(setting.key())) {
                if (!credentials.text(setting.key()).orElse("").matches(setting.pattern())) {
                    problems.add(new Problem(setting.key(), "must be " + setting.expected()));
                }
            } else if (WARNINGS.containsKey(setting.key())) {
                warnings.add(WARNINGS.getString(setting.key()));
            }
        }
        for (NeededKey needed : NEEDED) {
            if (needed.provider().equals(definition.name())
                    && needed.anyOf().stream().noneMatch(credentials.names()::contains)) {
                warnings.add(WARNINGS.getString(needed.message()));
            }
        }
        return warnings;
    }

    /** The warning of a provider that cannot work, whatever is set. */
    static Optional<String> limit(ProviderDefinition definition) {
        return Optional.of(definition.name() + ".always")
                .filter(WARNINGS::containsKey)
                .map(WARNINGS::getString);
    }

    /** A provider's warning in English or Chinese. One that is not about these settings stays as it is. */
    public static String translate(String warning, Locale locale) {
        return WARNINGS.keySet().stream()
                .filter(key -> WARNINGS.getString(key).equals(warning))
                .findFirst()
                .map(ResourceBundle.getBundle(BUNDLE, locale)::getString)
                .orElse(warning);
    }
}
