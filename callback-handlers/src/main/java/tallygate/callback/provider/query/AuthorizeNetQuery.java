package tallygate.callback.provider.query;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Announcement;
import tallygate.callback.Customer;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Queries Authorize.Net for what its webhooks leave out, before they are booked. The webhook of a refund does not name
 * its payment, that of a void does not say whether a payment or a refund was voided, and that of an approval after a
 * fraud review does not say whether the transaction is a sale.
 */
final class AuthorizeNetQuery implements StateQuery {
    private static final String REFUND = "net.authorize.payment.refund.created";
    private static final String VOID = "net.authorize.payment.void.created";

    private static final String APPROVED = "net.authorize.payment.fraud.approved";

    /** Invalid credentials, an inactive account, and a disabled Transaction Details API. */
    private static final Set<String> ACCESS_DENIED = Set.of("E00005", "E00006", "E00007", "E00008", "E00011");

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "authorizenet",
            List.of(
                    QueryDefinition.plain("api-login-id", "the API login id, used to query refunds and voids"),
                    QueryDefinition.secret("transaction-key", "the transaction key of that login")),
            keys -> {
                Api api = keys.api("https://api.authorize.net", "https://apitest.authorize.net");
                return keys.has("api-login-id", "transaction-key")
                        ? Queries.of(
                                new AuthorizeNetQuery(api, keys.text("api-login-id"), keys.text("transaction-key")))
                        : Queries.NONE;
            });

    private final Api api;
    private final String loginId;
    private final String transactionKey;

    AuthorizeNetQuery(Api api, String loginId, String transactionKey) {
        this.api = api;
        this.loginId = loginId;
        this.transactionKey = transactionKey;
    }

    /** True for the webhooks that need the query: refunds, voids, and fraud approvals with response code 1. */
    @Override
    public boolean completes(PaymentEvent signed) {
        return signed.effect().isPresent()
                ? signed.eventType().equals(REFUND) || signed.eventType().equals(VOID)
                : signed.eventType().equals(APPROVED) && signed.status().equals("1");
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (subject.claimed().isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.only-webhook", "Authorize.Net"));
        }
        PaymentEvent webhook = subject.claimed().getFirst();
        // The API validates the order of the members.
        String body =
                "{\"getTransactionDetailsRequest\":{\"merchantAuthentication\":{\"name\":" + JsonWriter.quoted(loginId)
                        + ",\"transactionKey\":" + JsonWriter.quoted(transactionKey) + "},\"transId\":"
                        + JsonWriter.quoted(webhook.providerTxnId())
                        + "}}";
        return ApiResult.queryState(
                api.postJson("/xml/v1/request.api", body), tools, response -> read(response, webhook));
    }

    private static Found read(ApiResult.Response response, PaymentEvent webhook) throws UnreadableException {
        JsonValue details = response.json();
        String id = webhook.providerTxnId();
        // The signed webhook proves that the transaction exists, so "not found" is retried too.
        if (!details.scalarAt("/transaction/transId").equals(id)) {
            String code = ApiJson.errorCode(details.scalarAt("/messages/message/0/code"));
            return ACCESS_DENIED.contains(code)
                    ? Found.Failed.misconfigured(Sentence.of(
                            "outcome.query.authorize-code", Sentence.of("outcome.query.check-details-api", code)))
                    : Found.Failed.later(Sentence.of(
                            "outcome.query.code-without-transaction",
                            "Authorize.Net",
                            Sentence.status(response.status()),
                            code));
        }
        String type = details.scalarAt("/transaction/transactionType");
        if (webhook.eventType().equals(APPROVED)) {
            PaymentEvent settled = webhook.withFacts(webhook.facts().withAnnouncement(Announcement.NOTHING));
            return type.equals("authCaptureTransaction") || type.equals("captureOnlyTransaction")
                    ? new Found.Known(PaymentStatus.PAID, List.of(settled.withEffect(EffectKind.PAID, id)))
                    : new Found.Known(PaymentStatus.IN_PROGRESS, List.of(settled));
        }
        return type.equals("refundTransaction")
                ? new Found.Known(
                        PaymentStatus.PAID_THEN_REFUNDED,
                        List.of(refund(webhook, details.scalarAt("/transaction/refTransId"))))
                : new Found.Known(PaymentStatus.ENDED_UNPAID, List.of(webhook));
    }

    /**
     * Ties a refund to its payment, and turns the void of a refund into a reversal of that refund. The event keeps the
     * webhook's id and digest, so that it stays a duplicate of an event stored without API keys.
     */
    private static PaymentEvent refund(PaymentEvent webhook, String payment) {
        String id = webhook.providerTxnId();
        boolean isVoid = webhook.eventType().equals(VOID);
        PaymentFacts facts = webhook.facts();
        return new PaymentEvent(
                webhook.eventId(),
                webhook.eventType(),
                "refund",
                webhook.bizId(),
                id,
                webhook.amount(),
                webhook.amountMinor(),
                webhook.currency(),
                webhook.status(),
                webhook.occurredAt(),
                isVoid ? Optional.of(new PaymentEvent.Effect(EffectKind.REFUND_REVERSED.code(), id)) : webhook.effect(),
                webhook.digest(),
                webhook.content(),
                webhook.hold(),
                new PaymentFacts(
                        payment.isEmpty() ? id : payment,
                        List.of(id),
                        false,
                        facts.basis(),
                        isVoid ? EffectKind.REFUNDED.code() + ":" + id : "",
                        0,
                        facts.mode(),
                        "",
                        "",
                        facts.orderRank(),
                        Announcement.NOTHING,
                        Customer.NONE,
                        Optional.empty()));
    }
}
