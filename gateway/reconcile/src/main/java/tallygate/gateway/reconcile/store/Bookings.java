package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.routing.Sandboxes;
import tallygate.gateway.task.store.LongIds;

/**
 * Finds our side of a statement's row: what an account has booked for a movement, an order or a payment.
 *
 * <p>For a row "refund re_1, 7.00", {@link #byEffects} is asked for {@code refunded:re_1}. It reads the payment that
 * has this refund, takes the amount and the order from the refund's entry, and the state of the delivery from the task
 * that carries the entry. A movement without an entry is found too, if it is voided, held or has no amount yet.
 *
 * <p>An instance serves one database session, and remembers what it has read about the tasks.
 */
public final class Bookings {
    private static final Logger log = LoggerFactory.getLogger(Bookings.class);

    private static final MultiRowSql EFFECTS_OF_ORDERS = MultiRowSql.of("""
        SELECT effect_key, corrects, overlong FROM ledger_entry FORCE INDEX (k_order) WHERE account = ? AND order_id IN ((…))
        """, "?");

    private static final MultiRowSql ASSUMED_TESTS = MultiRowSql.of(
            "SELECT id, provider FROM async_task FORCE INDEX (PRIMARY) WHERE id IN ((…)) AND payment_flags &"
                    + " {flag.hold_if_live} <> 0",
            "?");

    /** Events that state no mode do not mark their account as live, so the entries around a time are read too. */
    private static final String IS_LIVE = """
        SELECT 1 FROM live_account WHERE source = ?
        UNION ALL
        SELECT 1 FROM ((SELECT account, is_test FROM ledger_entry WHERE occurred_at < ? ORDER BY occurred_at DESC LIMIT 5000)
                       UNION ALL
                       (SELECT account, is_test FROM ledger_entry WHERE occurred_at >= ? ORDER BY occurred_at LIMIT 5000)) nearby
         WHERE account = ? AND NOT is_test
         LIMIT 1
        """;

    /**
     * @param entry the standing entry; empty for an effect that is voided, held or without an amount yet
     * @param isIgnored the main route does not select the event. Not so under {@code format: original}, where the shop
     *     hears of the money by other events
     */
    public record Booking(LocalPayment local, Optional<Entry> entry, boolean isIgnored) {
        static Booking voided(TaskId task, EffectKey effect, boolean staysVoided) {
            return new Booking(LocalPayment.voided(task, effect.toString(), staysVoided), Optional.empty(), false);
        }

        /** Nothing is known of it, not even a task. As a void that stays, its row is reported and never recovered. */
        static Booking damaged(EffectKey effect) {
            return voided(new TaskId(1), effect, true);
        }

        /** An ignored refund or dispute is not missing, but a payment counts only if the route got it. */
        boolean counts() {
            return !isIgnored || !local.collects();
        }
    }

    private final JdbcSession session;
    private final String source;

    /** The keys of the payments whose stored record cannot be read. */
    private final Set<String> damaged = new HashSet<>();

    /** Tasks that were not forwarded under {@code format: original}, where other events tell the shop of their money. */
    private final Set<TaskId> withheldFromPlugin = new HashSet<>();

    /** Tasks that count as tests only because of their endpoint's settings, since their provider marks no event as one. */
    private final Set<TaskId> assumedTests = new HashSet<>();

    public Bookings(JdbcSession session, String source) {
        this.session = session;
        this.source = source;
    }

    /** By effect key without the account, including voided effects. */
    Map<String, Booking> byEffects(Collection<String> effects) throws SQLException {
        Map<String, Booking> found = includingIgnored(effects);
        found.values().removeIf(booking -> !booking.counts());
        return found;
    }

    /** Also the payments that the main route did not get. */
    public Map<String, Booking> includingIgnored(Collection<String> effects) throws SQLException {
        List<EffectKey> keys = effects.stream().distinct().map(EffectKey::parse).toList();
        Map<String, Payment> payments =
                paymentsOfRows(keys.stream().map(EffectKey::lookupKey).toList());
        Map<TaskId, LocalPayment> carriers = carriers(payments.values());
        Map<String, Booking> found = new HashMap<>();
        for (EffectKey key : keys) {
            if (damaged.contains(key.lookupKey())) {
                found.put(key.toString(), Booking.damaged(key));
            }
            booking(payments.getOrDefault(key.lookupKey(), Payment.EMPTY), key, carriers)
                    .ifPresent(booking -> found.put(key.toString(), booking));
        }
        return found;
    }

