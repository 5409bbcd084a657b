package tallygate.gateway.approval;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.Times;
import tallygate.gateway.approval.ActionHandler.Change;
import tallygate.gateway.approval.ActionHandler.Proposal;
import tallygate.gateway.approval.AdjustmentContext.Plan;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.Adjust;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.store.Corrections;
import tallygate.gateway.payment.store.HandBookings;
import tallygate.gateway.payment.store.LedgerTaskInserts;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.store.LaneIds;

/**
 * Carries out an adjustment: a movement of money that an operator enters by hand. It becomes an event of the gateway's
 * own, which is booked and routed like any other.
 *
 * <p>{@link AdjustmentContext} plans it once for the request, to show the approver what will happen, and again at the
 * approval. If the payments concerned have changed in between, the request is outdated and nothing is entered.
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
        Plan plan = context(session, action)
                .orElseThrow(() -> refused("there is no endpoint " + action.endpoint()))
                .plan();
        if (plan.obstacle().isPresent()) {
            throw refused(plan.obstacle().get());
        }
        Sentence summary = Sentence.of(
                        "effect.adjust",
                        signedAmount(action).text(),
                        Sentence.of("ledger-kind." + action.kind().code()),
                        action.order(),
                        Times.text(action.time(), Times.DASHED_SECONDS, ZoneOffset.UTC) + " UTC")
                .append(delivery(plan));
        if (plan.restoresVoided()) {
            summary = summary.append(
                    Sentence.of("effect.adjust-restores", plan.booking().effect()));
        }
        // A question or a restored void means that the ledger has this refund already.
        if (action.kind() == EffectKind.REFUNDED && !plan.asksQuestion() && !plan.restoresVoided()) {
            summary = summary.append(OrderTotals.warningIfTooLarge(session, action));
        }
        if (plan.isLiveOnTestEndpoint()) {
            summary = summary.append(Sentence.of("effect.adjust-live"));
        }
        return new Proposal(new Approval.Action(NAME, "endpoint", action.endpoint()), encode(action), summary);
    }

    /** Says which routes get the movement, or for which question it waits. */
    private static Sentence delivery(Plan plan) {
        if (plan.asksQuestion()) {
            HandQuestion.Side similar = plan.actions().questions().getFirst().movement();
            String amount = similar.amount().map(money -> money.text() + " ").orElse("");
            return Sentence.of(
                    "effect.adjust-waits", amount + "(" + similar.effect().reference() + ")");
        }
        List<String> routes = plan.tasks().stream()
                .filter(task -> AdjustmentPlanner.isDelivered(plan.booking(), PaymentTask.of(task)))
                .map(NewTask::route)
                .toList();
        return routes.isEmpty()
                ? Sentence.of("effect.adjust-undelivered")
                : Sentence.of("effect.adjust-delivered", String.join(", ", routes));
    }

    private static Money signedAmount(Adjust action) {
        return new Money(action.kind().sign() * action.amountMinor(), action.currency());
    }

    /** Empty if the endpoint does not exist. */
    private Optional<AdjustmentContext> context(JdbcSession session, Adjust action) throws SQLException {
        Optional<AdjustmentTasks.Target> endpoint = tasks.endpoints().apply(action.endpoint());
        return endpoint.isEmpty()
                ? Optional.empty()
                : Optional.of(new AdjustmentContext(session, action, tasks, endpoint.get()));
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
        for (Payment payment : context(session, action)
                .map(AdjustmentContext::paymentsConcerned)
                .orElse(Set.of())) {
            states.add(Corrections.fingerprint(session, payment));
        }
        OrderTotals.notEntered(session, action.order()).forEach(other -> states.add("adjustment " + other.task()));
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
        Money amount = signedAmount(action);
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
        Plan plan = context(session, action)
                .map(AdjustmentContext::plan)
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
