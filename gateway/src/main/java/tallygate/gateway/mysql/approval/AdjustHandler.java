package tallygate.gateway.mysql.approval;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.mysql.approval.ActionHandler.Change;
import tallygate.gateway.mysql.approval.ActionHandler.Proposal;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.ingest.LedgerTaskInserts;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.payment.HandBookings;
import tallygate.gateway.mysql.payment.LedgerHistory;
import tallygate.gateway.mysql.payment.MySqlLedgerStore;
import tallygate.gateway.mysql.payment.WaitingTasks;
import tallygate.gateway.mysql.reconcile.MySqlDiscrepancyStore;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.Adjust;
import tallygate.gateway.payment.LedgerFindings;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.StoredEntry;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskIds;

/** Enters a movement by hand. It becomes an event of the gateway's own, which is booked and routed like any other. */
final class AdjustHandler extends ActionHandler<Adjust> {
    private static final String NAME = "ledger-adjust";

    /**
     * @param twin a standing entry that may be the same movement
     * @param obstacle why the adjustment is refused
     */
    private record Plan(
            List<NewTask> tasks, HandBooking booking, Optional<StoredEntry> twin, Optional<String> obstacle) {}

    private final AdjustmentTasks tasks;
    private final LaneIds lanes;
    private final PayloadCipher cipher;

    AdjustHandler(AdjustmentTasks tasks, LaneIds lanes, PayloadCipher cipher) {
        super(Adjust.class, List.of(NAME), Permission.OPERATE, Permission.RECONCILE);
        this.tasks = tasks;
        this.lanes = lanes;
        this.cipher = cipher;
    }

    @Override
    public Proposal propose(JdbcSession session, Adjust action) throws SQLException {
        Plan plan = plan(session, action).orElseThrow(() -> refused("there is no endpoint " + action.endpoint()));
        if (plan.obstacle().isPresent()) {
            throw refused(plan.obstacle().get());
        }
        List<String> routes = plan.tasks().stream()
                .filter(task -> !task.payment().isIgnored() && !isLeftToOperator(action, task))
                .map(NewTask::route)
                .toList();
        var amount = new Money(action.kind().sign() * action.amountMinor(), action.currency());
        Sentence summary = Sentence.of(
                        "effect.adjust",
                        amount.text(),
                        action.kind().code(),
                        action.order(),
                        action.time().toString())
                .append(
                        routes.isEmpty()
                                ? Sentence.of("effect.adjust-undelivered")
                                : Sentence.of("effect.adjust-delivered", String.join(", ", routes)));
        if (plan.twin().isPresent()) {
            summary = summary.append(
                    Sentence.of("effect.adjust-waits", plan.twin().get().effectKey()));
        } else if (plan.tasks().getFirst().payment().isRestored()) {
            summary = summary.append(
                    Sentence.of("effect.adjust-restores", plan.booking().effect()));
        }
        return new Proposal(new Approval.Action(NAME, "endpoint", action.endpoint()), encode(action), summary);
    }

    /** Supplies the references that the ledger knows and the operator has left out. Empty if the endpoint does not exist. */
    private Optional<Plan> plan(JdbcSession session, Adjust typed) throws SQLException {
        LedgerHistory.requireNoOlderNode(session);
        AdjustmentTasks.Target endpoint =
                tasks.endpoints().apply(typed.endpoint()).orElse(null);
        if (endpoint == null) {
            return Optional.empty();
        }
        var typedEffect = new EffectKey(typed.kind().code(), typed.reference());
        var amount = new Money(typed.amountMinor(), typed.currency());
        Set<Payment> named = payments(session, endpoint, List.of(typedEffect.lookupKey(), typed.paymentId()));
        Set<Payment> near = new LinkedHashSet<>(named);
        near.addAll(payments(
                session,
                endpoint,
                new HandBookings(session)
                        .paymentsNear(typed.order(), typed.time(), typed.kind().sign() * typed.amountMinor())));

        List<StoredEntry> standing = near.stream()
                .flatMap(payment -> EntryRules.standing(payment.entries()).values().stream()
                        .map(entry -> StoredEntry.of(payment, entry)))
                .filter(entry -> !entry.isTest() && entry.amount().minor() != 0)
                .toList();
        Optional<StoredEntry> twin = standing.stream()
                .filter(entry -> entry.effect().isSameKind(typedEffect)
                        && (entry.amount().absolute().equals(amount)
                                || HandBookings.mayInclude(near, entry, amount)
                                || (typedEffect.collects() && entry.paymentId().equals(typed.paymentId()))))
                .findFirst();
        Optional<EffectKey> voided = near.stream()
                .flatMap(payment -> payment.facts().stream()
                        .filter(fact -> typed.isInShop()
                                && twin.isEmpty()
                                && fact.isVoided()
                                && !fact.isAdjustment()
                                && (named.contains(payment) || isOfOrder(payment, typed.order()))))
                .flatMap(fact -> fact.report().stream())
                .filter(report -> report.effect().isSameKind(typedEffect)
                        && report.amount().equals(Optional.of(amount)))
                .map(Report::effect)
                .min(Comparator.comparing(effect -> !effect.equals(typedEffect)));
        List<String> paid = standing.stream()
                .filter(entry -> entry.effect().collects() && entry.order().equals(typed.order()))
                .map(StoredEntry::paymentId)
                .distinct()
                .toList();
        boolean joinsPayment = !typedEffect.collects() && typed.paymentId().isEmpty() && paid.size() == 1;

        EffectKey effect = voided.orElse(typedEffect);
        List<NewTask> routed = tasks.of(
                new Adjust(
                        typed.endpoint(),
                        typed.order(),
                        effect.kind().orElseThrow(),
                        typed.amountMinor(),
                        typed.currency(),
                        typed.time(),
                        joinsPayment ? paid.getFirst() : typed.paymentId(),
                        effect.reference(),
                        typed.isInShop()),
                endpoint,
                voided.isPresent());
        NewTask main = routed.getFirst();
        var booking = new HandBooking(
                endpoint.account(),
                EffectKey.parse(EffectKeys.effect(main.effectKey())),
                main.id().value(),
                typed.order(),
                amount,
                typed.isInShop(),
                HandBooking.State.OPEN,
                TaskIds.instantOf(main.id()));
        return Optional.of(new Plan(routed, booking, twin, obstacle(named, booking, voided.isPresent())));
    }