    /**
     * Like {@link #byEffects}, but without test payments once the account has live ones. Only a sandbox's statements
     * list them.
     */
    Map<String, Booking> expectedInStatements(Collection<String> effects) throws SQLException {
        Map<String, Booking> found = byEffects(effects);
        Optional<Instant> test = found.values().stream()
                .flatMap(booking -> booking.entry().stream())
                .filter(Entry::isTest)
                .map(Entry::time)
                .max(Comparator.naturalOrder());
        byte[] account = IdColumns.column(source);
        if (test.isPresent()
                && session.prepare(IS_LIVE, account, test.get(), test.get(), account)
                        .first(_ -> true)
                        .isPresent()) {
            found.values()
                    .removeIf(booking -> booking.entry().filter(Entry::isTest).isPresent());
        }
        return found;
    }

    /** What is booked on each order now, and the order's tasks that have no effect. */
    Map<String, List<LocalPayment>> byOrders(Collection<String> orders) throws SQLException {
        Set<String> wanted = new HashSet<>(orders);
        wanted.remove("");
        Set<String> effects = new LinkedHashSet<>();
        Batches.forEach(
                session,
                EFFECTS_OF_ORDERS,
                IdColumns.columns(wanted),
                row -> effects.add(correctedEffectOf(row)),
                IdColumns.column(source));
        Stream<LocalPayment> booked = byEffects(effects).values().stream()
                .map(Booking::local)
                .filter(local -> !local.isVoided() && wanted.contains(local.bizId()));
        return Stream.concat(booked, BookedTasks.withoutEffect(session, source, wanted).stream())
                .distinct()
                .sorted(BookedTasks.OLDEST_FIRST)
                .collect(Collectors.groupingBy(LocalPayment::bizId));
    }

    /** For each id, what is booked on the payment that it belongs to. */
    Map<String, List<LocalPayment>> byPayments(Collection<String> ids) throws SQLException {
        Map<String, Payment> payments = new HashMap<>(payments(ids));
        payments.replaceAll((id, payment) -> payment.periodOf(id));
        Map<TaskId, LocalPayment> carriers = carriers(payments.values());
        Map<String, List<LocalPayment>> found = new HashMap<>();
        payments.forEach((id, payment) -> found.put(
                id,
                Stream.concat(
                                EntryRules.standing(payment.entries()).keySet().stream(),
                                payment.facts().stream()
                                        .flatMap(fact -> fact.report().stream())
                                        .map(Report::effect))
                        .flatMap(effect -> booking(payment, effect, carriers).stream())
                        .filter(Booking::counts)
                        .map(Booking::local)
                        .filter(local -> !local.isVoided())
                        .distinct()
                        .toList()));
        return found;
    }

    /** The key of a row of {@code ledger_entry} or {@code async_task}, without the account. */
    static String effectOf(Row row) throws SQLException {
        return EffectKeys.effect(LongIds.text(row, "effect_key"));
    }

    /** The effect of a row of {@code ledger_entry}: for a correction, the one that it corrects. */
    static String correctedEffectOf(Row row) throws SQLException {
        return row.has("corrects") ? EffectKeys.effect(row.text("corrects")) : effectOf(row);
    }

    /**
     * Stripe's rows name a PaymentIntent and its charge. A charge that a payment already read has among its ids needs
     * no lookup.
     */
    private Map<String, Payment> paymentsOfRows(List<String> keys) throws SQLException {
        Map<String, Payment> found = new HashMap<>(payments(
                keys.stream().filter(key -> !RowIds.isStripeCharge(key)).toList()));
        for (Payment payment : List.copyOf(found.values())) {
            for (Fact fact : payment.facts()) {
                if (fact.account().equals(source)) {
                    fact.ids().forEach(id -> found.putIfAbsent(id, payment));
                }
            }
        }
        found.putAll(payments(keys.stream()
                .filter(key -> RowIds.isStripeCharge(key) && !found.containsKey(key))
                .toList()));
        return found;
    }

