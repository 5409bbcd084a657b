package tallygate.gateway.order;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.order.PaymentSummary.Movement;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.LedgerRow.Delivery;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.LongIds;

/**
 * Turns the ledger entries that a search has found (<em>hits</em>) into lines of the payment list. Each line shows the
 * whole payment of a hit: all its entries, and the state of their delivery on each route. A payment whose record is
 * missing or damaged is shown from its hits alone, and marked as damaged.
 */
final class PaymentLineReader {
    private static final MultiRowSql TASKS = MultiRowSql.of(
            "SELECT id, route, status, wait_reason, payment_flags, is_resend FROM async_task WHERE id IN ((…))", "?");

    /** A row of {@code ledger_entry}. */
    record Hit(
            Instant time,
            String effectKey,
            String account,
            String provider,
            String paymentId,
            String order,
            EffectKind kind,
            Money amount) {
        /** Takes the name of an index. */
        static final String SELECT = """
            SELECT occurred_at, effect_key, account, provider, payment_id, order_id, kind, delta_minor, currency, is_test, overlong
              FROM ledger_entry FORCE INDEX (%s)
            """;

        /** An entry that names no payment, such as some adjustments, is stored under its effect. */
        String storedId() {
            return paymentId.isEmpty()
                    ? EntryRules.correctedEffect(EffectKey.parse(EffectKeys.effect(effectKey)))
                            .lookupKey()
                    : paymentId;
        }

        static Hit read(Row row) throws SQLException {
            return new Hit(
                    row.instant("occurred_at"),
                    LongIds.text(row, "effect_key"),
                    LongIds.text(row, "account"),
                    row.getString("provider"),
                    LongIds.text(row, "payment_id"),
                    LongIds.text(row, "order_id"),
                    EffectKind.of(row.getString("kind")).orElseThrow(),
                    new Money(row.getLong("delta_minor"), row.getString("currency")));
        }
    }

    private record Id(String account, String paymentId) {}

    private record RouteDelivery(String route, Delivery delivery, boolean isForwarded) {}

    private final JdbcSession session;

    PaymentLineReader(JdbcSession session) {
        this.session = session;
    }

    /** One line per payment, in the order of the hits. */
    List<PaymentLine> read(List<Hit> hits) throws SQLException {
        return read(hits, _ -> true);
    }

    /** Leaves out a hand booking whose money a provider's payment has taken over, since that has a line of its own. */
    List<PaymentLine> readForList(List<Hit> hits) throws SQLException {
        return read(hits, payment -> !isReplacedElsewhere(payment));
    }

    /** A hand booking without a reference is a payment of its own, and reports nothing once it is replaced. */
    private static boolean isReplacedElsewhere(Payment payment) {
        return payment.facts().stream()
                .allMatch(fact -> fact.isAdjustment() && fact.report().isEmpty());
    }

    private List<PaymentLine> read(List<Hit> hits, Predicate<Payment> isWanted) throws SQLException {
        Map<Id, List<Hit>> byPayment = hits.stream()
                .collect(Collectors.groupingBy(
                        hit -> new Id(hit.account(), hit.storedId()), LinkedHashMap::new, Collectors.toList()));
        Map<Id, Payment> payments = payments(byPayment.keySet());
        Map<TaskId, RouteDelivery> tasks = tasks(payments.values().stream()
                .flatMap(payment -> Stream.concat(
                        payment.carriers().stream().flatMap(carrier -> carrier.task().stream()),
                        refundNotices(payment, 1)))
                .distinct()
                .toList());
        Set<Payment> listed = new HashSet<>();
        List<PaymentLine> lines = new ArrayList<>();
        byPayment.forEach((id, own) -> {
            Payment payment = payments.get(id);
            if (payment == null || payment.entries().isEmpty()) {
                lines.add(fromRows(own));
            } else if (isWanted.test(payment) && listed.add(payment)) {
                lines.add(line(own.getFirst(), payment, tasks));
            }
        });
        return lines;
    }

    private Map<Id, Payment> payments(Set<Id> ids) throws SQLException {
        Map<Id, Payment> payments = new HashMap<>();
        for (var account : ids.stream()
                .collect(Collectors.groupingBy(Id::account, Collectors.mapping(Id::paymentId, Collectors.toList())))
                .entrySet()) {
            load(account.getKey(), account.getValue(), payments);
        }
        return payments;
    }

    /** Leaves out a damaged payment, which the ledger's check reports, so that the others are still listed. */
    private void load(String account, List<String> ids, Map<Id, Payment> into) throws SQLException {
        try {
            LedgerStore.payments(session, account, ids)
                    .forEach((id, payment) -> into.put(new Id(account, id), payment.periodOf(id)));
        } catch (IllegalArgumentException _) {
            if (ids.size() > 1) {
                load(account, ids.subList(0, ids.size() / 2), into);
                load(account, ids.subList(ids.size() / 2, ids.size()), into);
            }
        }
    }

    private Map<TaskId, RouteDelivery> tasks(List<TaskId> ids) throws SQLException {
        Map<TaskId, RouteDelivery> tasks = new HashMap<>();
        Batches.forEach(session, TASKS, ids, row -> {
            Delivery delivery = LedgerStore.delivery(row);
            boolean isOriginal = (row.getInt("payment_flags") & PaymentFlag.ORIGINAL_FORMAT.bit()) != 0;
            tasks.put(
                    new TaskId(row.getLong("id")),
                    new RouteDelivery(row.getString("route"), delivery, isOriginal && delivery != Delivery.IGNORED));
        });
        return tasks;
    }

