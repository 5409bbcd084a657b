package tallygate.gateway.approval;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.Times;
import tallygate.gateway.approval.ActionHandler.Change;
import tallygate.gateway.approval.ActionHandler.Proposal;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.Adjust;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.hand.HandActions;
import tallygate.gateway.payment.store.Corrections;
import tallygate.gateway.payment.store.HandBookings;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.payment.store.LedgerTaskInserts;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.store.LaneIds;

/**
 * Carries out an adjustment: a movement of money that an operator enters by hand. It becomes an event of the gateway's
 * own, which is booked and routed like any other.
 *
 * <p>The same plan is made for the request and again at its approval. It has one of three results. The movement is new;
 * or it <em>restores</em> a voided movement of the same kind and amount, which the operator says the shop has; or the
 * ledger may have the money already, so its tasks are held and a discrepancy asks (a <em>question</em>).
 */
final class AdjustHandler extends ActionHandler<Adjust> {
    private static final String NAME = "ledger-adjust";

    private static final String ENTERED_SINCE = """
        SELECT e.effect_key, e.delta_minor, e.currency, e.order_id
          FROM approval a STRAIGHT_JOIN ledger_entry e FORCE INDEX (k_order) ON e.order_id = ? AND e.entered_at >= a.requested_at
         WHERE a.id = ? AND SIGN(e.delta_minor) = ?
        """;

    private static final String PAID_ELSEWHERE =
            "SELECT effect_key FROM ledger_entry FORCE INDEX (k_order) WHERE order_id = ? AND account <> ? AND"
                    + " delta_minor > 0";

    /** The order's balance in each currency. "Held" does not mean a held task. */
    private static final String HELD_BY_ORDER = """
        SELECT currency, SUM(delta_minor) AS net, MAX(delta_minor) AS largest
          FROM ledger_entry FORCE INDEX (k_order) WHERE order_id = ? GROUP BY currency
        """;

    /**
     * The order's adjustments that have no ledger entry yet. Booking enters one a moment after its approval, or once
     * its question is answered. {@code task_id <> 0} leaves out acceptances, which have no task.
     */
    private static final String NOT_ENTERED = """
        SELECT h.task_id, h.kind, h.amount_minor, h.currency FROM hand_booking h FORCE INDEX (k_order)
         WHERE h.order_id = ? AND h.task_id <> 0 AND h.state = 'OPEN'
           AND NOT EXISTS (SELECT 1 FROM ledger_entry e FORCE INDEX (k_order)
                            WHERE e.order_id = h.order_id AND e.effect_key = CONCAT(h.account, ':', h.kind, ':', h.reference))
        """;

    private record NotEntered(long task, String kind, Money amount) {}

    /**
     * @param actions what to write beside the tasks, including any question
     * @param obstacle why the adjustment is refused
     * @param payments the payments whose change outdates the request: those that the adjustment names, and those of its
     *     order unless it names its payment
     */
    private record Plan(
            List<NewTask> tasks,
            HandBooking booking,
            HandActions actions,
            Optional<String> obstacle,
            boolean isLiveOnTestEndpoint,
            Set<Payment> payments) {}

    private final AdjustmentTasks tasks;
    private final LaneIds lanes;
    private final PayloadCipher cipher;

    AdjustHandler(AdjustmentTasks tasks, LaneIds lanes, PayloadCipher cipher) {
        super(Adjust.class, List.of(NAME), Permission.OPERATE, Permission.RECONCILE);
        this.tasks = tasks;
        this.lanes = lanes;
        this.cipher = cipher;
    }