    /** By key. If one cannot be read, the keys are halved until it is alone, and it is noted as {@link #damaged}. */
    Map<String, Payment> payments(Collection<String> keys) throws SQLException {
        List<String> distinct =
                keys.stream().filter(key -> !key.isEmpty()).distinct().toList();
        try {
            return LedgerStore.payments(session, source, distinct);
        } catch (IllegalArgumentException e) {
            Map<String, Payment> readable = new HashMap<>();
            if (distinct.size() == 1) {
                damaged.addAll(distinct);
                log.warn("account={} payment={} cannot be reconciled: {}", source, distinct.getFirst(), e.getMessage());
            } else {
                readable.putAll(payments(distinct.subList(0, distinct.size() / 2)));
                readable.putAll(payments(distinct.subList(distinct.size() / 2, distinct.size())));
            }
            return readable;
        }
    }

    /** Reads the task of each movement of these payments: the one that carries its entry, or else that of its first event. */
    private Map<TaskId, LocalPayment> carriers(Collection<Payment> payments) throws SQLException {
        // Several ids lead to one payment, and hashing all of it is slow.
        Set<Payment> distinct = Collections.newSetFromMap(new IdentityHashMap<>());
        distinct.addAll(payments);
        Set<TaskId> tasks = new HashSet<>();
        for (Payment payment : distinct) {
            payment.entries().forEach(entry -> payment.taskOf(entry).ifPresent(tasks::add));
            for (Fact fact : payment.facts()) {
                fact.report()
                        .map(Report::effect)
                        .filter(effect -> !hasEntry(payment, effect))
                        .ifPresent(effect -> tasks.add(firstTask(payment, effect)));
            }
        }
        Map<TaskId, LocalPayment> carriers = BookedTasks.byIds(session, tasks);
        List<TaskId> tests = distinct.stream()
                .flatMap(payment -> payment.entries().stream()
                        .filter(Entry::isTest)
                        .flatMap(entry -> payment.taskOf(entry).stream()))
                .toList();
        Batches.forEach(session, ASSUMED_TESTS, tests, row -> {
            if (Sandboxes.PROVIDERS.contains(row.getString("provider"))) {
                assumedTests.add(new TaskId(row.getLong("id")));
            }
        });
        withheldFromPlugin.addAll(BookedTasks.withheldFromPlugin(
                session,
                carriers.values().stream()
                        .filter(task -> task.status() == TaskStatus.COMPENSATED)
                        .map(LocalPayment::id)
                        .toList()));
        return carriers;
    }

    private Optional<Booking> booking(Payment payment, EffectKey effect, Map<TaskId, LocalPayment> carriers) {
        Map<EffectKey, Entry> standing = EntryRules.standing(payment.entries());
        Entry own = standing.get(effect);
        if (own == null) {
            return isVoided(payment, effect)
                    ? Optional.of(voided(payment, effect))
                    : withoutEntry(payment, effect, carriers);
        }
        // A capture that repeats its payment is entered with 0. A statement row for it lists that payment.
        Entry entry = own.amount().minor() != 0 || !effect.collects()
                ? own
                : standing.values().stream()
                        .filter(other ->
                                other.effect().collects() && other.amount().minor() != 0)
                        .findFirst()
                        .orElse(own);
        // Only finished tasks expire.
        Optional<LocalPayment> carrier = payment.taskOf(entry).map(carriers::get);
        // An authorisation moves no money, so only its event has its amount.
        Optional<Money> amount = effect.sign() != 0
                ? Optional.of(entry.amount())
                : reports(payment, effect)
                        .flatMap(fact -> fact.report().flatMap(Report::amount).stream())
                        .findFirst();
        var local = new LocalPayment(
                carrier.filter(task -> !task.isFinished())
                        .map(LocalPayment::id)
                        .orElseGet(() -> firstTask(payment, entry.effect())),
                carrier.map(LocalPayment::endpoint).orElse(""),
                entry.order(),
                entry.effect().toString(),
                carrier.map(LocalPayment::transaction).orElse(entry.effect().reference()),
                amount.map(money -> OptionalLong.of(Math.abs(money.minor()))).orElse(OptionalLong.empty()),
                amount.map(Money::currency).orElse(""),
                carrier.map(LocalPayment::status).orElse(TaskStatus.SUCCESS),
                false,
                false,
                Optional.of(entry.time()),
                payment.taskOf(entry).filter(assumedTests::contains).isPresent()
                        ? LocalPayment.Evidence.ASSUMED_TEST
                        : evidence(payment, entry));
        boolean isWithheld =
                payment.taskOf(entry).filter(withheldFromPlugin::contains).isPresent();
        return Optional.of(new Booking(local, Optional.of(entry), !isWithheld && isIgnored(payment, entry.effect())));
    }

