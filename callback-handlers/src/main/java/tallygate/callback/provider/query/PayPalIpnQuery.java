package tallygate.callback.provider.query;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;

/**
 * Validates an IPN by posting it back unchanged after {@code cmd=_notify-validate&}
 * (developer.paypal.com/api/nvp-soap/ipn; paypal/ipn-code-samples). PayPal confirms the content but not the recipient,
 * and anyone can get a valid IPN for their own account, so the receiver must be configured.
 */
final class PayPalIpnQuery implements StateQuery {
    private static final byte[] COMMAND = "cmd=_notify-validate&".getBytes(StandardCharsets.US_ASCII);

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "paypal-ipn",
            List.of(),
            keys -> Queries.of(new PayPalIpnQuery(
                    keys.api("https://ipnpb.paypal.com", "https://ipnpb.sandbox.paypal.com"),
                    keys.options().merchantId().isPresent())));

    private final Api api;
    private final boolean hasMerchantId;

    PayPalIpnQuery(Api api, boolean hasMerchantId) {
        this.api = api;
        this.hasMerchantId = hasMerchantId;
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (!hasMerchantId) {
            return Found.Failed.misconfigured(Sentence.verbatim(
                    "set merchant-id (receiver_id of your notifications): PayPal verifies notifications to other"
                            + " accounts too"));
        }
        byte[] notification = subject.request().body();
        if (notification.length == 0 || subject.claimed().isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.ipn-only"));
        }
        byte[] body = ByteBuffer.allocate(COMMAND.length + notification.length)
                .put(COMMAND)
                .put(notification)
                .array();
        OutboundRequest request =
                OutboundRequest.post(api.at("/cgi-bin/webscr"), "application/x-www-form-urlencoded", body);
        return ApiResult.queryState(request, tools, response -> read(response, subject));
    }

    private static Found read(ApiResult.Response response, Subject subject) {
        String answer = new String(response.body(), StandardCharsets.UTF_8).strip();
        if (response.isSuccess() && answer.equals("VERIFIED")) {
            return new Found.Known(standing(subject), subject.claimed());
        }
        if (response.isSuccess() && answer.equals("INVALID")) {
            return new Found.NoSuch(Sentence.of("outcome.query.ipn-denied"));
        }
        return Found.Failed.later(Sentence.of("outcome.query.ipn-unclear", Sentence.status(response.status())));
    }

    private static PaymentStatus standing(Subject subject) {
        return switch (subject.claimed().getFirst().status()) {
            case "Completed", "Processed" -> PaymentStatus.PAID;
            case "Refunded", "Reversed" -> PaymentStatus.PAID_THEN_REFUNDED;
            case "Denied", "Expired", "Failed", "Voided" -> PaymentStatus.ENDED_UNPAID;
            default -> PaymentStatus.IN_PROGRESS;
        };
    }
}
