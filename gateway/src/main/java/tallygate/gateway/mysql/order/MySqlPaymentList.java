package tallygate.gateway.mysql.order;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.EffectKind;
import tallygate.callback.provider.read.Amounts;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.order.PaymentLineReader.Hit;
import tallygate.gateway.mysql.task.LongIds;
import tallygate.gateway.order.PaymentLine;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.LedgerRow;
import tallygate.gateway.payment.LedgerStore.Cursor;

/** Walks the entries backwards in time, a bounded window per call. */
public final class MySqlPaymentList implements PaymentList {
    private static final int WINDOW = 30_000;
    private static final Cursor NEWEST = new Cursor(Instant.parse("9999-01-01T00:00:00Z"), "");
    private static final Instant OLDEST = Instant.parse("1000-01-01T00:00:00Z");

    private static final String SELECT = """
        SELECT occurred_at, effect_key, account, provider, payment_id, order_id, kind, delta_minor, currency, overlong
          FROM ledger_entry FORCE INDEX (%s)
        """;
    private static final String BEFORE = " occurred_at <= ? AND (occurred_at < ? OR effect_key < ?) ";
    private static final String NEWEST_FIRST = " ORDER BY occurred_at DESC, effect_key DESC ";

    private static final String WINDOW_END =
            "SELECT occurred_at, effect_key, overlong FROM ledger_entry FORCE INDEX (PRIMARY) WHERE" + BEFORE
                    + NEWEST_FIRST + "LIMIT 1 OFFSET " + WINDOW;

    /** An amount is compared in currencies of 0, 2 and 3 decimals; which of them an entry has is checked afterwards. */
    private static final String MATCHES =
            SELECT.formatted("PRIMARY") + "WHERE" + BEFORE + """
                AND occurred_at >= ? AND (occurred_at > ? OR effect_key >= ?) AND is_test = ?
                AND (LOCATE(?, LOWER(CONVERT(order_id USING utf8mb4)) COLLATE utf8mb4_bin) > 0 OR payment_id = ? OR ABS(delta_minor) IN (?, ?, ?))
                """ + NEWEST_FIRST + "LIMIT ?";

    private static final String ALL = SELECT.formatted("PRIMARY") + "WHERE" + BEFORE
            + "AND occurred_at >= ? AND (occurred_at > ? OR effect_key >= ?) AND is_test = ?" + NEWEST_FIRST
            + "LIMIT ?";

    private static final String BY_PREFIX = SELECT.formatted("k_order")
            + "WHERE order_id >= ? AND order_id < CONCAT(?, X'FF') AND is_test = ? ORDER BY order_id LIMIT ?";

    private final Transactor database;

    public MySqlPaymentList(Transactor database) {
        this.database = database;
    }

    @Override
    public Found search(String text, boolean isTest, Optional<Cursor> after, int limit) {
        return database.read("search payments", session -> {
            Cursor from = after.orElse(NEWEST);
            Optional<Cursor> end = session.prepare(WINDOW_END, from.time(), from.time(), key(from))
                    .first(row -> new Cursor(row.instant("occurred_at"), LongIds.text(row, "effect_key")));
            List<Hit> hits = scan(session, text, isTest, from, end.orElse(new Cursor(OLDEST, "")), limit);
            Optional<Cursor> next = hits.size() < limit
                    ? end
                    : Optional.of(
                            new Cursor(hits.getLast().time(), hits.getLast().effectKey()));
            List<PaymentLine> lines = text.isEmpty()
                    ? begunAmong(session, hits)
                    : matching(session, text, isTest, hits, after.isEmpty() ? limit : 0);
            return new Found(
                    lines.stream()
                            .sorted(Comparator.comparing(PaymentLine::time).reversed())
                            .toList(),
                    next);
        });
    }

    private static byte[] key(Cursor cursor) {
        return IdColumns.column(cursor.effectKey());
    }

    private static List<Hit> scan(JdbcSession session, String text, boolean isTest, Cursor from, Cursor end, int limit)
            throws SQLException {
        List<Object> values =
                new ArrayList<>(List.of(from.time(), from.time(), key(from), end.time(), end.time(), key(end), isTest));
        if (!text.isEmpty()) {
            values.addAll(List.of(
                    text.toLowerCase(Locale.ROOT),
                    IdColumns.column(text),
                    minor(text, 0),
                    minor(text, 2),
                    minor(text, 3)));
        }
        values.add(limit);
        return session.prepare(text.isEmpty() ? ALL : MATCHES, values.toArray()).list(MySqlPaymentList::hit);
    }

    /** A payment stands on the page of its first entry, so a later refund does not list it again. */
    private static List<PaymentLine> begunAmong(JdbcSession session, List<Hit> hits) throws SQLException {
        Set<Instant> times = hits.stream().map(Hit::time).collect(Collectors.toSet());
        return new PaymentLineReader(session)
                .read(hits).stream().filter(line -> times.contains(line.time())).toList();
    }

    private static List<PaymentLine> matching(
            JdbcSession session, String text, boolean isTest, List<Hit> candidates, int byPrefix) throws SQLException {
        String lower = text.toLowerCase(Locale.ROOT);
        Set<Hit> hits = candidates.stream()
                .filter(hit -> hit.order().toLowerCase(Locale.ROOT).contains(lower)
                        || hit.paymentId().equals(text)
                        || hasAmount(hit, text))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (byPrefix > 0) {
            for (String spelling : new LinkedHashSet<>(List.of(text, lower, text.toUpperCase(Locale.ROOT)))) {
                byte[] prefix = spelling.getBytes(StandardCharsets.UTF_8);
                hits.addAll(session.prepare(BY_PREFIX, prefix, prefix, isTest, byPrefix)
                        .list(MySqlPaymentList::hit));
            }
        }
        return new PaymentLineReader(session).read(List.copyOf(hits));
    }

    private static boolean hasAmount(Hit hit, String text) {
        return Math.abs(hit.amount().minor())
                == minor(text, Amounts.isoDecimals(hit.amount().currency()).orElse(0));
    }

    /** @return -1 if the text is no amount with at most so many decimals; a comma counts as the decimal point before one or two digits */
    private static long minor(String text, int decimals) {
        String plain = text.replaceFirst(",(?=\\d{1,2}$)", ".").replace(",", "");
        if (!plain.matches("\\d{1,15}(\\.\\d{1,3})?")) {
            return -1;
        }
        BigDecimal minor = new BigDecimal(plain).movePointRight(decimals).stripTrailingZeros();
        return minor.scale() > 0 ? -1 : minor.longValueExact();
    }

    @Override
    public List<PaymentLine> of(List<LedgerRow> entries) {
        List<Hit> hits = entries.stream()
                .map(row -> new Hit(
                        row.time(),
                        row.effectKey(),
                        row.account(),
                        row.provider(),
                        row.paymentId(),
                        row.order(),
                        row.kind(),
                        row.amount()))
                .toList();
        return hits.isEmpty()
                ? List.of()
                : database.read("read payments", session -> new PaymentLineReader(session).read(hits));
    }

    private static Hit hit(Row row) throws SQLException {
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
