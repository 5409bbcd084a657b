package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.recovery.OrderAnswer.Kind;
import tallygate.gateway.task.intake.MissedWebhook;
import tallygate.gateway.task.routing.Opening;

/**
 * Asks a provider about an order by its number, and recovers a payment whose webhook has not come. {@link #query} makes
 * the request. {@link #settle} acts on the response, and its {@link OrderAnswer} tells the caller what was found and
 * done. Thread-safe.
 */
public final class OrderLookup {
    private static final Logger log = LoggerFactory.getLogger(OrderLookup.class);

    /** The webhook of a younger payment is probably on its way, and tells the shop more than a recovered event. */
    private static final Duration WEBHOOK_TIME = Duration.ofMinutes(1);

    /**
     * A combined payment pays several sub-orders at once. Its answer is the last of these that any sub-order has, so
     * that the queries go on while one sub-order needs them.
     */
    private static final List<Kind> BY_URGENCY = List.of(
            Kind.KNOWN,
            Kind.REFUND_MISSING,
            Kind.AMBIGUOUS,
            Kind.RECOVERED,
            Kind.REFUNDED,
            Kind.UNPAID,
            Kind.PAYING,
            Kind.PAID_RECENTLY,
            Kind.NO_ANSWER);

    /**
     * An order at one account.
     *
     * @param named the accounts that the shop or an operator has named for the order; empty if none
     * @param wasOpen the shop has reported it as open, or a saga has waited for it
     */
    record Subject(String order, String account, String endpoint, Supplier<Set<String>> named, boolean wasOpen) {}

    private final InquiryProcessor.Stores stores;
    private final OrderQuestionStore questions;
    private final SkippedStore skipped;
    private final ProviderClients providerClients;
    private final QueriedEventRecovery queried;
    private final Supplier<InquiryProcessor.Schedule> schedule;

    /** @param schedule of the inquiry that follows up a payment with refunds */
    public OrderLookup(
            InquiryProcessor.Stores stores,
            OrderQuestionStore questions,
            SkippedStore skipped,
            Recovery recovery,
            ProviderClients providerClients,
            Supplier<InquiryProcessor.Schedule> schedule) {
        this.stores = stores;
        this.questions = questions;
        this.skipped = skipped;
        this.providerClients = providerClients;
        this.queried = new QueriedEventRecovery(stores, recovery, providerClients);
        this.schedule = schedule;
    }

    boolean canAsk(String endpoint) {
        return providerClients.state(endpoint).filter(StateQuery::findsByOrder).isPresent();
    }

    /** Makes the query. It uses no database connection, so many can run at once. */
    Found query(String endpoint, String order) throws InterruptedException {
        return query(endpoint, order, tools());
    }

    QueryTools tools() {
        return providerClients.tools();
    }

    int requestsPerOrder(String endpoint) {
        return providerClients.state(endpoint).map(StateQuery::requestsPerOrder).orElse(1);
    }

    Found query(String endpoint, String order, QueryTools tools) throws InterruptedException {
        Optional<StateQuery> query = providerClients.state(endpoint);
        try {
            return query.isPresent()
                    ? query.get().ask(StateQuery.Subject.of("", order), tools)
                    : Found.Failed.later(
                            Sentence.verbatim("endpoint " + endpoint + " has no keys for its provider's API"));
        } catch (RuntimeException e) {
            // The message may quote the response.
            log.error(
                    "endpoint={} error={} the response about an order could not be read",
                    endpoint,
                    e.getClass().getName());
            return Found.Failed.later(Sentence.verbatim("the provider's response cannot be read"));
        }
    }

    /**
     * Acts on the response to a {@link #query}. Idempotent.
     *
     * @param awaitsWebhook whether a recent payment is left to its webhook
     */
    OrderAnswer settle(Subject subject, Found found, boolean awaitsWebhook) throws InterruptedException {
        return switch (found) {
            case Found.NoSuch(Sentence detail) -> OrderAnswer.of(Kind.UNKNOWN, detail.english());
            case Found.NotAskable(Sentence detail) -> OrderAnswer.of(Kind.NO_ANSWER, detail.english());
            case Found.Failed failed ->
                OrderAnswer.of(Kind.NO_ANSWER, failed.why().english()).withPause(failed.notBefore());
            case Found.Known known -> {
                List<OrderAnswer> answers = new ArrayList<>();
                for (Found.Known part : providerClients
                        .state(subject.endpoint())
                        .map(query -> query.subOrders(known))
                        .orElse(List.of(known))) {
                    answers.add(settleOne(subject, part, awaitsWebhook));
                }
                OrderAnswer most =
                        Collections.max(answers, Comparator.comparingInt(answer -> BY_URGENCY.indexOf(answer.kind())));
                yield answers.size() == 1
                                && known.events().stream()
                                        .allMatch(event -> event.bizId().isEmpty()
                                                || event.bizId().equals(subject.order()))
                        ? most
                        : most.ofCombined(
                                answers,
                                known.events().stream()
                                        .map(event -> event.bizId() + " " + event.status())
                                        .collect(Collectors.joining(", ")));
            }
        };
    }

