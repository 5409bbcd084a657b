package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.ProvidersOrders;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.LaneIds;

/**
 * Previews and records operators' corrections, inside the caller's transaction: moving a payment to another order,
 * voiding a movement, and undoing a void. A correction is only marked on a task here, and the next booking makes its
 * entries. To see their result, the methods book the payment in a dry run, which writes nothing.
 */
public final class Corrections {
    /** The fingerprint of a payment without entries and corrections. */
    public static final String NOTHING_BOOKED = "payment\n";

    private static final String NOW = "SELECT UTC_TIMESTAMP(3) AS now";
    /** The new epoch stops a node that is about to book the task from memory, where the correction is missing. */
    private static final String RECORD = """
        UPDATE async_task
           SET payment_flags = ?, payment_facts = ?, link_due = UTC_TIMESTAMP(3), %s,
               lease_epoch = lease_epoch + (lane = %d AND status = {task.pending})
         WHERE id = ? AND payment_flags = ?
        """.formatted(JdbcSession.TOUCH, LaneIds.BOOKING);

    private Corrections() {}

    /**
     * Stores nothing.
     *
     * @param locks false where a person only looks, so that the page opens while the payment's rows are locked
     * @throws StoreException REFUSED if the correction does not apply to the task
     */
    public static Correction.Preview preview(JdbcSession session, boolean locks, TaskId id, Correction correction)
            throws SQLException {
        PaymentTask task =
                task(session, locks, id).orElseThrow(() -> refused(id, "does not exist or belongs to no payment"));
        Payment before = BookingTransaction.dryRun(session, locks, task);
        Optional<String> obstacle = obstacle(session, task, before, correction);
        if (obstacle.isPresent()) {
            throw refused(id, obstacle.get());
        }
        Payment after =
                BookingTransaction.dryRun(session, locks, task.with(correction.recordedOn(task.info(), now(session))));
        List<Entry> added = new ArrayList<>(after.entries());
        added.removeAll(before.entries());
        List<Entry> standing =
                EntryRules.standing(before.periodOf(task.fact().paymentKey()).entries()).values().stream()
                        .filter(entry -> correction instanceof Correction.Assign
                                || task.fact().reports(entry.effect())
                                || (correction instanceof Correction.UndoVoid
                                        && task.fact()
                                                .report()
                                                .filter(own -> own.effect().isSameKind(entry.effect()))
                                                .isPresent()))
                        .toList();
        return new Correction.Preview(standing, added);
    }

    /** Where these tasks stand in their payments. It leaves out a task whose payment is damaged, and takes no lock. */
    public static Map<TaskId, Correction.Target> targets(JdbcSession session, List<TaskId> ids) throws SQLException {
        Map<TaskId, Correction.Target> targets = new HashMap<>();
        Map<TaskId, Payment> payments = new HashMap<>();
        for (PaymentTask task : PaymentTaskRows.withoutPayloads(session).read(ids)) {
            if (!payments.containsKey(task.id()) && isCorrectable(task)) {
                BookingTransaction.tryDryRun(session, false, task)
                        .ifPresent(payment -> payment.taskIds().forEach(id -> payments.put(id, payment)));
            }
            Payment payment = payments.get(task.id());
            if (payment != null && isCorrectable(task)) {
                List<Entry> entries = payment.periodOf(task.fact().paymentKey()).entries();
                PaymentTask named = eventOnFormerOrder(session, task, payment).orElse(task);
                targets.put(
                        task.id(),
                        new Correction.Target(
                                named.id(),
                                entries.isEmpty() ? "" : entries.getLast().order(),
                                named.fact().report().isPresent()
                                        && obstacle(session, named, payment, new Correction.VoidMovement())
                                                .isEmpty(),
                                obstacle(session, named, payment, new Correction.UndoVoid())
                                        .isEmpty(),
                                payment.isVoided(named.event().id()) && isSaidToBeInShop(session, named, payment)));
            }
        }
        return targets;
    }

    /** False also if the task's payment is damaged. */
    public static boolean isVoided(JdbcSession session, TaskId id) throws SQLException {
        Optional<PaymentTask> task = task(session, false, id);
        return task.isPresent()
                && BookingTransaction.tryDryRun(session, false, task.get())
                        .filter(payment -> payment.isVoided(task.get().event().id()))
                        .isPresent();
    }

