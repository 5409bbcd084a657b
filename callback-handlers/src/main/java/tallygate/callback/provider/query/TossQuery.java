package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.WireText;

/**
 * Queries Toss Payments for a payment, by its key or its order id (docs.tosspayments.com/reference, Payment object).
 * Each of its cancels, which are refunds, has a transaction key and becomes a separate event.
 */
final class TossQuery implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final Set<String> CANCELED = Set.of("CANCELED", "PARTIAL_CANCELED");
    private static final Set<String> ENDED = Set.of("ABORTED", "EXPIRED");
    private static final String ORDER_NUMBER = "[\\w=-]{6,64}";
    private static final String DONE = "DONE";
    private static final String WAITING = "WAITING_FOR_DEPOSIT";

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "toss",
            List.of(QueryDefinition.secret(
                    "api-secret-key", "the secret key of the API (live_sk_… or test_sk_…), used to query payments")),
            keys -> {
                Api api = keys.api("https://api.tosspayments.com");
                return keys.has("api-secret-key")
                        ? Queries.of(new TossQuery(api.withHeader("Authorization", basic(keys.text("api-secret-key")))))
                        : Queries.NONE;
            });

    private final Api api;

    TossQuery(Api api) {
        this.api = api;
    }

    private static String basic(String secretKey) {
        return "Basic " + WireText.BASE64.encode((secretKey + ":").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("payment.READY", "payment.IN_PROGRESS", "payment.WAITING_FOR_DEPOSIT", "cancel.IN_PROGRESS");
    }

    @Override
    public boolean findsByOrder() {
        return true;
    }

    @Override
    public Optional<PaidOrder> paidOrder(byte[] content) {
        JsonValue payment = JsonReader.readOrNothing(new String(content, StandardCharsets.UTF_8));
        return Optional.of(new PaidOrder(payment.scalarAt("/orderId"), payment.scalarAt("/mId"), ""))
                .filter(paid -> !paid.order().isEmpty());
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        String resource;
        if (!subject.transactionId().isEmpty()) {
            resource = "/v1/payments/" + Api.encoded(subject.transactionId());
        } else if (!subject.orderId().isEmpty()) {
            resource = "/v1/payments/orders/" + Api.encoded(subject.orderId());
        } else {
            return new Found.NotAskable(Sentence.of("outcome.query.toss-id"));
        }
        return ApiResult.queryState(api.get(resource), tools, response -> read(response, subject));
    }

    private static Found read(ApiResult.Response response, Subject subject) throws UnreadableException {
        if (response.status() == 400
                && subject.isOrderOnly()
                && !subject.orderId().matches(ORDER_NUMBER)) {
            return new Found.NoSuch(Sentence.of("outcome.query.bad-order", "Toss Payments"));
        }
        JsonValue payment = response.json();
        String code = payment.scalarAt("/code");
        if (code.equals("NOT_FOUND_PAYMENT") || (response.isMissing() && code.equals("NOT_FOUND"))) {
            return new Found.NoSuch(Sentence.of("outcome.query.no-payment", "Toss Payments"));
        }
        String key = payment.scalarAt("/paymentKey");
        boolean isAnother =
                !subject.transactionId().isEmpty() && !subject.transactionId().equals(key);
        if (!response.isSuccess() || key.isEmpty() || isAnother) {
            return response.without("Toss Payments", "payment");
        }
        List<PaymentEvent> events = events(payment, key, response.body());
        if (payment.scalarAt("/status").equals(WAITING) && claimsUndoneDeposit(subject)) {
            // Reported instead of booked: the buyer's next deposit has the same effect key as the first, so it could
            // not be booked again after a reversal.
            events.add(draft(payment, key + ":deposit-undone")
                    .type("payment.DEPOSIT_UNDONE")
                    .transaction(key)
                    .status(WAITING)
                    .amount(payment.scalarAt("/totalAmount"), AMOUNTS, currency(payment))
                    .mayMoveMoneyIf(true)
                    .build(response.body()));
        }
        return new Found.Known(standing(payment), events);
    }

    /** A deposit callback has this status when the bank takes a deposit back. */
    private static boolean claimsUndoneDeposit(Subject subject) throws UnreadableException {
        return !subject.claimed().isEmpty()
                && JsonReader.read(subject.request().body()).scalarAt("/status").equals(WAITING);
    }

    private static List<PaymentEvent> events(JsonValue payment, String key, byte[] body) {
        String status = payment.scalarAt("/status");
        List<PaymentEvent> events = new ArrayList<>();
        if (CANCELED.contains(status) && !payment.scalarAt("/approvedAt").isEmpty()) {
            // Include the earlier payment, in case its notification was missed.
            events.add(payment(payment, key, DONE, body));
        }
        events.add(payment(payment, key, status, body));
        for (JsonValue cancel : payment.member("cancels").elements()) {
            events.add(cancel(payment, cancel, key, body));
        }
        return events;
    }

    private static PaymentEvent payment(JsonValue payment, String key, String status, byte[] body) {
        EventBuilder draft = draft(payment, key + ":" + status)
                .type("payment." + status)
                .transaction(key)
                .status(status)
                .amount(payment.scalarAt("/totalAmount"), AMOUNTS, currency(payment))
                .occurredAt(Moments.iso(payment.scalarAt("/approvedAt"))
                        .or(() -> Moments.iso(payment.scalarAt("/requestedAt"))));
        // Cancellations are events of their own.
        return draft.effectIf(status.equals(DONE), EffectKind.PAID, key)
                .movesNoMoneyIf(true)
                .build(body);
    }

    private static PaymentEvent cancel(JsonValue payment, JsonValue cancel, String key, byte[] body) {
        String id = cancel.scalarAt("/transactionKey");
        String status = cancel.scalarAt("/cancelStatus", DONE);
        EventBuilder draft = draft(payment, id + ":" + status)
                .type("cancel." + status)
                .bizType("refund")
                .transaction(id)
                .status(status)
                .amount(cancel.scalarAt("/cancelAmount"), AMOUNTS, currency(payment))
                .digestField("payment", key)
                .occurredAt(Moments.iso(cancel.scalarAt("/canceledAt")));
        boolean isRefunded =
                status.equals(DONE) && !payment.scalarAt("/approvedAt").isEmpty();
        return draft.effectIf(isRefunded, EffectKind.REFUNDED, id)
                .movesNoMoneyIf(!isRefunded)
                .build(body);
    }

    private static EventBuilder draft(JsonValue payment, String eventId) {
        return new EventBuilder(eventId)
                .payment(payment.scalarAt("/paymentKey"))
                .order(payment.scalarAt("/orderId"));
    }

    private static String currency(JsonValue payment) {
        return payment.scalarAt("/currency", "KRW");
    }

    private static PaymentStatus standing(JsonValue payment) {
        String status = payment.scalarAt("/status");
        if (status.equals(DONE)) {
            return PaymentStatus.PAID;
        }
        if (CANCELED.contains(status)) {
            return payment.scalarAt("/approvedAt").isEmpty()
                    ? PaymentStatus.ENDED_UNPAID
                    : PaymentStatus.PAID_THEN_REFUNDED;
        }
        if (ENDED.contains(status)) {
            return PaymentStatus.ENDED_UNPAID;
        }
        return status.equals("IN_PROGRESS") ? PaymentStatus.IN_PROGRESS : PaymentStatus.OPEN;
    }
}
