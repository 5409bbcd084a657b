package tallygate.callback.provider.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.ProviderDefinition;

/**
 * The settings of built-in providers without which money is booked wrongly or not at all, such as Adyen's {@code
 * capture}. No value suits every shop, so production requires them. The value {@code none} declines one.
 */
public final class BookingSettings {
    public static final String DECLINED = "none";

    private static final String BUNDLE = "tallygate.messages.unset";

    /** @param expected describes {@code pattern} in the error message */
    private record Format(String key, String pattern, String expected) {}

    private static final List<Format> FORMATS = List.of(
            new Format("capture", "automatic|manual|mixed", "automatic, manual or mixed"),
            new Format("trust-unsigned-fields", "true|false", "true or false"),
            new Format("pre-authorize", "true|false", "true or false"),
            new Format("merchant-email", "[^@\\s]+@[^@\\s]+", "an email address"),
            new Format("book-recaptures", "true|false", "true or false"),
            new Format("book-payment-links", "true|false", "true or false"),
            new Format("currency", "[A-Z]{3}", "an ISO 4217 code such as USD"));

    /**
     * A setting that an endpoint must set or decline in production.
     *
     * @param example a value, or a placeholder in capitals
     * @param reason the key of the message that says what goes wrong without the setting
     * @param applies given the names of the endpoint's other keys, whether the setting is required
     */
    public record Required(String key, String example, String reason, Predicate<Set<String>> applies) {
        private Required(String key, String example, String reason) {
            this(key, example, reason, _ -> true);
        }

        private Required when(Predicate<Set<String>> condition) {
            return new Required(key, example, reason, condition);
        }

        public String why(Locale locale) {
            return ResourceBundle.getBundle(BUNDLE, locale).getString(reason);
        }

        /** The error text that follows the key's name. It gives the line to add to the configuration. */
        public String advice(Locale locale) {
            return ResourceBundle.getBundle(BUNDLE, locale)
                    .getString("required")
                    .formatted(key, example, why(locale));
        }
    }

    private static final Required MERCHANT = new Required("merchant-id", "YOUR-ID", "shared-key");
    private static final Required TRUST = new Required("trust-unsigned-fields", "true", "unsigned");
    private static final Required CURRENCY = new Required("currency", "CODE", "currency");

    private BookingSettings() {}

    private static List<Required> required(String provider) {
        return switch (provider) {
            case "adyen" -> List.of(new Required("capture", "MODE", "capture"));
            case "alipay" -> List.of(MERCHANT.when(keys -> !keys.contains("app-id")));
            case "allinpay", "huifu", "lakala" -> List.of(MERCHANT);
            case "antom" -> List.of(new Required("book-captures", "TRUE-OR-FALSE", "book-captures"));
            case "authorizenet" -> List.of(new Required("api-login-id", "YOUR-ID", "refund-query"), CURRENCY);
            case "chargebee", "novalnet", "nuvei", "payjp", "xendit", "zen" -> List.of(TRUST);
            case "epay" -> List.of(MERCHANT.when(keys -> keys.contains("public-key")));
            case "flutterwave" -> List.of(TRUST, CURRENCY);
            case "gmo-pg" -> List.of(query("shop-id"));
            case "gocardless", "mercadopago" -> List.of(query("access-token"));
            case "google-play" ->
                List.of(query("service-account-key"), new Required("certificate-download", "on", "new-key"));
            case "linepay" -> List.of(query("channel-id"));
            case "midtrans" -> List.of(TRUST.when(keys -> keys.contains("secrets")));
            case "mollie-legacy", "revolut" -> List.of(query("api-key"));
            case "paypal-ipn" -> List.of(query("merchant-id"));
            case "payu-india" ->
                List.of(
                        new Required("confirm-refunds", "true", "confirm-refunds"),
                        new Required("pre-authorize", "TRUE-OR-FALSE", "pre-authorize"));
            case "phonepe" -> List.of(TRUST.when(keys -> keys.contains("password")));
            case "skrill" -> List.of(TRUST, new Required("merchant-email", "YOUR-ADDRESS", "payout"));
            case "toss" -> List.of(query("api-secret-key"));
            case "tpay" -> List.of(MERCHANT.when(keys -> !keys.contains("secrets")));
            case "unionpay" -> List.of(MERCHANT.when(keys -> keys.contains("root-certificate")));
            case "volt" -> List.of(CURRENCY);
            default -> List.of();
        };
    }

    private static Required query(String key) {
        return new Required(key, "YOUR-VALUE", "query");
    }

    static List<Required> missing(String provider, Credentials credentials) {
        Set<String> set = withoutDeclined(provider, credentials).names();
        return required(provider).stream()
                .filter(setting -> !credentials.names().contains(setting.key())
                        && setting.applies().test(set))
                .toList();
    }

    /** Removes the required settings whose value is {@code none}, so that the provider sees them as unset. */
    public static Credentials withoutDeclined(String provider, Credentials credentials) {
        return credentials.without(required(provider).stream()
                .map(Required::key)
                .filter(key -> credentials.text(key).equals(Optional.of(DECLINED)))
                .collect(Collectors.toSet()));
    }

    static List<Problem> malformed(ProviderDefinition definition, Credentials credentials) {
        Stream<Problem> placeholders = required(definition.name()).stream()
                .filter(setting -> setting.example().startsWith("YOUR-")
                        && credentials.texts(setting.key()).contains(setting.example()))
                .map(setting -> new Problem(setting.key(), "must be your own value, not " + setting.example()));
        Stream<Problem> misspelt = FORMATS.stream()
                .filter(format -> credentials.names().contains(format.key())
                        && definition.keys().stream().anyMatch(key -> key.name().equals(format.key()))
                        && !credentials.text(format.key()).orElse("").matches(format.pattern()))
                .map(format -> new Problem(format.key(), "must be " + format.expected()));
        return Stream.concat(placeholders, misspelt).toList();
    }

    /** The warning of a provider that cannot work, whatever is set. */
    public static Optional<String> limit(String provider, Locale locale) {
        ResourceBundle texts = ResourceBundle.getBundle(BUNDLE, locale);
        return Optional.of(provider + ".always").filter(texts::containsKey).map(texts::getString);
    }
}
