package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Mollie's classic webhook. It is unsigned and carries only an id, so every state change looks the same. */
final class MollieLegacy implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();

    static final ProviderDefinition DEFINITION =
            Definition.unsigned("mollie-legacy", "Mollie (classic webhook)", RESPONSES, _ -> new MollieLegacy());

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        String id = Forms.parseUnique(request).text("id");
        if (!id.matches("[A-Za-z0-9_.-]{1,64}")) {
            throw new VerificationException(Reason.BODY_MALFORMED, "field id is missing or not a Mollie id");
        }
        PaymentEvent claimed =
                new EventBuilder(id).type("changed").transaction(id).build(request.body());
        return new VerificationResult.NeedsConfirmation(id, List.of(claimed), RESPONSES.success());
    }
}
