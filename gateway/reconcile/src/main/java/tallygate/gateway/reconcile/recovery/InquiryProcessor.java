package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.StateQuery.PaymentStatus;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.recovery.InquiryStore.Leased;
import tallygate.gateway.reconcile.recovery.InquiryStore.Outcome;
import tallygate.gateway.task.routing.AccountOpenings;

/**
 * Queries providers about payments of unknown outcome. The schedule is stored, so any node can continue it. A definite
 * response recovers events or opens and resolves discrepancies; an inconclusive one is retried.
 */
public final class InquiryProcessor {
    /** The type of Adyen's report notification. Its transaction id is the report's name. */
    public static final String REPORT_TYPE = "REPORT_AVAILABLE";

    private static final int BATCH = 20;
    /** Longer than a query can take, including token refresh and follow-up requests. */
    private static final Duration LEASE = Duration.ofMinutes(10);

    public record Stores(
            InquiryStore inquiries, StatementStore tasks, DiscrepancyStore discrepancies, AccountOpenings openings) {}

    /**
     * The retry schedule.
     *
     * @param first the delays before the first attempts
     * @param then the delay before each further attempt
     * @param until when to give up
     */
    public record Schedule(List<Duration> first, Duration then, Duration until) {
        public Schedule {
            first = List.copyOf(first);
            if (first.isEmpty() || !then.isPositive() || !until.isPositive()) {
                throw new IllegalArgumentException(
                        "invalid schedule: first " + first + ", then " + then + ", until " + until);
            }
        }

        Duration after(int inquiries) {
            return inquiries < first.size() ? first.get(inquiries) : then;
        }
    }

    private final Stores stores;
    private final Recovery recovery;
    private final ProviderClients providerClients;
    private final Supplier<Schedule> schedule;
    private final Consumer<InquiryStore.Candidate> reports;

    /** @param reports receives the events that announce a report */
    public InquiryProcessor(
            Stores stores,
            Recovery recovery,
            ProviderClients providerClients,
            Supplier<Schedule> schedule,
            Consumer<InquiryStore.Candidate> reports) {
        this.stores = stores;
        this.recovery = recovery;
        this.providerClients = providerClients;
        this.schedule = schedule;
        this.reports = reports;
    }

    /** Opens new inquiries and runs those that are due. Returns whether more may be due now. */
    public boolean round() throws InterruptedException {
        new PendingPaymentScanner(stores, providerClients, schedule, reports).find();
        List<Leased> due = stores.inquiries().leaseDue(BATCH, LEASE);
        for (Leased leased : due) {
            process(leased);
        }
        return due.size() == BATCH;
    }

    private void process(Leased leased) throws InterruptedException {
        Inquiry inquiry = leased.inquiry();
        if (isAccepted(inquiry)) {
            answered(leased, "accepted", "an operator has resolved the discrepancy");
            return;
        }
        Optional<StateQuery> query = providerClients.state(inquiry.endpoint());
        if (query.isEmpty()) {
            retryLater(
                    leased, "no-credentials", "endpoint " + inquiry.endpoint() + " has no keys for its provider's API");
            return;
        }
        // Read first, so that the provider's response is newer than all of them.
        var history = new PaymentHistory(query.get(), stores.inquiries().events(inquiry));
        var subject = StateQuery.Subject.of(inquiry.transaction(), inquiry.order());
        Optional<String> refund = inquiry.followedRefund();
        Found found = refund.isPresent()
                ? query.get().queryRefund(subject, refund.get(), providerClients.tools())
                : query.get().ask(subject, providerClients.tools());
        switch (found) {
            case Found.Known known when refund.isPresent() -> followRefund(leased, known, query.get());
            case Found.Known known
            when inquiry.reason() != Inquiry.Reason.BANK_MISS && queried().awaitsRefund(inquiry, query.get(), known) ->
                retryQuietly(leased, code(known.standing()), "money has gone back; it is booked with its refund");
            case Found.Known known
            when known.standing() == PaymentStatus.IN_PROGRESS && awaitsDueDate(leased, known, query.get()) -> {}
            case Found.Known(PaymentStatus standing, List<PaymentEvent> events) ->
                handleStatus(leased, standing, events, history);
            case Found.NoSuch(Sentence detail) -> retryLater(leased, "no-such", detail.english());
            case Found.NotAskable(Sentence detail) -> {
                stores.inquiries().end(leased, Outcome.GIVEN_UP, "not-askable", detail.english());
                open(inquiry, DiscrepancyKind.OUTCOME_UNKNOWN, "The provider cannot be queried: " + detail);
            }
            case Found.Failed(Sentence why, boolean _, Optional<Duration> notBefore) ->
                retryLater(leased, "no-answer", why.english(), notBefore.orElse(Duration.ZERO));
        }
    }