    /** Words what the approver sees: the entry, where it is delivered, and a warning if a refund exceeds its order. */
    @Override
    public Proposal propose(JdbcSession session, Adjust action) throws SQLException {
        Plan plan = plan(session, action).orElseThrow(() -> refused("there is no endpoint " + action.endpoint()));
        if (plan.obstacle().isPresent()) {
            throw refused(plan.obstacle().get());
        }
        List<String> routes = plan.tasks().stream()
                .filter(task -> AdjustmentPlanner.isDelivered(plan.booking(), PaymentTask.of(task)))
                .map(NewTask::route)
                .toList();
        var amount = new Money(action.kind().sign() * action.amountMinor(), action.currency());
        Sentence delivery = plan.actions().questions().stream()
                .map(question -> Sentence.of(
                        "effect.adjust-waits",
                        question.movement()
                                        .amount()
                                        .map(money -> money.text() + " ")
                                        .orElse("") + "("
                                + question.movement().effect().reference() + ")"))
                .findFirst()
                .orElse(
                        routes.isEmpty()
                                ? Sentence.of("effect.adjust-undelivered")
                                : Sentence.of("effect.adjust-delivered", String.join(", ", routes)));
        Sentence summary = Sentence.of(
                        "effect.adjust",
                        amount.text(),
                        Sentence.of("ledger-kind." + action.kind().code()),
                        action.order(),
                        Times.text(action.time(), Times.DASHED_SECONDS, ZoneOffset.UTC) + " UTC")
                .append(delivery);
        if (plan.tasks().getFirst().payment().booking().isRestored()) {
            summary = summary.append(
                    Sentence.of("effect.adjust-restores", plan.booking().effect()));
        }
        // A question or a restored void means that the ledger has this refund already.
        if (action.kind() == EffectKind.REFUNDED
                && plan.actions().questions().isEmpty()
                && !plan.tasks().getFirst().payment().booking().isRestored()) {
            summary = summary.append(excessWarning(session, action));
        }
        if (plan.isLiveOnTestEndpoint()) {
            summary = summary.append(Sentence.of("effect.adjust-live"));
        }
        return new Proposal(new Approval.Action(NAME, "endpoint", action.endpoint()), encode(action), summary);
    }

    /** Empty if the order holds enough in the refund's currency, or if it has never received money. */
    private static Sentence excessWarning(JdbcSession session, Adjust refund) throws SQLException {
        record Held(Money net, boolean hasReceived) {}
        List<Held> held = session.prepare(HELD_BY_ORDER, IdColumns.column(refund.order()))
                .list(row ->
                        new Held(new Money(row.getLong("net"), row.getString("currency")), row.getLong("largest") > 0));
        List<Money> left = Stream.concat(
                        held.stream().map(Held::net),
                        notEntered(session, refund).stream()
                                .filter(other ->
                                        other.kind().equals(refund.kind().code()))
                                .map(other ->
                                        other.amount().withMinor(-other.amount().minor())))
                .toList();
        long available = left.stream()
                .filter(money -> money.currency().equals(refund.currency()))
                .mapToLong(Money::minor)
                .sum();
        return held.stream().anyMatch(Held::hasReceived) && available < refund.amountMinor()
                ? Sentence.of(Adjust.EXCEEDS_PAYMENT, Money.sums(left))
                : Sentence.EMPTY;
    }