    private OrderAnswer settleOne(Subject subject, Found.Known known, boolean awaitsWebhook)
            throws InterruptedException {
        String status =
                known.events().stream().map(PaymentEvent::status).findFirst().orElse("");
        return switch (known.standing()) {
            case OPEN -> OrderAnswer.of(Kind.UNPAID, status);
            case IN_PROGRESS -> OrderAnswer.of(Kind.PAYING, status);
            case ENDED_UNPAID -> OrderAnswer.of(Kind.CLOSED, status);
            case PAID, PAID_THEN_REFUNDED -> settlePaid(subject, known, awaitsWebhook);
        };
    }

    /**
     * Recovers a paid order's payment and refunds, unless that could book money twice or too early. A payment is not
     * recovered if another account has it or may get its webhook, an operator has resolved its discrepancy, its webhook
     * may still come, or the shop may have had it before the opening. A payment of which money has gone back waits for
     * its refund, so that the shop does not take the order for paid.
     */
    private OrderAnswer settlePaid(Subject subject, Found.Known known, boolean awaitsWebhook)
            throws InterruptedException {
        String account = subject.account();
        String endpoint = subject.endpoint();
        List<PaymentEvent> movements = known.events().stream()
                .filter(event -> event.effect().isPresent())
                .toList();
        Optional<Account.Target> target = providerClients.target(endpoint);
        Optional<StateQuery> query = providerClients.state(endpoint);
        if (movements.isEmpty() || target.isEmpty() || query.isEmpty()) {
            return OrderAnswer.of(Kind.NO_ANSWER, "the payment has no id, or its endpoint has been removed");
        }
        // GMO shows a payment that was returned as its refund alone.
        PaymentEvent payment =
                movements.stream().filter(RefundRule::collects).findFirst().orElse(movements.getFirst());
        Inquiry inquiry = inquiry(account, endpoint, payment);
        boolean isBooked = queried.bookedOn(account, payment).stream().anyMatch(LocalPayment::collects);
        if (!isBooked && questions.isAtAnotherAccount(account, target.get().provider(), payment.providerTxnId())) {
            return answer(Kind.KNOWN, payment);
        }
        if (stores.discrepancies().isAccepted(account, inquiry.reference(), DiscrepancyKind.CALLBACK_MISSING.code())) {
            return answer(Kind.ACCEPTED, payment);
        }
        Duration left = leftToWebhook(payment);
        if (!isBooked && awaitsWebhook && left.isPositive()) {
            return answer(Kind.PAID_RECENTLY, payment).withPause(Optional.of(left));
        }
        if (!isBooked && isLeftToShop(subject, target.get(), payment)) {
            new SkippedMoney(skipped, stores.discrepancies(), account)
                    .add(target.get().routing(), movements);
            return answer(Kind.BEFORE_OPENING, payment);
        }
        Optional<OrderAnswer> doubt = isBooked ? Optional.empty() : doubtAboutAccount(subject, inquiry, payment);
        if (doubt.isPresent()) {
            return doubt.get();
        }
        if (!isBooked && !RefundRule.collects(payment)) {
            queried.reportRefunded(inquiry, payment);
            return answer(Kind.REFUNDED, payment);
        }
        boolean isRefunded = known.standing() == StateQuery.PaymentStatus.PAID_THEN_REFUNDED;
        if (isRefunded && !isBooked) {
            // It delivers the payment once the refund has come, or the refunds if this node stops after the payment.
            stores.inquiries()
                    .open(
                            inquiry.asMissing(),
                            schedule.get().after(0),
                            schedule.get().until());
        }
        if (queried.awaitsRefund(inquiry, query.get(), known)) {
            return answer(isBooked ? Kind.REFUND_MISSING : Kind.REFUNDED, payment);
        }
        int recovered = queried.recover(inquiry, movements, isRefunded);
        if (recovered > 0 || (isRefunded && queried.isBooked(inquiry))) {
            queried.explainMissing(inquiry, "paid");
        }
        if (recovered == 0 || isBooked) {
            return answer(Kind.KNOWN, payment);
        }
        Instant paidAt = payment.occurredAt().orElseGet(tools().clock()::instant);
        return answer(Kind.RECOVERED, payment).withRecovered(MissedWebhook.of(payment, paidAt));
    }

