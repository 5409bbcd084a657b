package tallygate.gateway.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import tallygate.callback.Sentence;
import tallygate.callback.handler.OutcomeProbe.Answer;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.forwarding.StaleSignatures;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.probe.OrderProbeStore.Probe;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.work.OrderQuery;
import tallygate.gateway.task.work.ProbeParameter;
import tallygate.gateway.task.work.ProbeStore;

/**
 * The part of {@link OutcomeProbeJob} for routes that run a query on the shop's database to ask whether an order is
 * paid. It never sends a delivery. A no about a delivered payment opens {@code effect-missing} and is asked again, but
 * is reported only once the query has said yes to some order, since the query may be wrong.
 *
 * <p>Payments that another discrepancy says the shop may lack, such as one whose webhook never came, are asked about
 * too. A clear yes, in which every row gave true, 1 or a Unix time, ends those reports if the order has no other
 * payment.
 */
public final class OrderProbes {
    private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(15);
    private static final Duration AFTER_UNCLEAR_YES = Duration.ofHours(1);
    private static final Sentence SHOP_HAS_IT = Sentence.of("outcome.note.shop-shows-paid");

    /** What the database knew of a route's query at the last review. */
    private record Review(OrderProbeStore.Query query, long atNanos, boolean hasSaidYes, Set<TaskId> reported) {}

