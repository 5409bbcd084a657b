package tallygate.callback.provider.code;

import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;

/**
 * GMO Payment Gateway (Japan). Its notifications are unsigned forms in Shift_JIS, so each is confirmed through the API.
 */
record GmoPg(EndpointOptions options) implements Scheme {
    private static final Responses RESPONSES =
            Responses.of("text/plain", "0", "1").accepting("0"::equals);
    private static final Charset SHIFT_JIS = Charset.forName("Windows-31J");
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);

    static final ProviderDefinition DEFINITION =
            Definition.unsigned("gmo-pg", "GMO Payment Gateway", RESPONSES, GmoPg::new);

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields fields = Forms.parseUnique(request, SHIFT_JIS);
        Forms.requireFields(fields, List.of("AccessID"));
        String access = fields.text("AccessID");
        Require.identity("ShopID", options.merchantIds(), fields.text("ShopID"));
        String status = fields.text("Status");
        // GMO writes JPN for the yen.
        String currency = fields.text("Currency").equals("JPN") ? "JPY" : fields.text("Currency");
        PaymentEvent claimed = new EventBuilder(access + ":" + status)
                .type(status)
                .order(fields.text("OrderID"))
                .transaction(fields.text("TranID"))
                .status(status)
                .amount(fields.text("Amount"), AMOUNTS, currency)
                .digestField("JobCd", fields.text("JobCd"))
                .digestField("ErrCode", fields.text("ErrCode"))
                .occurredAt(Times.local(fields.text("TranDate"), Times.DENSE, Times.JAPAN))
                .build(request.body());
        return new VerificationResult.NeedsConfirmation(
                access + ":" + claimed.bizId(), List.of(claimed), RESPONSES.success());
    }
}
