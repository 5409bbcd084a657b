package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.books.LostWebhooks;
import tallygate.gateway.reconcile.recovery.OrderAnswer;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;

/** The sentences about an order's queries, for the API, the command and the console. Each caller formats the times. */
public final class OrderQueryWording {
    private OrderQueryWording() {}

    /** "wechat: Paid CNY 19.90 at 10:00. No webhook had come, so the payment was recovered." */
    public static Sentence answer(OrderQueriesApi.Asked asked, Function<Instant, String> time) {
        OrderAnswer answer = asked.answer();
        Sentence meaning = meaning(answer.kind(), answer.detail());
        Optional<Sentence> paid = answer.paid()
                .map(money -> answer.paidAt()
                        .map(at -> Sentence.of("order-query.paid-at", money.text(), time.apply(at)))
                        .orElseGet(() -> Sentence.of("order-query.paid", money.text())));
        Sentence text = paid.map(amount -> amount.then(meaning)).orElse(meaning);
        if (asked.holdsCopies() && answer.kind() == OrderAnswer.Kind.RECOVERED) {
            text = text.then(Sentence.of("lost.waits-copy"));
        }
        if (asked.missesOrders() && answer.kind() == OrderAnswer.Kind.UNKNOWN) {
            text = text.then(Sentence.of("lost.unseen", asked.account()));
        }
        return Sentence.of("order-query.of-account", asked.account(), text);
    }

    /** "wechat: The order is not paid yet. Queries so far: 2. The next is due at 10:05." */
    public static Sentence history(OrderQuestionStore.View queries, Function<Instant, String> time) {
        Sentence last = queries.queries() == 0
                ? Sentence.of(queries.next().isPresent() ? "order-query.not-asked" : "order-query.not-needed")
                : meaning(queries.answer(), queries.detail()).then(Sentence.of("order-query.count", queries.queries()));
        return Sentence.of(
                "order-query.of-account",
                queries.account(),
                queries.next()
                        .map(at -> last.then(Sentence.of("order-query.next", time.apply(at))))
                        .orElse(last));
    }

    /** A stored answer. A code that only a newer node knows is shown as it is. */
    public static Sentence meaning(String code, String detail) {
        for (OrderAnswer.Kind kind : OrderAnswer.Kind.values()) {
            if (kind.code().equals(code)) {
                return meaning(kind, detail);
            }
        }
        return Sentence.verbatim(code);
    }

    private static Sentence meaning(OrderAnswer.Kind kind, String detail) {
        Sentence plain = ofKind(kind, detail);
        return detail.startsWith(OrderAnswer.SUB_ORDERS)
                ? plain.then(Sentence.of("order-query.combined", detail.substring(OrderAnswer.SUB_ORDERS.length())))
                : plain;
    }

    private static Sentence ofKind(OrderAnswer.Kind kind, String detail) {
        return switch (kind) {
            case UNKNOWN -> Sentence.of("order-answer.unknown");
            case UNPAID -> Sentence.of("order-answer.unpaid");
            case PAYING -> Sentence.of("order-answer.paying");
            case CLOSED -> Sentence.of("order-answer.closed");
            case PAID_RECENTLY -> Sentence.of("order-answer.paid-recently");
            case RECOVERED -> Sentence.of("order-answer.recovered");
            case KNOWN -> Sentence.of("order-answer.known");
            case REFUND_MISSING -> Sentence.of("order-answer.refund-missing");
            case BEFORE_OPENING -> Sentence.of("order-answer.before-opening");
            case REFUNDED -> Sentence.of("order-answer.refunded");
            case ACCEPTED -> Sentence.of("order-answer.accepted");
            case AMBIGUOUS -> Sentence.of("order-answer.ambiguous");
            case NO_ANSWER -> Sentence.of("order-answer.no-answer", detail);
        };
    }

    static Sentence whyNotAskable(LostWebhooks account) {
        return Sentence.of(
                switch (account.openOrders()) {
                    case UNSUPPORTED -> "order-query.unsupported";
                    case ORDER_FIELD -> "order-query.order-field";
                    // The others can be asked, unless a reload has just removed their keys.
                    case NO_KEYS, OFF, UNSEEN, REPORTED, CHECKOUTS -> "order-query.no-keys";
                },
                account.account());
    }
}