    private static Booking voided(Payment payment, EffectKey effect) {
        // The void of an adjustment that the provider never confirmed says nothing of the provider's movement.
        boolean staysVoided = payment.facts().stream()
                .filter(fact -> fact.admission().coversMovement())
                .anyMatch(fact -> reports(payment, effect)
                        .anyMatch(other ->
                                (!fact.isAdjustment() || !other.isAdjustment()) && fact.isSameMovement(other)));
        return Booking.voided(lastTask(payment), effect, staysVoided);
    }

    /** What the entry's amount rests on: an event, a running total of refunds, or an operator's word. */
    private static LocalPayment.Evidence evidence(Payment payment, Entry entry) {
        List<Fact> admitted = reports(payment, entry.effect())
                .filter(fact -> fact.admission().state() == Fact.Admission.State.ADMITTED)
                .toList();
        if (!admitted.isEmpty() && admitted.stream().allMatch(Fact::isAdjustment)) {
            boolean isAssigned = payment.facts().stream()
                    .map(Fact::reference)
                    .anyMatch(claim -> claim.tier() == OrderReference.Tier.OPERATOR
                            && claim.order().equals(entry.order()));
            return isAssigned ? LocalPayment.Evidence.ASSIGNED_ADJUSTMENT : LocalPayment.Evidence.ADJUSTMENT;
        }
        return admitted.stream().anyMatch(fact -> fact.report().orElseThrow().basis() == Report.Basis.RUNNING_TOTAL)
                ? LocalPayment.Evidence.RUNNING_TOTAL
                : LocalPayment.Evidence.EVENT;
    }

    /** An effect that is held, or whose amount is not known yet, stands by the task of its first event. */
    private static Optional<Booking> withoutEntry(Payment payment, EffectKey effect, Map<TaskId, LocalPayment> tasks) {
        Optional<Fact> first = reports(payment, effect).findFirst();
        LocalPayment task = first.isEmpty() ? null : tasks.get(firstTask(payment, effect));
        if (task == null) {
            return Optional.empty();
        }
        Optional<Money> amount = first.flatMap(Fact::report).flatMap(Report::amount);
        var local = new LocalPayment(
                task.id(),
                task.endpoint(),
                task.bizId(),
                effect.toString(),
                task.transaction(),
                amount.stream().mapToLong(Money::minor).findAny(),
                amount.map(Money::currency).orElse(""),
                task.status(),
                false,
                false,
                Optional.empty(),
                LocalPayment.Evidence.EVENT);
        boolean isIgnored = payment.members().stream()
                .filter(member -> member.task().equals(task.id()))
                .anyMatch(member -> member.scope().equals(Payment.IGNORED));
        return Optional.of(new Booking(local, Optional.empty(), isIgnored));
    }

    private static Stream<Fact> reports(Payment payment, EffectKey effect) {
        return payment.facts().stream().filter(fact -> fact.reports(effect));
    }

    private static boolean hasEntry(Payment payment, EffectKey effect) {
        return payment.entries().stream().anyMatch(entry -> entry.effect().equals(effect));
    }

    private static boolean isVoided(Payment payment, EffectKey effect) {
        return hasEntry(payment, effect)
                || reports(payment, effect).anyMatch(fact -> fact.admission().state() == Fact.Admission.State.VOIDED);
    }

    private static boolean isIgnored(Payment payment, EffectKey effect) {
        List<String> scopes = payment.carriers().stream()
                .filter(carrier -> carrier.key().equals(effect))
                .map(Payment.Carrier::scope)
                .toList();
        return scopes.contains(Payment.IGNORED) && !scopes.contains(Payment.MAIN);
    }

    /** Statement rows remember the effect by this task, which a correction does not change. */
    private static TaskId firstTask(Payment payment, EffectKey effect) {
        for (Entry entry : payment.entries()) {
            Optional<TaskId> task = entry.effect().equals(effect) ? payment.taskOf(entry) : Optional.empty();
            if (task.isPresent() && !entry.isReversal()) {
                return task.get();
            }
        }
        List<String> events = reports(payment, effect).map(Fact::eventId).toList();
        return payment.members().stream()
                .filter(member -> events.contains(member.eventId()))
                .map(Payment.Member::task)
                .findFirst()
                .orElseGet(() -> lastTask(payment));
    }

    private static TaskId lastTask(Payment payment) {
        return payment.members().getLast().task();
    }
}
