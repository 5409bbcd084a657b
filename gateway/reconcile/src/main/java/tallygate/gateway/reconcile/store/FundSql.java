package tallygate.gateway.reconcile.store;

import tallygate.gateway.jdbc.MultiRowSql;

/**
 * The SQL of {@link FundStore}. {@code fund_row} holds the movements of the merchant's balance at WeChat Pay or Alipay.
 * Its {@code flow} is the movement's own id, and {@code business} the id of its payment or refund. {@link #MOVED} sums
 * those movements by that id, and the {@code BOOKED} queries sum the payments and refunds in {@code statement_row} by
 * the same id, for comparison.
 */
final class FundSql {

    static final MultiRowSql ADD = MultiRowSql.of("""
        INSERT INTO fund_row (file_id, line, source, bill_day, flow, business, order_no, kind, amount_minor, balance_minor,
                              currency, occurred_at)
        VALUES (…)
        ON DUPLICATE KEY UPDATE line = line
        """, "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");

    static final String ROWS = """
        SELECT r.file_id, r.line, r.kind, r.flow, r.business, r.amount_minor, r.balance_minor, r.currency, r.occurred_at
          FROM fund_row r FORCE INDEX (k_day)
         WHERE r.source = ? AND r.bill_day = ? AND (r.file_id > ? OR r.file_id = ? AND r.line > ?)
         ORDER BY r.file_id, r.line
         LIMIT ?
        """;

    static final String SUMS = "SELECT kind, SUM(amount_minor) AS sum_minor FROM fund_row FORCE INDEX (k_day)"
            + " WHERE source = ? AND bill_day = ? GROUP BY kind";

    static final String TRANSFERS = """
        SELECT file_id, line, kind, flow, business, amount_minor, balance_minor, currency, occurred_at
          FROM fund_row FORCE INDEX (k_day)
         WHERE source = ? AND bill_day = ? AND kind NOT IN ({row.pay}, {row.refund}, {row.fee})
         ORDER BY file_id, line
        """;

    static final MultiRowSql MOVED = MultiRowSql.of("""
        SELECT business, kind, SUM(amount_minor) AS sum_minor, COUNT(*) AS total
          FROM fund_row FORCE INDEX (k_business)
         WHERE source = ? AND kind IN ({row.pay}, {row.refund}, {row.fee}) AND business IN ((…))
         GROUP BY business, kind
        """, "?");

    private static final String BOOKED =
            ", kind, SUM(net) AS net_sum, SUM(fee) AS fee_sum, COUNT(*) AS total, COUNT(net) AS with_net, COUNT(fee)"
                    + " AS with_fee, MAX(currency) AS any_currency FROM statement_row";

    static final MultiRowSql BOOKED_BY_TRANSACTION = MultiRowSql.of(
            "SELECT txn AS business" + BOOKED
                    + " FORCE INDEX (k_txn) WHERE source = ? AND kind IN ({row.pay}, {row.refund}) AND txn IN"
                    + " ((…)) GROUP BY txn, kind",
            "?");

    static final MultiRowSql BOOKED_BY_PAYMENT = MultiRowSql.of(
            "SELECT original AS business" + BOOKED
                    + " FORCE INDEX (k_original) WHERE source = ? AND kind = {row.refund} AND original IN ((…)) GROUP"
                    + " BY original, kind",
            "?");

    private FundSql() {}
}