    /**
     * Plans the adjustment against what the ledger has, and supplies the references that the ledger knows and the
     * operator has left out. It plans a new movement first, and restores a matching voided one instead only if the new
     * one raises no question. Empty if the endpoint does not exist.
     */
    private Optional<Plan> plan(JdbcSession session, Adjust typed) throws SQLException {
        AdjustmentTasks.Target endpoint =
                tasks.endpoints().apply(typed.endpoint()).orElse(null);
        if (endpoint == null) {
            return Optional.empty();
        }
        List<String> accounts = Stream.concat(
                        Stream.of(endpoint.account()), endpoint.routing().formerAccounts().stream())
                .toList();
        var table = new HandBookings(session);
        // False means that the tasks restore no voided movement. They serve only to describe the booking as typed.
        HandBooking asTyped = booking(typed, tasks.of(typed, endpoint, false).getFirst());
        // The named payments are those that the typed reference or payment id leads to.
        Set<Payment> named = new LinkedHashSet<>();
        for (String account : accounts) {
            LedgerStore.payments(session, account, List.of(asTyped.effect().lookupKey(), typed.paymentId()))
                    .forEach((id, payment) -> named.add(payment.periodOf(id)));
        }
        // The neighbours are the order's payments, and recent ones that have this amount and no order.
        List<Payment> neighbours = table.neighbours(asTyped, accounts);
        var planner = new AdjustmentPlanner(named, neighbours);
        // A change to a payment in seen outdates the request; see Plan.payments.
        Set<Payment> seen = new LinkedHashSet<>(named);
        neighbours.stream()
                .filter(other -> typed.paymentId().isEmpty()
                        && other.entries().stream()
                                .anyMatch(entry -> entry.order().equals(typed.order())))
                .forEach(seen::add);
        // beside() finds the stored hand bookings with the same reference or order.
        Set<HandBooking> earlier = table.beside(asTyped);
        String payment = asTyped.effect().collects() || !typed.paymentId().isEmpty()
                ? typed.paymentId()
                : planner.solePayment(typed.order(), endpoint.isTest());
        // An order with only test payments may also have a live one whose webhook is lost. Rather than guess that the
        // money is live, the plan refuses it until the operator names the test or live payment.
        Optional<String> liveMoneyOnTestOrder =
                typed.paymentId().isEmpty() && planner.isTestOrder(typed.order()) && !planner.isTestPayment(payment)
                        ? Optional.of(
                                "order " + typed.order() + " has only test payments, and this would be live money;"
                                        + " name the test or live payment with --payment (paymentId)")
                        : Optional.empty();
        // Plans a new movement, or the restoring of the voided one that has the given key.
        Function<Optional<EffectKey>, Plan> planFor = restored -> {
            var completed = new Adjust(
                    typed.endpoint(),
                    typed.order(),
                    restored.flatMap(EffectKey::kind).orElse(typed.kind()),
                    typed.amountMinor(),
                    typed.currency(),
                    typed.time(),
                    payment,
                    restored.map(EffectKey::reference).orElse(typed.reference()),
                    typed.isInShop());
            List<NewTask> routed = tasks.of(completed, endpoint, restored.isPresent());
            HandBooking booking = booking(completed, routed.getFirst());
            List<PaymentTask> unbooked = routed.stream()
                    .map(task -> PaymentTask.of(task.awaitingBooking()))
                    .toList();
            return new Plan(
                    routed,
                    booking,
                    planner.adjust(booking, unbooked, earlier),
                    planner.obstacle(booking, restored.isPresent(), earlier).or(() -> liveMoneyOnTestOrder),
                    endpoint.isTest() && !planner.isTestPayment(payment),
                    seen);
        };
        Plan asNew = planFor.apply(Optional.empty());
        Optional<EffectKey> restored = planner.restored(asTyped);
        return Optional.of(
                restored.isPresent() && asNew.actions().questions().isEmpty() ? planFor.apply(restored) : asNew);
    }

    private static List<NotEntered> notEntered(JdbcSession session, Adjust action) throws SQLException {
        return session.prepare(NOT_ENTERED, IdColumns.column(action.order()))
                .list(row -> new NotEntered(
                        row.getLong("task_id"),
                        row.getString("kind"),
                        new Money(row.getLong("amount_minor"), row.getString("currency"))));
    }

    private static HandBooking booking(Adjust action, NewTask main) {
        return new HandBooking(
                main.source(),
                EffectKey.parse(EffectKeys.effect(main.effectKey())),
                main.id().value(),
                action.order(),
                new Money(action.amountMinor(), action.currency()),
                action.time(),
                action.isInShop(),
                HandBooking.State.OPEN,
                TaskIds.instantOf(main.id()));
    }

