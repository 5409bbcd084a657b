package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;

/** Confirms PayU India's refund callback, which has no hash, with the Check Refund Status API. */
final class PayuIndiaQuery implements StateQuery {
    private static final String COMMAND = "check_action_status_txnid";
    private static final String ENABLE = "confirm-refunds";
    private static final String REQUEST_ID = "[0-9]{1,30}";

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "payu-india",
            List.of(QueryDefinition.plain(
                    ENABLE, "true confirms refund callbacks with PayU's API, using the first salt; default false")),
            keys -> Queries.of(new PayuIndiaQuery(
                    keys.api("https://info.payu.in", "https://test.payu.in"),
                    keys.text("merchant-key"),
                    keys.credentials().texts("secrets").stream().findFirst().orElse(""),
                    keys.text(ENABLE).equals("true"))));

    private final Api api;
    private final String merchantKey;
    private final String salt;
    private final boolean isEnabled;

    PayuIndiaQuery(Api api, String merchantKey, String salt, boolean isEnabled) {
        this.api = api;
        this.merchantKey = merchantKey;
        this.salt = salt;
        this.isEnabled = isEnabled;
    }

    @Override
    public Optional<PaymentEvent> unsignedClaim(RawRequest request) {
        try {
            JsonValue callback = JsonReader.read(request.body());
            String id = callback.scalarAt("/request_id");
            return callback.scalarAt("/action").equals("refund")
                            && callback.scalarAt("/key").equals(merchantKey)
                            && id.matches(REQUEST_ID)
                    ? Optional.of(new EventBuilder(id)
                            .transaction(id)
                            .order(callback.scalarAt("/merchantTxnId"))
                            .build(request.body()))
                    : Optional.empty();
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (subject.claimed().isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.payu-only"));
        }
        if (!isEnabled) {
            return Found.Failed.misconfigured(Sentence.of("outcome.query.payu-unsigned", ENABLE));
        }
        return refundStatus(subject.transactionId(), tools);
    }

    /** Every state of a refund has this type. */
    @Override
    public Set<String> openTypes() {
        return isEnabled ? Set.of("refund") : Set.of();
    }

    @Override
    public Found queryRefund(Subject subject, String refundNumber, QueryTools tools) throws InterruptedException {
        return isEnabled && refundNumber.matches(REQUEST_ID) ? refundStatus(refundNumber, tools) : ask(subject, tools);
    }

    private Found refundStatus(String id, QueryTools tools) throws InterruptedException {
        String hash = HashAlgorithm.SHA512.hex(
                String.join("|", merchantKey, COMMAND, id, salt).getBytes(StandardCharsets.UTF_8));
        String form = "key=" + Api.encoded(merchantKey) + "&command=" + COMMAND + "&var1=" + Api.encoded(id) + "&hash="
                + hash;
        return ApiResult.queryState(
                api.postForm("/merchant/postservice.php?form=2", form), tools, response -> read(response, id));
    }

    private static Found read(ApiResult.Response response, String id) throws UnreadableException {
        JsonValue result = response.json();
        String details = "/transaction_details/" + id;
        // PayU's samples nest the refund under its id twice, its schema once.
        String refund = result.scalarAt(details + "/action").isEmpty() ? details + "/" + id : details;
        if (result.scalarAt(details).startsWith("No action status found")) {
            return new Found.NoSuch(Sentence.of("outcome.query.payu-none"));
        }
        if (!result.scalarAt(refund + "/action").equals("refund")) {
            return result.scalarAt("/msg").contains("Invalid Hash")
                    ? Found.Failed.misconfigured(Sentence.of("outcome.query.payu-key"))
                    : response.without("PayU", "refund");
        }
        String status = result.scalarAt(refund + "/status");
        boolean isDone = status.equalsIgnoreCase("success");
        PaymentEvent event = new EventBuilder("refund:" + id + ":" + status)
                .type("refund")
                .bizType("refund")
                .transaction(id)
                .status(status)
                .payment(result.scalarAt(refund + "/mihpayid"))
                .amount(result.scalarAt(refund + "/amt"), Amounts.in(AmountUnit.MAJOR), "INR")
                .effectIf(isDone, EffectKind.REFUNDED, id)
                .movesNoMoneyIf(status.matches("(?i)in progress|queued|requested|pending|failure|failed"))
                .build(response.body());
        PaymentStatus notRefunded =
                status.matches("(?i)failure|failed") ? PaymentStatus.PAID : PaymentStatus.IN_PROGRESS;
        return new Found.Known(isDone ? PaymentStatus.PAID_THEN_REFUNDED : notRefunded, List.of(event));
    }
}
