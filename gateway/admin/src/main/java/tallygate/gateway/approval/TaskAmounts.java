package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;

/** Tells an approver the amounts and orders that a request is about. */
final class TaskAmounts {
    private static final int ORDERS_MAX = 3;
    private static final int ORDER_LENGTH_MAX = 100;
    private static final MultiRowSql STATED = MultiRowSql.of(
            "SELECT biz_id, effect_key, amount_minor, currency, payment_flags, payment_facts FROM async_task WHERE id"
                    + " IN ((…)) AND amount_minor IS NOT NULL",
            "?");

    private TaskAmounts() {}

    /**
     * What the tasks' events state, once per movement; empty for tasks without one. Money in and money out are added up
     * separately, since a payment and its full refund would otherwise read as nothing.
     */
    static Sentence summary(JdbcSession session, List<TaskId> tasks) throws SQLException {
        List<Money> in = new ArrayList<>();
        List<Money> out = new ArrayList<>();
        List<String> orders = new ArrayList<>();
        Set<String> movements = new HashSet<>();
        Batches.forEach(session, STATED, tasks, row -> {
            String effect = PaymentColumns.read(row).ledger().effect();
            // A reversal names the movement that it undoes, so only its own key has its direction.
            boolean goesOut = EffectKeys.kind(row.text("effect_key"))
                            .map(EffectKind::sign)
                            .orElseGet(() -> EffectKey.parse(effect).sign())
                    < 0;
            if (effect.isEmpty() || movements.add(goesOut + " " + effect)) {
                long minor = row.getLong("amount_minor");
                (goesOut ? out : in).add(new Money(goesOut ? -minor : minor, row.getString("currency")));
            }
            orders.add(row.text("biz_id"));
        });
        String sums = Stream.of(in, out)
                .filter(direction -> !direction.isEmpty())
                .map(Money::sums)
                .collect(Collectors.joining(", "));
        return sums.isEmpty() ? Sentence.verbatim("") : Sentence.of("effect.stated", sums, orders(orders));
    }

    static String orders(List<String> orders) {
        List<String> named = orders.stream()
                .filter(order -> !order.isEmpty())
                .distinct()
                .sorted()
                .toList();
        if (named.isEmpty()) {
            return "–";
        }
        return named.stream()
                        .limit(ORDERS_MAX)
                        .map(order -> TextColumns.truncate(order, ORDER_LENGTH_MAX))
                        .collect(Collectors.joining(", "))
                + (named.size() > ORDERS_MAX ? ", …" : "");
    }
}
