package tallygate.gateway.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import tallygate.callback.PaymentFacts;
import tallygate.callback.handler.OutcomeProbe.Answer;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.forwarding.StaleSignatures;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.probe.OrderProbeStore.Probe;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.work.OrderQuery;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.gateway.text.ErrorText;

/**
 * The part of {@link OutcomeProbeJob} for routes that ask a shop's database. A no is reported and asked again, and
 * never sends anything. A yes ends the reports that the shop may lack the payment.
 */
public final class OrderProbes {
    private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(15);
    private static final int UNJUDGED_FOR_ALERT = 3;
    private static final String SHOP_HAS_IT = "the shop's database shows the order as paid";

    /** What the database knew of a route's query at the last review. */
    private record Review(OrderProbeStore.Query query, long atNanos, boolean hasSaidYes, Set<TaskId> reported) {}

    private final OrderProbeStore store;
    private final AdminStore tasks;
    private final DiscrepancyStore discrepancies;
    private final StaleSignatures stale;
    private final RuntimeContext runtime;
    private final Map<String, Review> reviews = new HashMap<>();
    private final Map<String, Boolean> isAlerting = new HashMap<>();

    public OrderProbes(
            OrderProbeStore store,
            AdminStore tasks,
            DiscrepancyStore discrepancies,
            StaleSignatures stale,
            RuntimeContext runtime) {
        this.store = store;
        this.tasks = tasks;
        this.discrepancies = discrepancies;
        this.stale = stale;
        this.runtime = runtime;
    }

    /** Ends the alerts of all other routes. */
    void retain(Set<String> routes) {
        for (String route : List.copyOf(reviews.keySet())) {
            if (!routes.contains(route)) {
                reviews.remove(route);
                resolveAlert(route);
            }
        }
    }

    /** @return whether there may be more to do at once */
    boolean run(String route, OrderQuery query, int batch, Consumer<Answer> counter) {
        Review review = review(route, query);
        List<Probe> due = store.claim(route, batch, OutcomeProbeJob.retryDelay(0));
        List<TaskId> settled = new ArrayList<>();
        List<Probe> asked = new ArrayList<>();
        for (Probe probe : due) {
            if (!isAskable(probe.task())) {
                end(probe, ProbeStore.Answer.CANNOT_TELL, settled);
            } else if (probe.netMinor().orElse(1) <= 0
                    && !probe.task().payment().awaitsBooking()) {
                closeReport(probe, "all the order's money has gone back");
                end(probe, ProbeStore.Answer.CANNOT_TELL, settled);
            } else if (probe.isDelivered()
                    || review.reported().contains(probe.task().id())) {
                asked.add(probe);
            } else {
                settled.add(probe.task().id());
            }
        }
        Map<String, OrderQuery.Reply> replies = query.askAbout(
                asked.stream().map(probe -> probe.task().bizId()).distinct().toList());
        if (!review.hasSaidYes() && replies.values().stream().anyMatch(reply -> reply.answer() == Answer.APPLIED)) {
            store.recordFirstYes(review.query());
            reviews.remove(route);
            review = review(route, query);
        }
        boolean isAnswered = true;
        for (Probe probe : asked) {
            OrderQuery.Reply reply = replies.get(probe.task().bizId());
            isAnswered &= reply != null && reply.answer() != Answer.UNKNOWN;
            if (reply != null) {
                counter.accept(reply.answer());
                switch (reply.answer()) {
                    case APPLIED -> takeYes(probe, settled);
                    case NOT_APPLIED -> takeNo(probe, reply, review.hasSaidYes());
                    case UNKNOWN ->
                        store.recordError(
                                review.query(), probe.task().id(), reply.detail(), OutcomeProbeJob.retryDelay(0));
                }
            }
        }
        store.forget(settled);
        return due.size() == batch && isAnswered;
    }

    /** The provider's own id can stand in for an order, and the shop would not know it. */
    private static boolean isAskable(TaskRow task) {
        return task.isLivePayment()
                && !task.bizId().isEmpty()
                && (task.payment().ledger().orderRank() != PaymentFacts.PROVISIONAL_RANK
                        || task.payment().hasOrderOfPayment());
    }