    private final OrderProbeStore store;
    private final AdminStore tasks;
    private final DiscrepancyStore discrepancies;
    private final StaleSignatures stale;
    private final RuntimeContext runtime;
    private final Map<String, Review> reviews = new HashMap<>();
    private final ProbeAlerts alerts;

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
        this.alerts = new ProbeAlerts(runtime.alerts(), tasks);
    }

    /** Ends the alerts of all other routes. */
    void retain(Set<String> routes) {
        for (String route : List.copyOf(reviews.keySet())) {
            if (!routes.contains(route)) {
                reviews.remove(route);
                alerts.resolve(route);
            }
        }
    }

    /**
     * Asks about one batch of the route's due payments, leaving out those that were refunded in full.
     *
     * @return whether there may be more to do at once
     */
    boolean run(String route, OrderQuery query, int batch, Consumer<Answer> counter) {
        Review review = review(route, query);
        List<Probe> due = store.claim(route, batch, OutcomeProbeJob.retryDelay(0));
        List<TaskId> settled = new ArrayList<>();
        Map<Probe, String> asked = new LinkedHashMap<>();
        for (Probe probe : due) {
            Optional<String> parameter = query.parameter().valueIn(probe.task());
            if (!probe.task().isLivePayment() || parameter.isEmpty()) {
                alerts.recount(route);
                end(probe, ProbeStore.Answer.CANNOT_TELL, settled);
            } else if (isRefunded(probe.task(), probe.netMinor())) {
                endAsRefunded(probe, settled);
            } else if (probe.isDelivered()
                    || review.reported().contains(probe.task().id())) {
                asked.put(probe, parameter.get());
            } else {
                settled.add(probe.task().id());
            }
        }
        Map<String, OrderQuery.Reply> replies = query.askAbout(new LinkedHashSet<>(asked.values()));
        if (replies.values().stream().anyMatch(OrderQuery.Reply::isUnclear)) {
            store.recordUnclear(review.query());
        }
        if (!review.hasSaidYes() && replies.values().stream().anyMatch(reply -> reply.answer() == Answer.APPLIED)) {
            store.recordFirstYes(review.query());
            reviews.remove(route);
            review = review(route, query);
        }
        boolean isAnswered = true;
        for (Probe probe : asked.keySet()) {
            OrderQuery.Reply reply = replies.get(asked.get(probe));
            isAnswered &= reply != null && reply.answer() != Answer.UNKNOWN;
            if (reply != null) {
                counter.accept(reply.answer());
                switch (reply.answer()) {
                    case APPLIED -> takeYes(probe, reply, settled);
                    case NOT_APPLIED -> takeNo(probe, query.parameter(), reply, review.hasSaidYes(), settled);
                    case UNKNOWN, OTHER_NAME ->
                        store.recordError(
                                review.query(), probe.task().id(), reply.detail(), OutcomeProbeJob.retryDelay(0));
                }
            }
        }
        store.forget(settled);
        return due.size() == batch && isAnswered;
    }

    private static boolean isRefunded(TaskRow task, OptionalLong netMinor) {
        return netMinor.orElse(1) <= 0 && !task.payment().booking().awaitsBooking();
    }

    private void endAsRefunded(Probe probe, List<TaskId> settled) {
        closeReport(probe, Sentence.of("outcome.note.refunded-in-full"));
        end(probe, ProbeStore.Answer.CANNOT_TELL, settled);
    }

    private void end(Probe probe, ProbeStore.Answer answer, List<TaskId> settled) {
        if (probe.isDelivered()) {
            settled.add(probe.task().id());
        } else {
            store.end(probe.task().id(), answer);
        }
    }

    private void takeYes(Probe probe, OrderQuery.Reply reply, List<TaskId> settled) {
        TaskRow task = probe.task();
        closeReport(probe, SHOP_HAS_IT);
        if (!probe.isDelivered() && reply.isUnclear()) {
            store.keep(task.id(), AFTER_UNCLEAR_YES);
            return;
        }
        if (!probe.isDelivered() && store.isOnlyPayment(task)) {
            if (task.isCopyHeldForShop()) {
                tasks.releaseUnsent(task.id(), OutcomeProbeJob.PROBE, SHOP_HAS_IT);
            }
            stale.remove(task.id(), task.source());
            discrepancies.explain(task.source(), task.eventId(), DiscrepancyKind.WEBHOOK_MISSING.code(), SHOP_HAS_IT);
        }
        end(probe, ProbeStore.Answer.APPLIED, settled);
    }

    private void closeReport(Probe probe, Sentence how) {
        for (String reference : probe.reports()) {
            discrepancies.explain(account(probe.task()), reference, OutcomeProbeJob.KIND, how);
        }
    }

    private void takeNo(
            Probe probe, ProbeParameter parameter, OrderQuery.Reply reply, boolean isJudged, List<TaskId> settled) {
        TaskRow task = probe.task();
        boolean isByPayment = parameter == ProbeParameter.PAYMENT;
        OptionalLong netMinor = isByPayment ? store.paymentNetMinor(task) : probe.netMinor();
        if (isRefunded(task, netMinor)) {
            endAsRefunded(probe, settled);
            return;
        }
        if (isJudged && probe.isDelivered() && probe.reports().isEmpty()) {
            long minor = netMinor.orElse(task.amountMinor().orElse(0));
            String reference = OrderProbeStore.reference(parameter, task).orElseThrow();
            Sentence sentence = Sentence.of(
                    isByPayment ? "probe.payment-not-found" : "probe.not-paid",
                    parameter.valueIn(task).orElseThrow(),
                    new Money(minor, task.currency()).text(),
                    probe.response().isEmpty() ? "–" : probe.response(),
                    reply.detail());
            var finding = DiscrepancyFinding.of(OutcomeProbeJob.KIND, account(task), reference, "probe", sentence)
                    .about(task.id().value(), task.bizId())
                    .withOurs(OptionalLong.of(minor), task.currency());
            if (discrepancies.open(finding) instanceof DiscrepancyStore.Opened.Settled) {
                settled.add(task.id());
                return;
            }
        }
        store.recordNo(task.id(), probe.response(), OutcomeProbeJob.retryDelay(probe.noes()));
    }

    private static String account(TaskRow task) {
        return EffectKeys.account(task.source());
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
        if (last == null || !last.query().equals(id)) {
            alerts.recount(route);
        }
        alerts.update(route, query, standing);
        var review = new Review(id, now, standing.hasSaidYes(), store.askAboutReported(route));
        reviews.put(route, review);
        return review;
    }
}