    /** For the task that has brought a moved entry to its order, the task of the provider's event, which stays behind. */
    private static Optional<PaymentTask> eventOnFormerOrder(JdbcSession session, PaymentTask task, Payment payment)
            throws SQLException {
        Optional<EffectKey> effect = payment.entries().stream()
                .filter(entry -> task.info().event().isFollowUp()
                        && !entry.isReversal()
                        && task.carriedKey().equals(Optional.of(entry.key())))
                .map(Entry::effect)
                .findFirst();
        List<TaskId> reporters = effect.stream()
                .flatMap(moved -> payment.taskIds().stream()
                        .filter(id -> payment.factOf(id.value())
                                .filter(fact -> fact.reports(moved))
                                .isPresent()))
                .toList();
        return reporters.isEmpty()
                ? Optional.empty()
                : PaymentTaskRows.withoutPayloads(session).read(reporters).stream()
                        .filter(event -> isCorrectable(event)
                                && !event.booking()
                                        .order()
                                        .equals(task.booking().order()))
                        .min(Comparator.comparing(
                                event -> payment.isVoided(event.event().id())));
    }

    private static boolean isCorrectable(PaymentTask task) {
        return !task.info().booking().isFromEarlierVersion()
                || task.info().booking().needsBooking(task.fact().report().isPresent());
    }

    /** Makes the task due for booking. Returns false, with nothing done, if the correction does not apply to it. */
    public static boolean record(JdbcSession session, TaskId id, Correction correction) throws SQLException {
        Optional<PaymentTask> task = task(session, true, id);
        if (task.isEmpty()) {
            return false;
        }
        Payment payment = BookingTransaction.dryRun(session, true, task.get());
        if (obstacle(session, task.get(), payment, correction).isPresent()
                || !store(session, task.get(), correction.recordedOn(task.get().info(), now(session)))) {
            return false;
        }
        supersede(session, task.get(), payment, correction);
        return true;
    }

    private static boolean store(JdbcSession session, PaymentTask task, PaymentInfo info) throws SQLException {
        return session.prepare(RECORD, info.flags())
                        .addBlob(PaymentColumns.facts(info))
                        .addAll(task.id(), task.info().flags())
                        .update()
                == 1;
    }

    /**
     * Takes back the opposite correction from the movement's other tasks. A booking that finds both a void and an undo
     * cannot tell which came last.
     */
    private static void supersede(JdbcSession session, PaymentTask named, Payment payment, Correction correction)
            throws SQLException {
        if (correction instanceof Correction.Assign) {
            return;
        }
        String voidedWith = payment.facts().stream()
                .filter(fact -> fact.eventId().equals(named.event().id()))
                .map(fact -> fact.admission().carrierEvent())
                .findFirst()
                .orElse("");
        List<TaskId> others =
                payment.taskIds().stream().filter(id -> !id.equals(named.id())).toList();
        for (PaymentTask other : PaymentTaskRows.withoutPayloads(session).lock(others)) {
            boolean isSameEvent = other.event().id().equals(named.event().id());
            if (correction instanceof Correction.UndoVoid) {
                if (other.info().booking().isVoided()
                        && (isSameEvent || other.event().id().equals(voidedWith))) {
                    store(session, other, other.info().booking().withVoided(false));
                }
            } else if (other.info().booking().isRestored()
                    && (isSameEvent || named.fact().isSameMovement(other.fact()))) {
                store(session, other, other.info().booking().withVoided(false));
            }
        }
    }

    /**
     * Whether the task forwards a webhook that {@link ProvidersOrders} keeps from its shop, also because of a correction that
     * is not booked yet. Takes no lock on the payment: a later correction cancels the task.
     */
    public static boolean isOutdatedWebhook(JdbcSession session, TaskId id) throws SQLException {
        for (PaymentTask task : PaymentTaskRows.withoutPayloads(session).read(List.of(id))) {
            if (task.info().route().forwardsOriginal() && !task.info().booking().isFromEarlierVersion()) {
                return BookingTransaction.tryDryRun(session, false, task)
                        .filter(payment -> new ProvidersOrders(payment.facts())
                                .isOutdated(task.event().id()))
                        .isPresent();
            }
        }
        return false;
    }

    /**
     * A text by which an approval notices that the payment has changed since it was requested. It changes with the
     * payment's entries and with every correction, even one that the ledger has not booked yet.
     */
    public static String fingerprint(JdbcSession session, TaskId id) throws SQLException {
        Optional<PaymentTask> task = task(session, true, id);
        if (task.isEmpty()) {
            return "";
        }
        return describe(BookingTransaction.dryRun(session, true, task.get()));
    }

