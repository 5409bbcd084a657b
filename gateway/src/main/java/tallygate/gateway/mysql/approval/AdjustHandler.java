package tallygate.gateway.mysql.approval;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.mysql.approval.ActionHandler.Change;
import tallygate.gateway.mysql.approval.ActionHandler.Proposal;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.ingest.LedgerTaskInserts;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.payment.MySqlLedgerStore;
import tallygate.gateway.mysql.task.AdminSql;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.operations.OperatorAction.Adjust;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** Enters a movement by hand. It becomes an event of the gateway's own, which is booked and routed like any other. */
final class AdjustHandler extends ActionHandler<Adjust> {
    private static final String NAME = "ledger-adjust";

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
        List<NewTask> routed = tasks.of(action);
        Optional<String> obstacle = obstacle(session, action, routed);
        if (obstacle.isPresent()) {
            throw new StoreException(StoreException.Kind.REFUSED, obstacle.get() + "; nothing was done");
        }
        List<String> routes = routed.stream()
                .filter(task -> !task.payment().isIgnored() && !isLeftToOperator(action, task))
                .map(NewTask::route)
                .toList();
        var amount = new Money(action.kind().sign() * action.amountMinor(), action.currency());
        LocalizedText summary = LocalizedText.of(
                        "effect.adjust",
                        amount.text(),
                        action.kind().code(),
                        action.order(),
                        action.time().toString())
                .append(
                        routes.isEmpty()
                                ? LocalizedText.of("effect.adjust-undelivered")
                                : LocalizedText.of("effect.adjust-delivered", String.join(", ", routes)));
        return new Proposal(new Approval.Action(NAME, "endpoint", action.endpoint()), encode(action), summary);
    }

    private static Optional<String> obstacle(JdbcSession session, Adjust action, List<NewTask> routed)
            throws SQLException {
        if (routed.isEmpty()) {
            return Optional.of("there is no endpoint " + action.endpoint());
        }
        NewTask task = routed.getFirst();
        EffectKey effect = EffectKey.parse(EffectKeys.effect(task.effectKey()));
        List<String> keys = List.of(effect.lookupKey(), action.paymentId());
        List<Payment> payments = new ArrayList<>();
        for (String account : Stream.concat(Stream.of(task.source()), task.payment().formerAccounts().stream())
                .toList()) {
            payments.addAll(MySqlLedgerStore.payments(session, account, keys).values());
        }
        for (Payment payment : payments) {
            if (payment.facts().stream().anyMatch(fact -> fact.reports(effect) && fact.isVoided())) {
                return Optional.of(effect + " is voided; undo that instead");
            }
            if (payment.entries().stream().anyMatch(entry -> entry.effect().equals(effect))) {
                return Optional.of("the ledger already has " + effect);
            }
            for (Entry entry : EntryRules.standing(payment.entries()).values()) {
                if (!entry.order().isEmpty() && !entry.order().equals(action.order())) {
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
        List<NewTask> routed = tasks.of(action);
        if (obstacle(session, action, routed).isPresent()) {
            return Optional.empty();
        }
        LedgerTaskInserts.insertEvents(session, routed, lanes, cipher);
        for (NewTask task : routed) {
            if (isLeftToOperator(action, task)) {
                resolve(session, task.id(), approved);
            }
        }
        return Optional.of(
                new Change("", "entered with task " + routed.getFirst().id()));
    }

    private static void resolve(JdbcSession session, TaskId task, Approved approved) throws SQLException {
        int resolved = TaskStatus.COMPENSATED.code();
        if (session.update(AdminSql.CHANGE, resolved, resolved, task, TaskStatus.PENDING.code()) != 1) {
            throw new IllegalStateException("task " + task + " changed inside its transaction");
        }
        var entry = new AuditSql.Entry(
                "task-cancel",
                "task",
                task.toString(),
                "status=" + TaskStatus.PENDING,
                "status=" + TaskStatus.COMPENSATED,
                "booked by hand: " + approved.reason());
        AuditSql.write(session, approved.by(), entry);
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
