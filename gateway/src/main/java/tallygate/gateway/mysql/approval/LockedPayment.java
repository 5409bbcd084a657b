package tallygate.gateway.mysql.approval;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.payment.MySqlLedgerStore;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.TaskId;
import tallygate.signature.Header;

/**
 * The payment of a task, with all its tasks locked. An operator's correction is recorded on a task; the ledger then books
 * that task again and enters what follows from it.
 */
final class LockedPayment {
    private static final String TASK = """
        SELECT payment_flags, payment_facts, source, effect_key IS NOT NULL OR effect_of IS NOT NULL AS has_effect,
               UTC_TIMESTAMP(3) AS now
          FROM async_task WHERE id = ?
        """;
    private static final MultiRowSql LOCK = MultiRowSql.of(
            "SELECT id, payment_flags, payment_facts FROM async_task WHERE id IN ((…)) ORDER BY id FOR UPDATE", "?");
    private static final String APPEND = """
        UPDATE async_task
           SET payment_facts = CONCAT(COALESCE(payment_facts, ''), ?), payment_flags = payment_flags | ?,
               link_due = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ?
        """;

    private final JdbcSession session;
    private final TaskId task;
    private final PaymentInfo info;
    private final Payment payment;
    private final Map<TaskId, PaymentInfo> tasks;
    private final Instant now;

    private LockedPayment(
            JdbcSession session,
            TaskId task,
            PaymentInfo info,
            Payment payment,
            Map<TaskId, PaymentInfo> tasks,
            Instant now) {
        this.session = session;
        this.task = task;
        this.info = info;
        this.payment = payment;
        this.tasks = tasks;
        this.now = now;
    }

    /** Empty if the task does not exist or belongs to no payment. */
    static Optional<LockedPayment> find(JdbcSession session, TaskId task) throws SQLException {
        PaymentInfo unlocked;
        String source;
        Instant now;
        try (Row row = session.prepare(TASK, task).rows()) {
            if (!row.next()) {
                return Optional.empty();
            }
            unlocked = PaymentColumns.read(row);
            if (!unlocked.has(Flag.LEDGER) && !unlocked.needsBooking(row.getBoolean("has_effect"))) {
                return Optional.empty();
            }
            source = row.text("source");
            now = row.instant("now");
        }
        Payment payment = stored(session, unlocked, source);
        List<TaskId> ids = Stream.concat(
                        Stream.of(task), payment.members().stream().map(Payment.Member::task))
                .distinct()
                .sorted(Comparator.comparingLong(TaskId::value))
                .toList();
        Map<TaskId, PaymentInfo> tasks = new LinkedHashMap<>();
        Batches.forEach(session, LOCK, ids, row -> tasks.put(row.taskId("id"), PaymentColumns.read(row)));
        return Optional.ofNullable(tasks.get(task))
                .map(info -> new LockedPayment(session, task, info, payment, tasks, now));
    }

    static LockedPayment require(JdbcSession session, TaskId task) throws SQLException {
        return find(session, task)
                .orElseThrow(() -> ActionHandler.refused(task, "does not exist or belongs to no payment"));
    }

    /** Empty if the task has not been booked yet. */
    private static Payment stored(JdbcSession session, PaymentInfo info, String source) throws SQLException {
        List<String> keys = new ArrayList<>(info.ids());
        if (!info.ledger().effect().isEmpty()) {
            keys.add(EffectKey.parse(info.ledger().effect()).lookupKey());
        }
        List<String> accounts = new ArrayList<>(List.of(info.account(source)));
        accounts.addAll(info.formerAccounts());
        for (String account : accounts) {
            Map<String, Payment> found = MySqlLedgerStore.payments(session, account, keys);
            Optional<Payment> first =
                    keys.stream().filter(found::containsKey).findFirst().map(found::get);
            if (first.isPresent()) {
                return first.get();
            }
        }
        return Payment.EMPTY;
    }

    PaymentInfo info() {
        return info;
    }

    Instant now() {
        return now;
    }

    List<Entry> entries() {
        return payment.entries();
    }

    /** The entries of the movement that the task's event reports. */
    List<Entry> entriesOfEvent() {
        EffectKey effect = EffectKey.parse(info.ledger().effect());
        return entries().stream().filter(entry -> entry.effect().equals(effect)).toList();
    }

    /** The net amount of the entries and their present order. Without entries, what the task's event states. */
    LocalizedText summary(List<Entry> entries) throws SQLException {
        if (entries.isEmpty()) {
            return TaskAmounts.summary(session, List.of(task));
        }
        return LocalizedText.of(
                "effect.booked",
                TaskAmounts.sums(entries.stream().map(Entry::amount).toList()),
                TaskAmounts.orders(List.of(entries.getLast().order())));
    }

    /** The entries, and the corrections on the payment's tasks, which count even before the ledger has booked them. */
    String fingerprint(List<Entry> entries, Predicate<PaymentInfo> isVoidRelevant) {
        var text = new StringBuilder("payment");
        entries.forEach(entry -> text.append('\n')
                .append(entry.key())
                .append(' ')
                .append(entry.amount().minor())
                .append(' ')
                .append(entry.order()));
        tasks.forEach((id, other) -> {
            if (!other.ledger().assignedOrder().isEmpty()) {
                text.append('\n')
                        .append(id)
                        .append(" assigned ")
                        .append(other.ledger().assignedAtMillis())
                        .append(' ')
                        .append(other.ledger().assignedOrder());
            }
            if (other.has(Flag.VOIDED) && isVoidRelevant.test(other)) {
                text.append('\n').append(id).append(" voided");
            }
        });
        return text.toString();
    }

    /** Adds facts and flags to the task, and makes it due for booking. */
    void correct(List<Header> facts, int flags) throws SQLException {
        int changed = session.prepare(APPEND)
                .addBlob(RequestBytes.headers(facts))
                .addAll(flags, task)
                .update();
        if (changed != 1) {
            throw new IllegalStateException("task " + task + " changed under its lock");
        }
    }
}