    private void end(Probe probe, ProbeStore.Answer answer, List<TaskId> settled) {
        if (probe.isDelivered()) {
            settled.add(probe.task().id());
        } else {
            store.end(probe.task().id(), answer);
        }
    }

    private void takeYes(Probe probe, List<TaskId> settled) {
        TaskRow task = probe.task();
        closeReport(probe, SHOP_HAS_IT);
        if (!probe.isDelivered() && store.isOnlyPayment(task)) {
            if (task.isCopyHeldForShop()) {
                tasks.releaseUnsent(task.id(), OutcomeProbeJob.PROBE, SHOP_HAS_IT);
            }
            stale.remove(task.id(), task.source());
            discrepancies.explain(task.source(), task.eventId(), DiscrepancyKind.WEBHOOK_MISSING.code(), SHOP_HAS_IT);
        }
        end(probe, ProbeStore.Answer.APPLIED, settled);
    }

    private void closeReport(Probe probe, String how) {
        if (probe.isReportedMissing()) {
            discrepancies.explain(account(probe.task()), reference(probe.task()), OutcomeProbeJob.KIND, how);
        }
    }

    private void takeNo(Probe probe, OrderQuery.Reply reply, boolean isJudged) {
        TaskRow task = probe.task();
        if (isJudged && probe.isDelivered() && !probe.isReportedMissing()) {
            long minor = probe.netMinor().orElse(task.amountMinor().orElse(0));
            Sentence sentence = Sentence.of(
                    "probe.not-paid",
                    task.bizId(),
                    new Money(minor, task.currency()).text(),
                    probe.response().isEmpty() ? "–" : probe.response(),
                    reply.detail());
            var finding = DiscrepancyFinding.of(OutcomeProbeJob.KIND, account(task), reference(task), "probe", sentence)
                    .about(task.id().value(), task.bizId())
                    .withOurs(OptionalLong.of(minor), task.currency());
            if (discrepancies.open(finding) instanceof DiscrepancyStore.Opened.Settled) {
                store.forget(List.of(task.id()));
                return;
            }
        }
        store.recordNo(task.id(), OutcomeProbeJob.retryDelay(probe.noes()));
    }

    private static String account(TaskRow task) {
        return EffectKeys.account(task.source());
    }

    /** Several events can report an order's payment, and they share a discrepancy. */
    private static String reference(TaskRow task) {
        return "order " + task.bizId();
    }

    private Review review(String route, OrderQuery query) {
        var id = new OrderProbeStore.Query(route, query.digest());
        long now = runtime.nanos().getAsLong();
        Review last = reviews.get(route);
        if (last != null && last.query().equals(id) && now - last.atNanos() < REVIEW_INTERVAL.toNanos()) {
            return last;
        }
        if (last != null && !last.query().equals(id)) {
            store.askAgain(route); // also after an edit back to a known query
        }
        OrderProbeStore.Standing standing = store.review(id);
        if (standing.lastingError().isPresent()) {
            alert(
                    route,
                    query,
                    "The query on the shop's database keeps failing, so no order is checked.",
                    standing.lastingError().get());
        } else if (standing.unjudged() >= UNJUDGED_FOR_ALERT) {
            alert(
                    route,
                    query,
                    "The query on the shop's database has never said yes. Either it is wrong, or the shop books"
                            + " nothing.",
                    "it shows none of the delivered orders as paid");
        } else {
            resolveAlert(route);
        }
        var review = new Review(id, now, standing.hasSaidYes(), store.askAboutReported(route));
        reviews.put(route, review);
        return review;
    }

    private void alert(String route, OrderQuery query, String summary, String error) {
        isAlerting.put(route, true);
        runtime.alerts()
                .raise(new Alert(
                        AlertKind.PROBE_FAILING,
                        route,
                        Alert.Severity.WARNING,
                        summary,
                        Map.of("route", route, "query", ErrorText.of(query.sql()), "error", ErrorText.of(error))));
    }

    /** Also once after a start, for an alert from before it. */
    private void resolveAlert(String route) {
        if (!Boolean.FALSE.equals(isAlerting.put(route, false))) {
            runtime.alerts().resolve(AlertKind.PROBE_FAILING, route);
        }
    }
}
