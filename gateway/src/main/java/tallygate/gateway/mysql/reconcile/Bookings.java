package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.payment.MySqlLedgerStore;
import tallygate.gateway.mysql.task.LongIds;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Looks up what an account has booked. The ledger supplies amount and order, and a task only the state of the delivery. Tasks
 * stand in for effects without an entry: those whose amount is not known yet, and those of an earlier version until the ledger
 * has entered them.
 */
final class Bookings {
    private static final Logger log = LoggerFactory.getLogger(Bookings.class);

    /** The key of a correction, with the reference and kind of its effect. */
    private static final Pattern CORRECTION = Pattern.compile("[^:]*:(.*):([a-z-]+)-correction-\\d+", Pattern.DOTALL);

    private static final MultiRowSql EFFECTS_OF_ORDERS = MultiRowSql.of("""
        SELECT effect_key, overlong FROM ledger_entry FORCE INDEX (k_order) WHERE account = ? AND order_id IN ((…))
        """, "?");

    /**
     * @param entry the standing entry; empty for a task that stands in, and for a voided effect
     * @param isIgnored the main route does not select the event
     */
    record Booking(LocalPayment local, Optional<Entry> entry, boolean isIgnored) {
        /** An ignored refund or dispute is not missing, but a payment counts only if the route got it. */
        boolean counts() {
            return !isIgnored || !local.collects();
        }
    }

    private final JdbcSession session;
    private final String source;
    private final BookedTasks tasks;

    Bookings(JdbcSession session, String source) {
        this.session = session;
        this.source = source;
        this.tasks = new BookedTasks(session, source);
    }