    /** The fingerprint of a stored payment, whose tasks may have expired. */
    public static String fingerprint(JdbcSession session, Payment stored) throws SQLException {
        for (TaskId id : stored.taskIds().reversed()) {
            Optional<PaymentTask> task = task(session, true, id);
            if (task.isPresent()) {
                return describe(
                        BookingTransaction.tryDryRun(session, true, task.get()).orElse(stored));
            }
        }
        return describe(stored);
    }

    private static String describe(Payment payment) {
        Stream<String> entries = payment.entries().stream()
                .map(entry -> entry.key() + " " + entry.amount().plain() + " " + entry.order());
        Stream<String> corrections = payment.facts().stream()
                .filter(fact -> fact.isVoided() || fact.source() == Fact.Source.OPERATOR)
                .map(fact -> fact.eventId() + " " + fact.time() + " "
                        + fact.reference().order());
        return Stream.concat(entries, corrections).sorted().collect(Collectors.joining("\n", NOTHING_BOOKED, ""));
    }

    private static Optional<PaymentTask> task(JdbcSession session, boolean locks, TaskId id) throws SQLException {
        PaymentTaskRows rows = PaymentTaskRows.withoutPayloads(session);
        return (locks ? rows.lock(List.of(id)) : rows.read(List.of(id)))
                .stream().filter(Corrections::isCorrectable).findFirst();
    }

    private static Optional<String> obstacle(
            JdbcSession session, PaymentTask task, Payment payment, Correction correction) throws SQLException {
        if (correction instanceof Correction.Assign) {
            return Optional.empty();
        }
        if (task.info().event().isFollowUp()) {
            return Optional.of("was created by the ledger; name the task of the provider's event instead");
        }
        if (task.fact().isAdjustment() && task.fact().report().isEmpty()) {
            return Optional.of("was replaced by the provider's event; name the task of that event instead");
        }
        boolean isVoided = payment.isVoided(task.event().id());
        if (isVoided && correction instanceof Correction.UndoVoid && isPaidByHandInstead(task, payment)) {
            return Optional.of(
                    "would count beside the amount that was entered by hand for its payment; void that adjustment"
                            + " first");
        }
        if (isVoided && correction instanceof Correction.UndoVoid && isSaidToBeInShop(session, task, payment)) {
            return Optional.of(
                    "would be delivered, although a person has said that the shop has its money. If the shop lacks it,"
                            + " take that answer back in its discrepancy first");
        }
        return correction instanceof Correction.UndoVoid
                ? Optional.of("is not voided").filter(_ -> !isVoided)
                : Optional.of("is already voided").filter(_ -> isVoided);
    }

    private static boolean isSaidToBeInShop(JdbcSession session, PaymentTask task, Payment payment)
            throws SQLException {
        List<EffectKey> effects = Stream.concat(
                        Stream.of(task.fact()), payment.facts().stream().filter(task.fact()::isSameMovement))
                .flatMap(fact -> fact.report().stream())
                .map(Report::effect)
                .toList();
        return new HandBookings(session).hasOpenAcceptance(task.accounts(), effects);
    }

    /** Whether the provider's event reports a payment whose amount an operator has entered again. */
    private static boolean isPaidByHandInstead(PaymentTask task, Payment payment) {
        Payment period = payment.periodOf(task.fact().paymentKey());
        return task
                .fact()
                .report()
                .filter(own -> !task.fact().isAdjustment() && own.effect().is(EffectKind.PAID))
                .stream()
                .flatMap(own -> period.facts().stream()
                        .filter(fact -> fact.isAdjustment() && !fact.isVoided())
                        .flatMap(fact -> fact.report().stream())
                        .map(Report::effect)
                        .filter(effect -> effect.is(EffectKind.PAID) && !effect.equals(own.effect())))
                .anyMatch(EntryRules.standing(period.entries())::containsKey);
    }

    private static long now(JdbcSession session) throws SQLException {
        return session.prepare(NOW).one(row -> row.instant("now")).toEpochMilli();
    }

    private static StoreException refused(TaskId task, String why) {
        return new StoreException(StoreException.Kind.REFUSED, "task " + task + " " + why + "; nothing was done");
    }
}