    /**
     * Whether the payment's webhook may have gone straight to the shop, before or around the account's opening, so that
     * it must not be recovered. A shop that has called its order paid may have had the webhook itself.
     */
    private boolean isLeftToShop(Subject subject, Account.Target target, PaymentEvent payment) {
        Opening opening = stores.openings().opening(subject.account(), target.routing());
        boolean isOpen = questions
                .reportedState(subject.order())
                .map(state -> state == ShopOrder.State.OPEN || (subject.wasOpen() && state != ShopOrder.State.PAID))
                .orElse(subject.wasOpen());
        return payment.occurredAt()
                .filter(paidAt -> opening.leavesToShop(paidAt, isOpen))
                .isPresent();
    }

    /**
     * Two accounts may be two apps of one merchant, and then both find its payments. Recovered at the wrong one, a
     * payment would be booked again when its webhook comes.
     *
     * @return empty if no other account can get the webhook
     */
    private Optional<OrderAnswer> doubtAboutAccount(Subject subject, Inquiry inquiry, PaymentEvent payment)
            throws InterruptedException {
        Set<String> named = subject.named().get();
        for (var other : new TreeMap<>(providerClients.possibleSiblings(subject.endpoint())).entrySet()) {
            String account = other.getKey();
            if (!named.isEmpty() && !named.contains(account)) {
                continue;
            }
            if (!canAsk(other.getValue())) {
                queried.reportMissing(
                        inquiry,
                        payment,
                        Sentence.of("webhook.unaskable-account", subject.order(), subject.account(), account));
                return Optional.of(answer(Kind.AMBIGUOUS, payment));
            }
            Found found = query(other.getValue(), subject.order());
            if (found instanceof Found.Failed failed) {
                return Optional.of(OrderAnswer.of(
                        Kind.NO_ANSWER,
                        "paid, but account " + account + " may have the same payment: "
                                + failed.why().english()));
            }
            if (found instanceof Found.Known known && known.events().stream().anyMatch(inquiry::isAbout)) {
                if (named.contains(account) && !named.contains(subject.account())) {
                    // Before a rollback every account is asked, and the named one recovers the payment.
                    return Optional.of(answer(Kind.AMBIGUOUS, payment));
                }
                // Both accounts may get here, and one report is enough.
                queried.reportMissing(
                        subject.account().compareTo(account) < 0
                                ? inquiry
                                : inquiry(account, other.getValue(), payment),
                        payment,
                        Sentence.of("webhook.ambiguous-account", subject.order(), subject.account(), account));
                return Optional.of(answer(Kind.AMBIGUOUS, payment));
            }
        }
        return Optional.empty();
    }

    /** At most a minute, whatever the provider's clock says. */
    private Duration leftToWebhook(PaymentEvent payment) {
        Instant now = providerClients.tools().clock().instant();
        return WEBHOOK_TIME.minus(
                Duration.between(payment.occurredAt().filter(now::isAfter).orElse(now), now));
    }

    private static Inquiry inquiry(String account, String endpoint, PaymentEvent payment) {
        return new Inquiry(
                account,
                Inquiry.Reason.OPEN_ORDER,
                payment.effect().orElseThrow().key(),
                endpoint,
                payment.providerTxnId(),
                payment.bizId(),
                payment.amountMinor(),
                payment.currency(),
                Optional.empty());
    }

    private static OrderAnswer answer(Kind kind, PaymentEvent payment) {
        return new OrderAnswer(
                kind,
                payment.status(),
                payment.providerTxnId(),
                payment.amountMinor().stream()
                        .mapToObj(minor -> new Money(minor, payment.currency()))
                        .findAny(),
                payment.occurredAt(),
                Optional.empty(),
                List.of());
    }
}