    private static boolean isOfOrder(Payment payment, String order) {
        return payment.entries().stream().anyMatch(entry -> entry.order().equals(order));
    }

    private static Set<Payment> payments(JdbcSession session, AdjustmentTasks.Target endpoint, List<String> keys)
            throws SQLException {
        Set<Payment> payments = new LinkedHashSet<>();
        for (String account : Stream.concat(Stream.of(endpoint.account()), endpoint.routing().formerAccounts().stream())
                .toList()) {
            payments.addAll(MySqlLedgerStore.payments(session, account, keys).values());
        }
        return payments;
    }

    private static Optional<String> obstacle(Set<Payment> named, HandBooking booking, boolean restores) {
        EffectKey effect = booking.effect();
        for (Payment payment : named) {
            if (!restores && payment.facts().stream().anyMatch(fact -> fact.reports(effect) && fact.isVoided())) {
                return Optional.of(effect
                        + " is voided; undo that instead, or enter its amount as booked if the receivers have it");
            }
            if (!restores
                    && payment.entries().stream()
                            .anyMatch(entry -> entry.effect().equals(effect))) {
                return Optional.of("the ledger already has " + effect);
            }
            for (Entry entry : EntryRules.standing(payment.entries()).values()) {
                if (!entry.order().isEmpty() && !entry.order().equals(booking.order())) {
                    return Optional.of("the payment is booked on order " + entry.order());
                }
            }
        }
        return Optional.empty();
    }

    /** There is no request of the provider that {@code format: original} could forward. */
    private static boolean isLeftToOperator(Adjust action, NewTask task) {
        return !task.payment().isIgnored()
                && (action.isInShop() || task.payment().forwardsOriginal());
    }

    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        Adjust action = decode(approved);
        LedgerHistory.excludeBookings(session);
        Plan plan = plan(session, action)
                .filter(found -> found.obstacle().isEmpty())
                .orElse(null);
        if (plan == null) {
            return Optional.empty();
        }
        LedgerTaskInserts.insertEvents(session, plan.tasks(), lanes, cipher);
        new HandBookings(session).save(plan.booking());
        var holds = new WaitingTasks(session);
        for (NewTask task : plan.tasks()) {
            if (plan.twin().isPresent()) {
                holds.hold(task.id());
            } else if (isLeftToOperator(action, task)) {
                holds.resolve(task.id(), approved.by(), approved.reason());
            }
        }
        if (plan.twin().isPresent()) {
            MySqlDiscrepancyStore.open(
                    session,
                    LedgerFindings.enteredBefore(plan.booking(), plan.twin().get()));
        }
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

    private static Adjust decode(Approved approved) {
        try {
            JsonNode json = PlainJson.MAPPER.readTree(approved.detail());
            return new Adjust(
                    approved.target().objectId(),
                    json.path("order").asText(),
                    EffectKind.of(json.path("kind").asText()).orElseThrow(),
                    json.path("amountMinor").asLong(),
                    json.path("currency").asText(),
                    Instant.parse(json.path("time").asText()),
                    json.path("paymentId").asText(),
                    json.path("reference").asText(),
                    json.path("inShop").asBoolean());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("approval " + approved.id() + " is damaged", e);
        }
    }
}
