package tallygate.callback.provider.catalog;

import java.util.ArrayList;
import java.util.List;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.ProviderDefinition;

/** Validates the endpoint settings that booking depends on, such as {@code capture}, and warns if they are unset. */
final class BookingSettings {
    /**
     * An endpoint setting that several providers share.
     *
     * @param expected describes {@code pattern} in the error message
     * @param whenUnset the consequence to warn of; empty for no warning
     */
    private record Setting(String key, String pattern, String expected, String whenUnset) {}

    private static final List<Setting> ALL = List.of(
            new Setting(
                    "capture",
                    "automatic|manual|mixed",
                    "automatic, manual or mixed",
                    "only capture events are booked; set capture: automatic if the account captures automatically"),
            new Setting(
                    "trust-unsigned-fields",
                    "true|false",
                    "true or false",
                    "events whose status or amount is not signed carry no effect; see the provider's page"),
            new Setting("pre-authorize", "true|false", "true or false", ""),
            new Setting(
                    "merchant-email",
                    "[^@\\s]+@[^@\\s]+",
                    "an email address",
                    "a payout reported to this endpoint would be booked as a payment"),
            new Setting("book-recaptures", "true|false", "true or false", ""),
            new Setting("book-payment-links", "true|false", "true or false", ""),
            new Setting(
                    "currency",
                    "[A-Z]{3}",
                    "an ISO 4217 code such as USD",
                    "events that name no currency cannot be booked"));

    /** An optional key without which one provider's events are booked wrongly or not at all. */
    private record NeededKey(String provider, List<String> anyOf, String consequence) {}

    private static final List<NeededKey> NEEDED = List.of(
            new NeededKey(
                    "gocardless",
                    List.of("access-token"),
                    "; GoCardless events have no amount and cannot be booked without it"),
            new NeededKey(
                    "revolut",
                    List.of("api-key"),
                    ", so Revolut events have no amount and a completed refund looks like a payment"),
            new NeededKey(
                    "mercadopago",
                    List.of("access-token"),
                    "; Mercado Pago events have no amount and cannot be booked without it"),
            new NeededKey(
                    "google-play",
                    List.of("service-account-key"),
                    "; Google Play notifications have no amount and cannot be booked without it"),
            new NeededKey(
                    "google-play",
                    List.of("certificate-download"),
                    ", so notifications are rejected as soon as Google signs with a new key; set it to on"),
            new NeededKey(
                    "authorizenet",
                    List.of("api-login-id"),
                    ", so a refund is not linked to its payment and a voided refund stays booked"),
            new NeededKey(
                    "payu-india",
                    List.of("confirm-refunds"),
                    ", so refund callbacks wait and raise an alert instead of being booked"),
            new NeededKey(
                    "paypal-ipn",
                    List.of("merchant-id"),
                    ", so no notification can be confirmed or delivered; set it to your receiver_id"),
            new NeededKey(
                    "allinpay",
                    List.of("merchant-id"),
                    ", so a payment to another merchant, signed with the same key, would be booked"),
            new NeededKey(
                    "huifu",
                    List.of("merchant-id"),
                    ", so a payment to another merchant, signed with the same key, would be booked"),
            new NeededKey(
                    "lakala",
                    List.of("merchant-id"),
                    ", so a payment to another merchant, signed with the same key, would be booked"),
            new NeededKey(
                    "epay",
                    List.of("merchant-id"),
                    ", so a payment to another merchant, signed with the same key, would be booked"),
            new NeededKey(
                    "alipay",
                    List.of("app-id", "merchant-id"),
                    ", nor is merchant-id, so a payment to another application that shares Alipay's key would be"
                            + " booked"));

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
            } else if (!setting.whenUnset().isEmpty()) {
                warnings.add(setting.key() + " is not set, so " + setting.whenUnset());
            }
        }
        for (NeededKey needed : NEEDED) {
            if (needed.provider().equals(definition.name())
                    && needed.anyOf().stream().noneMatch(credentials.names()::contains)) {
                warnings.add(needed.anyOf().getFirst() + " is not set" + needed.consequence());
            }
        }
        return warnings;
    }
}
