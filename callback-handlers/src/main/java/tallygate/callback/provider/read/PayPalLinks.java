package tallygate.callback.provider.read;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads PayPal's objects for both webhooks and queries: their order fields, and what only their links state. */
public final class PayPalLinks {
    private static final Pattern PAYMENT = Pattern.compile("/payments/(?:captures?|sale)/([^/?]+)$");

    private PayPalLinks() {}

    /** The values of the fields that can hold a resource's order, best first. */
    public static String[] orderReferences(JsonValue resource) {
        return Stream.of(
                        "/custom_id",
                        "/custom",
                        "/invoice_id",
                        "/invoice_number",
                        "/supplementary_data/related_ids/order_id",
                        "/purchase_units/0/custom_id",
                        "/purchase_units/0/invoice_id",
                        "/purchase_units/0/reference_id")
                .map(resource::scalarAt)
                .toArray(String[]::new);
    }

    /** The id of the capture or sale that the object is or belongs to; empty if it links to none. */
    public static String paymentId(JsonValue object) {
        return urls(object)
                .flatMap(url -> PAYMENT.matcher(url).results())
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
    }

    /** Whether the object comes from the sandbox; empty if it has no links. */
    public static Optional<Boolean> isSandbox(JsonValue object) {
        return urls(object).findFirst().map(url -> url.contains(".sandbox.paypal.com/"));
    }

    private static Stream<String> urls(JsonValue object) {
        return object.member("links").elements().stream().map(link -> link.scalarAt("/href"));
    }
}
