package tallygate.gateway.task.routing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tallygate.callback.Cause;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;

/**
 * Decides which tasks an endpoint's events become. Webhooks and recovered events follow the same rules.
 *
 * @param main the route that gets a task for every event, selected or not, and that reconciliation looks at
 * @param additional routes that get a task for the events they select
 * @param statesEnvironment whether the endpoint's {@code environment} is set and so decides about test events
 * @param formerAccounts earlier names of the account, whose events count as its own
 * @param opened the account's opening, if the configuration states it
 * @param ordersKeepUrl an order may keep the notify URL that it was created with, so that a switch takes effect slowly
 * @param isSandbox only {@code environment: test} can tell that the endpoint's events are tests; see {@link Sandboxes}
 * @param feedsSagas whether sagas get the endpoint's payments
 */
public record EventRouting(
        Subscription main,
        List<Subscription> additional,
        boolean statesEnvironment,
        List<String> formerAccounts,
        Optional<Instant> opened,
        boolean ordersKeepUrl,
        boolean isSandbox,
        boolean feedsSagas) {
    /** Event and order ids of the test webhooks that the console sends start with this. */
    public static final String TRIAL_PREFIX = "tallygate-test-";

    /** How one route wants its events. */
    public record Subscription(String route, EventSelector events, boolean everyEvent, boolean originalFormat) {}

    /**
     * One task to store.
     *
     * @param source the scope in which the event id is unique
     * @param hold why the task must wait for an operator; empty if it may run
     */
    public record Routed(
            String source, String route, PaymentEvent event, String effectKey, PaymentInfo payment, Sentence hold) {}

    /**
     * How a group of events arrived.
     *
     * @param flags bits of {@link PaymentFlag} for all of their tasks
     */
    public record Origin(int flags, String batchId) {
        public static final Origin SINGLE = new Origin(0, "");
        public static final Origin RECONSTRUCTED = recovered(true, "");

        public static Origin recovered(boolean isRecovered, String batchId) {
            return new Origin(PaymentFlag.RECONSTRUCTED.when(isRecovered), batchId);
        }

        /** For the events of one request. */
        public static Origin batch(String batchId, boolean sharesRequest, boolean sharesContent) {
            return new Origin(
                    PaymentFlag.SHARED_REQUEST.when(sharesRequest) | PaymentFlag.SHARED_CONTENT.when(sharesContent),
                    batchId);
        }
    }

    public EventRouting {
        additional = List.copyOf(additional);
        formerAccounts = List.copyOf(formerAccounts);
    }

    /** One route that selects every event. */
    public static EventRouting to(String route, boolean everyEvent, boolean originalFormat) {
        return new EventRouting(
                new Subscription(route, EventSelector.ALL, everyEvent, originalFormat),
                List.of(),
                false,
                List.of(),
                Optional.empty(),
                false,
                false,
                false);
    }

    /** Whether the event's ids make it a test. Unlike other tests, it is not held. */
    public static boolean isTrial(PaymentEvent event) {
        return event.eventId().startsWith(TRIAL_PREFIX) || event.bizId().startsWith(TRIAL_PREFIX);
    }

    public boolean forwardsOriginals() {
        return main.originalFormat() || additional.stream().anyMatch(Subscription::originalFormat);
    }

    /** Whether a route with {@code format: original} may have wanted the webhook of such a movement. */
    public boolean mayForward(String kind, String type) {
        return Stream.concat(Stream.of(main), additional.stream())
                .filter(Subscription::originalFormat)
                .map(Subscription::events)
                .anyMatch(events -> events.selectsKind(kind) || events.selectsType(type) || events.hasTypePatterns());
    }

    /** The same routing, but the named routes select nothing. */
    public EventRouting without(Set<String> routes) {
        return selecting(EventSelector.NONE, route -> routes.contains(route.route()));
    }

    /** The same routing, but no route selects anything. */
    public EventRouting withoutRoutes() {
        return selecting(EventSelector.NONE, _ -> true);
    }

    /** The same routing, but routes with {@code format: original} select nothing. */
    public EventRouting withoutOriginals() {
        return selecting(EventSelector.NONE, Subscription::originalFormat);
    }

    /** The same routing, but a route that lists event types selects everything. */
    public EventRouting withAnyType() {
        return selecting(EventSelector.ALL, route -> route.events().hasTypePatterns());
    }

    private EventRouting selecting(EventSelector events, Predicate<Subscription> which) {
        UnaryOperator<Subscription> changed = route -> which.test(route)
                ? new Subscription(route.route(), events, route.everyEvent(), route.originalFormat())
                : route;
        return new EventRouting(
                changed.apply(main),
                additional.stream().map(changed).toList(),
                statesEnvironment,
                formerAccounts,
                opened,
                ordersKeepUrl,
                isSandbox,
                feedsSagas);
    }

    /** Whether a route's type patterns ask for the event. */
    public boolean selectsByName(PaymentEvent event) {
        return Stream.concat(Stream.of(main), additional.stream())
                .anyMatch(route ->
                        route.events().hasTypePatterns() && route.events().selects(event));
    }

    /**
     * The tasks for an event, that of the main route first. If the main route does not select the event, its task is
     * marked as ignored, or held if that cannot be decided. No route selects an <em>opening fact</em>, which is history
     * from before the account's opening.
     */
    public List<Routed> route(String account, PaymentEvent received, Origin origin) {
        PaymentEvent event = received.facts().inheritsOrder() ? received.withIds(received.eventId(), "") : received;
        boolean isNews = !OpeningFacts.isOpeningFact(event.eventId());
        boolean selected = isNews && main.events().selects(event);
        // A reconstructed payment lacks the webhook's event type, so type patterns cannot tell whether the route wants
        // it.
        boolean undecided = isNews
                && !selected
                && origin.equals(Origin.RECONSTRUCTED)
                && event.effect().isPresent()
                && main.events().hasTypePatterns();
        Sentence hold = undecided ? Sentence.of("outcome.lacks-type").causedBy(Cause.COPY_LACKS_TYPE) : Sentence.EMPTY;
        boolean ignored = !selected && !undecided;
        // Whether an event only repeats a movement from before the opening is decided here if the configuration states
        // the opening. Otherwise the event keeps the movement's time, and the insert uses the stored opening.
        PaymentEvent decided =
                opened.isPresent() ? event.withFacts(event.facts().withoutRestatement()) : event;
        List<Routed> tasks = new ArrayList<>(1 + additional.size());
        String key = effectKey(ignored ? EffectKeys.ignoredScope(account) : account, event);
        tasks.add(new Routed(
                account,
                main.route(),
                decided,
                key,
                info(main, event, key, origin, PaymentFlag.IGNORED.when(ignored)),
                hold));
        for (Subscription route : additional) {
            if (isNews && route.events().selects(event)) {
                String scope = EffectKeys.routeScope(account, route.route());
                String routeKey = effectKey(scope, event);
                tasks.add(new Routed(
                        scope,
                        route.route(),
                        decided,
                        routeKey,
                        info(route, event, routeKey, origin, PaymentFlag.ADDITIONAL_ROUTE.when(true)),
                        Sentence.EMPTY));
            }
        }
        return tasks;
    }

    private static String effectKey(String scope, PaymentEvent event) {
        return event.effect().isEmpty()
                ? ""
                : scope + ":" + event.effect().get().key();
    }

    /** A dispute can be decided again, so each dated event of one says where its money is at that time. */
    private static PaymentFacts.Basis basis(PaymentEvent event, String effectKey) {
        PaymentFacts.Basis own = event.facts().basis();
        boolean isDispute = EffectKeys.kind(effectKey)
                .filter(kind -> kind == EffectKind.CHARGED_BACK || kind == EffectKind.CHARGEBACK_REVERSED)
                .isPresent();
        return isDispute
                        && event.occurredAt().isPresent()
                        && (own == PaymentFacts.Basis.INCREMENT || own == PaymentFacts.Basis.AFTER_TARGET)
                ? PaymentFacts.Basis.LATEST_STATE
                : own;
    }

    private PaymentInfo info(Subscription route, PaymentEvent event, String effectKey, Origin origin, int role) {
        PaymentFacts facts = event.facts();
        boolean collects = EffectKeys.collects(effectKey);
        boolean movesMoney =
                EffectKeys.kind(effectKey).filter(kind -> kind.sign() != 0).isPresent();
        // A plain payment with its own amount needs no other event, so its amount is final before booking.
        boolean selfContained = collects
                && event.amountMinor().isPresent()
                && facts.basis() == PaymentFacts.Basis.INCREMENT
                && facts.reverses().isEmpty()
                && facts.uncapturedMinor() == 0;
        boolean trial = isTrial(event);
        boolean test = facts.mode() == PaymentFacts.Mode.TEST;
        int flags = role
                | origin.flags()
                | PaymentFlag.TRACKED.when(true)
                | PaymentFlag.BOOKED.when(selfContained || !movesMoney)
                | PaymentFlag.EVERY_EVENT.when(route.everyEvent())
                | PaymentFlag.ORIGINAL_FORMAT.when(route.originalFormat())
                | PaymentFlag.bitOf(basis(event, effectKey))
                | PaymentFlag.DISPUTE.when(
                        event.bizType().equals("dispute") && route.events().selectsType(event))
                | PaymentFlag.ANNOUNCES.when(facts.announcement().isOfMoney())
                | PaymentFlag.TEST.when(test || trial)
                | PaymentFlag.HOLD_IF_LIVE.when(!trial
                        && (test
                                ? !statesEnvironment
                                : isSandbox && !event.eventId().startsWith(DedupKey.ADJUSTMENT_PREFIX)))
                | PaymentFlag.LIVE.when(facts.mode() == PaymentFacts.Mode.LIVE && !trial);
        String paymentId =
                facts.paymentId().isEmpty() && collects ? EffectKeys.reference(effectKey) : facts.paymentId();
        return new PaymentInfo(
                flags,
                ids(paymentId, facts.references()),
                facts.reverses(),
                facts.uncapturedMinor(),
                origin.batchId(),
                formerAccounts,
                PaymentInfo.Ledger.of("", facts.orderRank(), facts.announcement())
                        .asOpeningFact(
                                opened.filter(facts::restatesMovementBefore).isPresent()));
    }

    private static List<String> ids(String paymentId, List<String> references) {
        if (references.isEmpty()) {
            return paymentId.isEmpty() ? List.of() : List.of(paymentId);
        }
        return Stream.concat(Stream.of(paymentId), references.stream())
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }
}