    private QueriedEventRecovery queried() {
        return new QueriedEventRecovery(stores, recovery, providerClients);
    }

    /**
     * If the provider is to collect the payment on a later day, postpones the next query until then, counts the
     * deadline from there, and returns true. The caller then has nothing more to do.
     */
    private boolean awaitsDueDate(Leased leased, Found.Known known, StateQuery query) {
        Optional<Duration> untilDue = known.events().stream()
                .flatMap(event -> query.dueAt(event).stream())
                .findFirst()
                .map(due -> Duration.between(providerClients.tools().clock().instant(), due))
                .filter(Duration::isPositive);
        if (untilDue.isEmpty()) {
            return false;
        }
        stores.inquiries().extend(leased, untilDue.get().plus(schedule.get().until()));
        stores.inquiries().reschedule(leased, untilDue.get(), code(known.standing()), "not due yet");
        return true;
    }

    private void followRefund(Leased leased, Found.Known known, StateQuery query) {
        List<PaymentEvent> events = known.events();
        // In a response about the refund alone, the standing says whether it has ended.
        boolean hasEnded = events.size() == 1 && known.standing() != PaymentStatus.IN_PROGRESS;
        String id = leased.inquiry().followedRefund().orElseThrow();
        Optional<PaymentEvent> refund = events.stream()
                .filter(event -> event.providerTxnId().equals(id))
                .findFirst();
        if (refund.isEmpty()) {
            // A cancelled refund may be deleted, but a list may also lag behind.
            retryLater(leased, "no-such", "the payment does not list the refund");
        } else if (!hasEnded && query.openTypes().contains(refund.get().eventType())) {
            retryLater(leased, code(PaymentStatus.IN_PROGRESS), "the refund is not final yet");
        } else {
            queried().recoverRefund(leased.inquiry(), refund.get());
            answered(leased, "refund-ended", "the refund is " + refund.get().status());
        }
    }

    /**
     * Whether an operator has resolved the discrepancy about the missing movement. The operator may have booked it by
     * hand, so recovering it would book it twice.
     */
    private boolean isAccepted(Inquiry inquiry) {
        return inquiry.reason() != Inquiry.Reason.BANK_MISS
                && stores.discrepancies()
                        .isAccepted(inquiry.source(), inquiry.reference(), DiscrepancyKind.CALLBACK_MISSING.code());
    }

    /**
     * Acts on the payment's status at the provider. If it is paid, the events that the gateway lacks are recovered,
     * unless the amount differs. If it has ended unpaid, that is a discrepancy where the ledger or a statement has the
     * payment, and otherwise a failure to recover. Any other status is asked about again.
     */
    private void handleStatus(
            Leased leased, PaymentStatus standing, List<PaymentEvent> events, PaymentHistory history) {
        QueriedEventRecovery queried = queried();
        Inquiry inquiry = leased.inquiry();
        switch (standing) {
            case PAID, PAID_THEN_REFUNDED -> {
                Optional<String> otherAmount = otherAmount(inquiry, events);
                if (otherAmount.isPresent()) {
                    contradict(leased, otherAmount.get());
                    return;
                }
                if (inquiry.isRefundMissingFrom(events)) {
                    retryLater(leased, code(standing), "the provider does not report the refund as completed");
                    return;
                }
                int recovered = queried.recover(
                        inquiry,
                        events.stream().map(history::afterFailures).toList(),
                        standing == PaymentStatus.PAID_THEN_REFUNDED);
                answered(leased, code(standing), recovered + " recovered");
                if (recovered > 0 || (standing == PaymentStatus.PAID_THEN_REFUNDED && queried.isBooked(inquiry))) {
                    queried.explainMissing(inquiry, code(standing));
                }
            }
            case ENDED_UNPAID -> {
                switch (inquiry.reason()) {
                    case BANK_MISS -> {
                        answered(leased, code(standing), "the provider says it was never paid");
                        reportUnpaid(inquiry, "the provider's API says that it ended unpaid");
                    }
                    case CALLBACK_MISSING -> contradict(leased, "that it ended unpaid");
                    case UNFINISHED, HELD, OPEN_ORDER -> {
                        queried.recoverFailure(inquiry, events, history);
                        answered(leased, code(standing), "the payment has ended unpaid");
                    }
                }
            }
            case OPEN, IN_PROGRESS -> {
                if (inquiry.reason() == Inquiry.Reason.UNFINISHED
                        && events.stream().anyMatch(history::isFailure)) {
                    retryQuietly(
                            leased,
                            "attempt-failed",
                            leased.isLast() ? "the customer has not paid again" : "the customer can pay again");
                } else {
                    retryLater(leased, code(standing), "not final yet");
                }
            }
        }
    }