    /** By effect key without the account, including voided effects. */
    Map<String, Booking> byEffects(Collection<String> effects) throws SQLException {
        List<EffectKey> keys = effects.stream().distinct().map(EffectKey::parse).toList();
        Map<String, Payment> payments =
                payments(keys.stream().map(EffectKey::lookupKey).toList());
        Map<Long, LocalPayment> carriers = carriers(payments.values());
        Map<String, Booking> found = new HashMap<>();
        List<String> withoutEntry = new ArrayList<>();
        for (EffectKey key : keys) {
            booking(payments.getOrDefault(key.lookupKey(), Payment.EMPTY), key, carriers)
                    .ifPresentOrElse(
                            booking -> found.put(key.toString(), booking), () -> withoutEntry.add(key.toString()));
        }
        tasks.byEffects(withoutEntry)
                .forEach((effect, task) -> found.put(effect, new Booking(task, Optional.empty(), false)));
        found.values().removeIf(booking -> !booking.counts());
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
                row -> effects.add(effectOf(row)),
                IdColumns.column(source));
        List<LocalPayment> ofOrders = tasks.byOrders(wanted);
        ofOrders.stream()
                .map(LocalPayment::effect)
                .filter(effect -> !effect.isEmpty())
                .forEach(effects::add);
        Stream<LocalPayment> booked = byEffects(
                        effects.stream().map(Bookings::corrected).toList())
                .values()
                .stream()
                .map(Booking::local)
                .filter(local -> !local.isVoided() && wanted.contains(local.bizId()));
        return Stream.concat(
                        booked, ofOrders.stream().filter(task -> task.effect().isEmpty()))
                .distinct()
                .sorted(BookedTasks.OLDEST_FIRST)
                .collect(Collectors.groupingBy(LocalPayment::bizId));
    }

    /** For each id, what is booked on the payment that it belongs to. */
    Map<String, List<LocalPayment>> byPayments(Collection<String> ids) throws SQLException {
        Map<String, Payment> payments = payments(ids);
        Map<Long, LocalPayment> carriers = carriers(payments.values());
        Map<String, List<LocalPayment>> found = new HashMap<>(tasks.byPayments(ids.stream()
                .filter(id -> payments.getOrDefault(id, Payment.EMPTY).entries().isEmpty())
                .toList()));
        payments.forEach((id, payment) -> found.putIfAbsent(
                id,
                EntryRules.standing(payment.entries()).keySet().stream()
                        .flatMap(effect -> booking(payment, effect, carriers).stream())
                        .filter(Booking::counts)
                        .map(Booking::local)
                        .distinct()
                        .toList()));
        return found;
    }

    /** The key of a row of {@code ledger_entry} or {@code async_task}, without the account. */
    static String effectOf(Row row) throws SQLException {
        return EffectKeys.effect(LongIds.text(row, "effect_key"));
    }

    /** The effect that a correction's key names; any other key is its own effect. */
    static String corrected(String key) {
        Matcher correction = CORRECTION.matcher(key);
        return correction.matches() ? correction.group(2) + ":" + correction.group(1) : key;
    }

    /** A damaged payment is left out, so that its tasks stand in for it. */
    private Map<String, Payment> payments(Collection<String> keys) throws SQLException {
        List<String> distinct =
                keys.stream().filter(key -> !key.isEmpty()).distinct().toList();
        try {
            return MySqlLedgerStore.payments(session, source, distinct);
        } catch (IllegalArgumentException e) {
            Map<String, Payment> readable = new HashMap<>();
            if (distinct.size() == 1) {
                log.warn(
                        "account={} payment={} is reconciled by its tasks: {}",
                        source,
                        distinct.getFirst(),
                        e.getMessage());
            } else {
                readable.putAll(payments(distinct.subList(0, distinct.size() / 2)));
                readable.putAll(payments(distinct.subList(distinct.size() / 2, distinct.size())));
            }
            return readable;
        }
    }

    private Map<Long, LocalPayment> carriers(Collection<Payment> payments) throws SQLException {
        return tasks.byIds(payments.stream()
                .flatMap(payment -> payment.entries().stream().flatMap(entry -> payment.taskOf(entry).stream()))
                .distinct()
                .toList());
    }

    private static Optional<Booking> booking(Payment payment, EffectKey effect, Map<Long, LocalPayment> carriers) {
        Map<EffectKey, Entry> standing = EntryRules.standing(payment.entries());
        Entry own = standing.get(effect);
        if (own == null) {
            return isVoided(payment, effect)
                    ? Optional.of(new Booking(
                            LocalPayment.voided(lastTask(payment), effect.toString()), Optional.empty(), false))
                    : Optional.empty();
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
        Optional<LocalPayment> carrier = payment.taskOf(entry).map(task -> carriers.get(task.value()));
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
                amount.stream().mapToLong(money -> Math.abs(money.minor())).findAny(),
                amount.map(Money::currency).orElse(""),
                carrier.map(LocalPayment::status).orElse(TaskStatus.SUCCESS),
                false,
                Optional.of(entry.time()));
        return Optional.of(new Booking(local, Optional.of(entry), isIgnored(payment, entry.effect())));
    }

    private static Stream<Fact> reports(Payment payment, EffectKey effect) {
        return payment.facts().stream().filter(fact -> fact.reports(effect));
    }

    private static boolean isVoided(Payment payment, EffectKey effect) {
        return payment.entries().stream().anyMatch(entry -> entry.effect().equals(effect))
                || reports(payment, effect).anyMatch(fact -> fact.admission().state() == Fact.Admission.State.VOIDED);
    }

    private static boolean isIgnored(Payment payment, EffectKey effect) {
        Set<String> scopes = payment.carriers().stream()
                .filter(carrier -> carrier.key().equals(effect))
                .map(Payment.Carrier::scope)
                .collect(Collectors.toSet());
        return scopes.contains(Payment.IGNORED) && !scopes.contains(Payment.MAIN);
    }

    /** Statement rows remember the effect by this task, which a correction does not change. */
    private static TaskId firstTask(Payment payment, EffectKey effect) {
        Stream<TaskId> carriers = payment.entries().stream()
                .filter(entry -> entry.effect().equals(effect) && !entry.isReversal())
                .flatMap(entry -> payment.taskOf(entry).stream());
        return carriers.findFirst()
                .or(() -> payment.members().stream()
                        .filter(member -> reports(payment, effect)
                                .anyMatch(fact -> fact.eventId().equals(member.eventId())))
                        .map(Payment.Member::task)
                        .findFirst())
                .orElseGet(() -> lastTask(payment));
    }

    private static TaskId lastTask(Payment payment) {
        return payment.members().getLast().task();
    }
}