    /** The booked state of the payments concerned. If it differs at approval, the request is outdated. */
    @Override
    String fingerprint(JdbcSession session, Approval.Action target, String detail) throws SQLException {
        Adjust action = decode(target, detail);
        Set<String> states = new TreeSet<>();
        Optional<AdjustmentTasks.Target> endpoint = tasks.endpoints().apply(action.endpoint());
        if (action.kind().sign() > 0 && endpoint.isPresent()) {
            // Money that another account books on the order outdates the request. The requester may have expected the
            // missing webhook from this provider, although the customer paid through another one.
            states.addAll(session.prepare(
                            PAID_ELSEWHERE,
                            IdColumns.column(action.order()),
                            IdColumns.column(endpoint.get().account()))
                    .list(row -> row.text("effect_key")));
        }
        for (Payment payment : plan(session, action).map(Plan::payments).orElse(Set.of())) {
            states.add(Corrections.fingerprint(session, payment));
        }
        notEntered(session, action).forEach(other -> states.add("adjustment " + other.task()));
        states.remove(Corrections.NOTHING_BOOKED);
        return String.join("\n", states);
    }

    /**
     * Runs when the request is declined, is outdated or has expired. Opens a discrepancy if the requester said that the
     * shop has the money. The shop then has it by hand and the ledger does not know, so whatever the provider has
     * reported meanwhile, or reports later, is delivered on top.
     */
    @Override
    void notExecuted(JdbcSession session, Approved request) throws SQLException {
        Adjust action = decode(request.target(), request.detail());
        Optional<AdjustmentTasks.Target> endpoint = tasks.endpoints().apply(action.endpoint());
        if (!action.isInShop() || endpoint.isEmpty()) {
            return;
        }
        List<Sentence> since = session.prepare(
                        ENTERED_SINCE,
                        IdColumns.column(action.order()),
                        request.id(),
                        action.kind().sign())
                .list(row -> Sentence.of(
                        "ledger.entry",
                        new Money(row.getLong("delta_minor"), row.getString("currency")).text(),
                        row.text("order_id"),
                        row.text("effect_key")));
        var amount = new Money(action.kind().sign() * action.amountMinor(), action.currency());
        Sentence text = since.isEmpty()
                ? Sentence.of("by-hand.request-outdated", Long.toString(request.id()), amount.text(), action.order())
                : Sentence.of(
                        "by-hand.request-overtaken",
                        Long.toString(request.id()),
                        amount.text(),
                        action.order(),
                        Sentence.clauses(since.stream().limit(3).toList()));
        MySqlDiscrepancyStore.open(
                session,
                DiscrepancyFinding.of(
                                DiscrepancyKind.BOOKED_BY_HAND.code(),
                                endpoint.get().account(),
                                "approval:" + request.id(),
                                "approval",
                                text)
                        .aboutOrder(action.order())
                        .withOurs(OptionalLong.of(action.amountMinor()), action.currency()));
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        Adjust action = decode(approved.target(), approved.detail());
        Plan plan = plan(session, action)
                .filter(found -> found.obstacle().isEmpty())
                .orElse(null);
        if (plan == null) {
            return Optional.empty();
        }
        LedgerTaskInserts.insertEvents(session, plan.tasks(), lanes, cipher);
        new HandBookings(session)
                .write(
                        plan.actions(),
                        MySqlDiscrepancyStore.WRITER,
                        approved.by(),
                        Sentence.verbatim(approved.reason()));
        return Optional.of(new Change("", "entered with task " + plan.booking().task()));
    }

    private static String encode(Adjust action) {
        return PlainJson.MAPPER
                .createObjectNode()
                .put("order", action.order())
                .put("kind", action.kind().code())
                .put("amountMinor", action.amountMinor())
                .put("currency", action.currency())
                .put("time", action.time().toString())
                .put("paymentId", action.paymentId())
                .put("reference", action.reference())
                .put("inShop", action.isInShop())
                .toString();
    }

    private static Adjust decode(Approval.Action target, String detail) {
        try {
            JsonNode json = PlainJson.MAPPER.readTree(detail);
            return new Adjust(
                    target.objectId(),
                    json.path("order").asText(),
                    EffectKind.of(json.path("kind").asText()).orElseThrow(),
                    json.path("amountMinor").asLong(),
                    json.path("currency").asText(),
                    Instant.parse(json.path("time").asText()),
                    json.path("paymentId").asText(),
                    json.path("reference").asText(),
                    json.path("inShop").asBoolean());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an approval of an adjustment is damaged", e);
        }
    }
}