    private static PaymentLine line(Hit hit, Payment payment, Map<TaskId, RouteDelivery> tasks) {
        List<Entry> entries = payment.entries();
        Collection<Entry> standing = EntryRules.standing(entries).values();
        return new PaymentLine(
                (standing.isEmpty() ? entries : standing)
                        .stream()
                                .map(Entry::time)
                                .min(Comparator.naturalOrder())
                                .orElseThrow(),
                hit.account(),
                hit.provider(),
                hit.paymentId(),
                entries.getLast().order(),
                entries.stream()
                        .map(entry -> new Movement(
                                entry.time(),
                                entry.key().kind().orElseThrow(),
                                entry.amount(),
                                entry.order(),
                                deliveries(payment, entry, tasks),
                                false))
                        .toList(),
                payment.taskIds().reversed().stream().filter(tasks::containsKey).findFirst());
    }

    /** By route, the state of the task that carries the entry, or {@code MANUAL} if an operator must book it there. */
    private static Map<String, Delivery> deliveries(Payment payment, Entry entry, Map<TaskId, RouteDelivery> tasks) {
        Map<String, Delivery> routes = new HashMap<>();
        for (Payment.Carrier carrier : payment.carriers()) {
            if (carrier.key().equals(entry.key())
                    && !carrier.scope().equals(Payment.IGNORED)
                    && !onlyRestates(payment, entry, carrier.scope(), tasks)) {
                carrier.task()
                        .flatMap(task -> Optional.ofNullable(tasks.get(task)).or(() -> expired(payment, task)))
                        .ifPresent(found -> routes.put(found.route(), found.delivery()));
                if (carrier.isLeftToOperator() && entry.amount().minor() != 0) {
                    payment.members().reversed().stream()
                            .filter(member -> member.scope().equals(carrier.scope()))
                            .findFirst()
                            .ifPresent(member -> routes.put(member.route(), Delivery.MANUAL));
                }
            }
        }
        if (entry.key().is(EffectKind.REFUNDED) && !entry.isCorrection()) {
            // A shop's plugin may take only the refunded total, such as Stripe's charge.refunded, which carries no
            // entry.
            long refunded = -payment.entries().subList(0, payment.entries().indexOf(entry) + 1).stream()
                    .filter(earlier -> earlier.key().is(EffectKind.REFUNDED)
                            || earlier.key().is(EffectKind.REFUND_REVERSED))
                    .mapToLong(earlier -> earlier.amount().minor())
                    .sum();
            refundNotices(payment, refunded)
                    .flatMap(task -> Stream.ofNullable(tasks.get(task)))
                    .filter(RouteDelivery::isForwarded)
                    .forEach(found -> routes.putIfAbsent(found.route(), found.delivery()));
        }
        return routes;
    }

    /**
     * Whether the entry is one of the two by which a provider's event replaces a hand booking that the route was sent. The
     * receiver has that money by delivery, and needs neither of them.
     */
    private static boolean onlyRestates(Payment payment, Entry entry, String scope, Map<TaskId, RouteDelivery> tasks) {
        if (payment.facts().stream().noneMatch(Fact::isAdjustment)) {
            return false;
        }
        BiPredicate<EffectKey, Delivery> hasEnded = (key, delivery) -> payment.carrier(scope, key)
                .flatMap(Payment.Carrier::task)
                .map(tasks::get)
                .filter(task -> task.delivery() == delivery)
                .isPresent();
        return payment.entries().stream()
                .filter(reversal -> reversal.isReversal()
                        && payment.carrier(scope, reversal.key())
                                .filter(Payment.Carrier::isLeftToOperator)
                                .isPresent()
                        && hasEnded.test(EffectKey.parse(reversal.reverses()), Delivery.DELIVERED))
                .anyMatch(reversal -> (isReplacedElsewhere(payment) && entry.equals(reversal))
                        || payment.entries().stream()
                                .filter(event -> event.order().equals(reversal.order())
                                        && event.amount().minor()
                                                == -reversal.amount().minor()
                                        && hasEnded.test(event.key(), Delivery.RESOLVED))
                                .anyMatch(event -> entry.equals(event) || entry.equals(reversal)));
    }

    /** The tasks of the events that announce a refunded total of at least this much. */
    private static Stream<TaskId> refundNotices(Payment payment, long totalMinor) {
        return payment.facts().stream()
                .filter(fact -> fact.announcement().direction() == Announcement.Direction.OUT
                        && !fact.announcement().isDispute()
                        && fact.announcement().totalMinor() >= totalMinor)
                .flatMap(fact -> payment.members().stream()
                        .filter(member -> member.eventId().equals(fact.eventId())))
                .map(Payment.Member::task);
    }

    private static Optional<RouteDelivery> expired(Payment payment, TaskId task) {
        return payment.members().stream()
                .filter(member -> member.task().equals(task))
                .map(member -> new RouteDelivery(member.route(), Delivery.EXPIRED, false))
                .findFirst();
    }

    private static PaymentLine fromRows(List<Hit> rows) {
        Hit first = Collections.min(rows, Comparator.comparing(Hit::time));
        return new PaymentLine(
                first.time(),
                first.account(),
                first.provider(),
                first.paymentId(),
                first.order(),
                rows.stream()
                        .map(row -> new Movement(row.time(), row.kind(), row.amount(), row.order(), Map.of(), true))
                        .toList(),
                Optional.empty());
    }
}