    /** The outcome is known, so nothing is reported. The queries go on, since a payment or refund can follow. */
    private void retryQuietly(Leased leased, String response, String detail) {
        if (leased.isLast()) {
            answered(leased, response, detail);
        } else {
            retryLater(leased, response, detail);
        }
    }

    /** The provider's amount for this effect, if it differs from the expected one. */
    private static Optional<String> otherAmount(Inquiry inquiry, List<PaymentEvent> events) {
        return events.stream()
                .filter(inquiry::isAbout)
                .filter(event -> inquiry.amountMinor().isPresent()
                        && event.amountMinor().isPresent()
                        && (inquiry.amountMinor().getAsLong()
                                        != event.amountMinor().getAsLong()
                                || !inquiry.currency().equals(event.currency())))
                .map(event -> event.amountMinor().getAsLong() + " " + event.currency())
                .findFirst();
    }

    private void answered(Leased leased, String response, String detail) {
        stores.inquiries().end(leased, Outcome.ANSWERED, response, detail);
    }

    private void retryLater(Leased leased, String response, String detail) {
        retryLater(leased, response, detail, Duration.ZERO);
    }

    /** Schedules the next attempt. After the last one, gives up and opens a discrepancy instead. */
    private void retryLater(Leased leased, String response, String detail, Duration notBefore) {
        if (!leased.isLast()) {
            Duration pause = schedule.get().after(leased.attempts());
            stores.inquiries().reschedule(leased, pause.compareTo(notBefore) < 0 ? notBefore : pause, response, detail);
            return;
        }
        if (!stores.inquiries().end(leased, Outcome.GIVEN_UP, response, detail)) {
            return;
        }
        Inquiry inquiry = leased.inquiry();
        if (inquiry.reason() == Inquiry.Reason.BANK_MISS && response.equals("no-such")) {
            reportUnpaid(inquiry, "the provider says that there is no such payment: " + detail);
        } else {
            open(
                    inquiry,
                    DiscrepancyKind.OUTCOME_UNKNOWN,
                    "Asked " + leased.attempts() + " times; the last response was " + response + ": " + detail);
        }
    }

    private void contradict(Leased leased, String theirs) {
        Inquiry inquiry = leased.inquiry();
        answered(leased, "other-amount", "the provider says " + theirs);
        String ours = inquiry.amountMinor().orElse(0) + " " + inquiry.currency();
        open(
                inquiry,
                DiscrepancyKind.CONTRADICTION,
                "the provider's API says " + theirs + ", but the task or statement has " + ours);
    }

    private void reportUnpaid(Inquiry inquiry, String why) {
        open(inquiry, DiscrepancyKind.STATUS_OVER, why + "; stop fulfilment and check how the callback was verified");
        explain(inquiry, Sentence.of("note.now-status-over", why));
    }

    private void explain(Inquiry inquiry, Sentence how) {
        stores.discrepancies().explain(inquiry.source(), inquiry.reference(), inquiry.kind(), how);
    }

    private void open(Inquiry inquiry, DiscrepancyKind kind, String detail) {
        var finding = DiscrepancyFinding.of(
                        kind.code(),
                        inquiry.source(),
                        inquiry.reference(),
                        "inquiry: " + inquiry.reason().code(),
                        detail)
                .about(
                        inquiry.task()
                                .map(task -> OptionalLong.of(task.value()))
                                .orElse(OptionalLong.empty()),
                        inquiry.order())
                .withOurs(inquiry.amountMinor(), inquiry.currency());
        stores.discrepancies().open(finding);
    }

    private static String code(PaymentStatus standing) {
        return standing.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
