package tallygate.gateway.reconcile.recovery;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.forwarding.RelatedEvent;
import tallygate.gateway.forwarding.RelatedTask;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Stores an event that the provider's event list has and no webhook brought, and decides which routes get it. The
 * ledger books the event either way.
 *
 * <p>No route gets a state that a later event has replaced: after a refund, a late "payment succeeded" would make a
 * plugin show the order as paid again. A plugin also gets only an event that it is subscribed to, and that can be given
 * the form and signature of its webhook. If the shop may need a subscribed event that is withheld, the discrepancy
 * {@code webhook-missing} is opened.
 */
final class ListedEventRecovery {
    private static final Logger log = LoggerFactory.getLogger(ListedEventRecovery.class);

    private final GapStore store;
    private final Recovery recovery;
    private final DiscrepancyStore discrepancies;

    ListedEventRecovery(GapStore store, Recovery recovery, DiscrepancyStore discrepancies) {
        this.store = store;
        this.recovery = recovery;
        this.discrepancies = discrepancies;
    }

    /** @return whether the event is new and counts as a lost webhook */
    boolean recover(String source, Account.Target target, GapCheck.Missing missing) {
        PaymentEvent event = missing.event();
        RelatedEvent copy = RelatedEvent.copyOf(event);
        Set<String> withheld = new HashSet<>();
        Optional<String> cause = Optional.empty();
        for (EventRouting.Routed task : target.routing().route(source, event, EventRouting.Origin.SINGLE)) {
            boolean isOriginal = task.payment().route().forwardsOriginal();
            // A receiver of envelopes adds up entries, in any order.
            if (task.payment().route().isIgnored()
                    || (!isOriginal && event.effect().isPresent())) {
                continue;
            }
            List<RelatedEvent> later = store.related(task).stream()
                    .filter(other -> !(isOriginal && other.isRefused()))
                    .map(RelatedTask::event)
                    .filter(other -> other.replaces(copy))
                    .toList();
            boolean lacksForm = isOriginal && !(missing.isSubscribed() && missing.canBeForwarded());
            if (lacksForm || !later.isEmpty()) {
                withheld.add(task.route());
            }
            // Only a state that is certainly outdated, and tells of no money, can be left out without a word.
            if (later.isEmpty() && lacksForm) {
                cause = Optional.of("webhook.not-forwardable");
            } else if (!later.isEmpty()
                    && (later.stream().allMatch(other -> other.mayPrecede(copy))
                            || (isOriginal && isNeededDespite(later, copy)))) {
                cause = Optional.of("webhook.replaced");
            }
        }
        // Reported first, because a stored event is not recovered again.
        cause.filter(_ -> missing.isSubscribed())
                .ifPresent(key -> report(
                        source,
                        event,
                        Sentence.of(
                                key,
                                event.eventId(),
                                event.eventType(),
                                event.bizId().isEmpty() ? event.providerTxnId() : event.bizId())));
        if (!(recovery.recoverListed(source, target, missing, withheld) instanceof Recovery.Result.Fresh(var task))
                || OpeningFacts.isOpeningFact(event.eventId())) {
            return false;
        }
        if (missing.isSubscribed()) {
            log.warn(
                    "task={} account={} eventId={} type={} withheldFrom={} no webhook arrived; recovered from the"
                            + " provider's event list",
                    task,
                    source,
                    event.eventId(),
                    event.eventType(),
                    withheld);
        }
        return missing.isSubscribed()
                || (event.effect().isPresent() && !target.routing().forwardsOriginals());
    }

    /**
     * Whether withholding the listed event, {@code copy}, from a plugin must be reported although later events have
     * replaced it. A plugin needs each event of money, and may have ignored the later states of an object that it never
     * saw created.
     */
    private static boolean isNeededDespite(List<RelatedEvent> later, RelatedEvent copy) {
        return copy.isOfMoney() || (copy.isCreation() && later.stream().noneMatch(RelatedEvent::isOfMoney));
    }

    private void report(String source, PaymentEvent event, Sentence why) {
        discrepancies.open(DiscrepancyFinding.of(
                        DiscrepancyKind.WEBHOOK_MISSING.code(), source, event.eventId(), "event list", why)
                .aboutOrder(event.bizId())
                .withTheirs(event.amountMinor(), event.currency()));
    }

    /** Resolves the reports of events whose webhook has come since. */
    void resolveArrived(String source, Account.Target target) {
        List<String> scopes = Stream.concat(
                        Stream.of(source),
                        target.routing().additional().stream()
                                .map(route -> EffectKeys.routeScope(source, route.route())))
                .toList();
        DiscrepancyQuery open = DiscrepancyQuery.unsettled(1000);
        discrepancies.stream(new DiscrepancyQuery(
                        open.statuses(),
                        Optional.of(source),
                        Optional.of(DiscrepancyKind.WEBHOOK_MISSING.code()),
                        open.before(),
                        open.limit()))
                .map(row -> row.finding().reference())
                .filter(event -> scopes.stream().anyMatch(scope -> store.hasWebhook(scope, event)))
                .forEach(event -> discrepancies.explain(
                        source, event, DiscrepancyKind.WEBHOOK_MISSING.code(), Sentence.of("outcome.note.arrived")));
    }
}
