package tallygate.gateway.order;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.payment.Purchase;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.task.EffectKeys;

/**
 * Reads an order's payments from the ledger, each with what was paid and what is left after refunds. The callers use
 * them to find an order that was paid twice or should not have been paid. Renewals of subscriptions are left out, since
 * they rightly pay the same order again.
 */
public final class Purchases {
    private static final String ENTRIES = """
        SELECT e.account, COALESCE(e.corrects, e.effect_key) AS effect, e.payment_id, e.delta_minor, e.currency, e.occurred_at,
               e.task_id, COALESCE(t.biz_type, '') AS biz_type, COALESCE(t.event_type, '') AS event_type
          FROM ledger_entry e FORCE INDEX (k_order) LEFT JOIN async_task t ON t.id = e.task_id
         WHERE e.order_id = ? AND e.is_test <= ? AND e.delta_minor <> 0
         ORDER BY e.occurred_at, e.corrects IS NOT NULL, e.effect_key
        """;

    private record Line(
            String account, EffectKey effect, String payment, Money amount, Instant time, long task, boolean mayRecur) {
        /**
         * Groups lines by payment id and currency. The account is left out, because two accounts can share a payment.
         */
        List<String> key() {
            return List.of(payment.isEmpty() ? effect.reference() : payment, amount.currency());
        }
    }

    private Purchases() {}

    /** The account that was paid first comes first, and its payments are in the order of the provider's clock. */
    public static List<Purchase> of(JdbcSession session, byte[] order, boolean countsTests) throws SQLException {
        Map<List<String>, List<Line>> byPayment = session
                .prepare(ENTRIES, order, countsTests)
                .list(row -> new Line(
                        row.text("account"),
                        EffectKey.parse(EffectKeys.effect(row.text("effect"))),
                        row.text("payment_id"),
                        new Money(row.getLong("delta_minor"), row.getString("currency")),
                        row.instant("occurred_at"),
                        row.getLong("task_id"),
                        Subscriptions.mayRecur(row.text("biz_type"), row.text("event_type"))))
                .stream()
                .collect(Collectors.groupingBy(Line::key, LinkedHashMap::new, Collectors.toList()));
        List<Purchase> purchases = new ArrayList<>();
        List<Line> unlinked = new ArrayList<>();
        for (List<Line> lines : byPayment.values()) {
            List<Line> collected =
                    lines.stream().filter(line -> line.effect().collects()).toList();
            if (collected.isEmpty()) {
                unlinked.addAll(lines);
            } else if (sum(collected) > 0) {
                Line first = collected.getFirst();
                var purchase = new Purchase(
                        first.account(),
                        first.key().getFirst(),
                        first.effect(),
                        first.task(),
                        first.time(),
                        first.amount().withMinor(sum(collected)),
                        Math.max(0, sum(lines)));
                if (!isRenewal(session, purchase, collected)) {
                    purchases.add(purchase);
                }
            }
        }
        deduct(unlinked, purchases);
        Map<String, Long> firstTask =
                purchases.stream().collect(Collectors.toMap(Purchase::account, Purchase::task, Math::min));
        purchases.sort(Comparator.comparing((Purchase one) -> firstTask.getOrDefault(one.account(), 0L)));
        return purchases;
    }

    private static boolean isRenewal(JdbcSession session, Purchase purchase, List<Line> lines) throws SQLException {
        return lines.stream().anyMatch(Line::mayRecur)
                || LedgerStore.intactPayments(session, purchase.account(), List.of(purchase.id())).stream()
                        .flatMap(payment -> payment.facts().stream())
                        .anyMatch(fact -> Subscriptions.isRecurring(fact.keys()));
    }

    /** A refund that names only the order comes off the newest payments. */
    private static void deduct(List<Line> unlinked, List<Purchase> purchases) {
        Map<String, Long> open = unlinked.stream()
                .collect(Collectors.toMap(
                        line -> line.amount().currency(), line -> -line.amount().minor(), Long::sum));
        for (int i = purchases.size() - 1; i >= 0; i--) {
            Purchase purchase = purchases.get(i);
            long part = Math.clamp(open.getOrDefault(purchase.paid().currency(), 0L), 0, purchase.leftMinor());
            open.merge(purchase.paid().currency(), -part, Long::sum);
            purchases.set(i, purchase.withLeft(purchase.leftMinor() - part));
        }
    }

    private static long sum(List<Line> lines) {
        return lines.stream().mapToLong(line -> line.amount().minor()).sum();
    }
}
