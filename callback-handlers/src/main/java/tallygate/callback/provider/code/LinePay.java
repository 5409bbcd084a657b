package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * LINE Pay. The buyer's browser or LINE calls the confirm URL with a transaction and an order. Nothing is signed, so
 * each call is confirmed through the API.
 */
final class LinePay implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();

    static final ProviderDefinition DEFINITION =
            Definition.unsigned("linepay", "LINE Pay", RESPONSES, _ -> new LinePay());

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields fields = Forms.requireUnique(FormFields.decode(request.query(), StandardCharsets.UTF_8));
        String transaction = fields.text("transactionId");
        // The 19-digit id is kept as a string.
        if (!transaction.matches("[0-9]{1,24}")) {
            throw new VerificationException(Reason.BODY_MALFORMED, "the query has no transactionId");
        }
        PaymentEvent claimed = new EventBuilder(transaction)
                .type("confirm")
                .order(fields.text("orderId"))
                .transaction(transaction)
                .build(request.query().getBytes(StandardCharsets.UTF_8));
        return new VerificationResult.NeedsConfirmation(
                transaction + ":" + claimed.bizId(), List.of(claimed), RESPONSES.success());
    }
}
