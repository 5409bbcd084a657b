package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentIds;

/**
 * Finds, for the ledger's check, movements that two accounts of one provider have both entered. Example: a payment of
 * 50.00 was recovered from a statement at account {@code eu}, and its late webhook was booked again at {@code us}.
 * {@link SharedPayments} prevents that, but data from before it may have such pairs.
 */
final class DoubledEntries {
    /** The accounts at which the order still has this movement. An entry's key is {@code account:movement}. */
    private static final String DOUBLED = """
        SELECT account, provider FROM ledger_entry FORCE INDEX (k_order)
         WHERE order_id = ? AND SUBSTRING(COALESCE(corrects, effect_key), LENGTH(account) + 2) = ?
         GROUP BY account, provider
        HAVING SUM(delta_minor) <> 0
        """;

    private DoubledEntries() {}

    /** Looks only at payments with a recovered event, since only its account can be the wrong one. */
    static List<LedgerCheckStore.Difference> find(JdbcSession session, Map<String, Payment> byKey) throws SQLException {
        List<LedgerCheckStore.Difference> found = new ArrayList<>();
        for (Map.Entry<String, Payment> payment : byKey.entrySet()) {
            if (payment.getValue().facts().stream().anyMatch(SharedPayments::isRecovered)) {
                found.addAll(find(session, payment.getKey(), payment.getValue()));
            }
        }
        return found;
    }

    private static List<LedgerCheckStore.Difference> find(JdbcSession session, String key, Payment payment)
            throws SQLException {
        List<LedgerCheckStore.Difference> found = new ArrayList<>();
        for (Entry entry : EntryRules.standing(payment.entries()).values()) {
            if (entry.order().isEmpty()
                    || payment.facts().stream()
                            .noneMatch(fact -> SharedPayments.isRecovered(fact) && fact.reports(entry.effect()))) {
                continue;
            }
            Map<String, String> providers = session.prepare(
                            DOUBLED,
                            IdColumns.column(entry.order()),
                            IdColumns.column(entry.effect().toString()))
                    .map(row -> row.text("account"), row -> PaymentIds.family(row.getString("provider")));
            String provider = providers.getOrDefault(entry.account(), "");
            providers.forEach((account, other) -> {
                if (!account.equals(entry.account())
                        && other.equals(provider)
                        && PaymentIds.areUniqueAcrossMerchants(provider)) {
                    found.add(new LedgerCheckStore.Difference(
                            key,
                            entry.order(),
                            List.of(Sentence.of(
                                    "check.booked-at-two-accounts",
                                    entry.amount().text(),
                                    entry.order(),
                                    entry.publicKey(),
                                    account + ":" + entry.effect(),
                                    entry.account()))));
                }
            });
        }
        return found;
    }
}
