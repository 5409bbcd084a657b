package tallygate.gateway.local;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.callback.handler.OutcomeProbe.Answer;
import tallygate.callback.handler.ShopBalance;
import tallygate.gateway.task.work.OrderQuery.Reply;

/**
 * Reads the rows of the operator's query on the shop's database, which asks whether an order is paid or for its
 * balance.
 *
 * <p>No row, NULL, false or 0 is a no. True, 1 or a Unix time (as from a column {@code paid_at}) in every row is a
 * clear yes. Any other yes is <em>unclear</em>: a 3 may be a status that does not mean paid, and rows may disagree. An
 * unclear yes raises an alert about the query. It closes the report that the query's own no has opened, but unlike a
 * clear yes no other report that the shop may lack the payment.
 */
final class ProbeResult {
    /** A yes with this many rows is unclear, because further rows are not read. */
    static final int ROWS_MAX = 1_000;

    /** The years 2001 to 2096, in seconds. */
    private static final double UNIX_TIME_MIN = 1e9;

    private static final double UNIX_TIME_MAX = 4e9;

    /** The warning of MySQL and MariaDB that they have cut a text to fit another type. It quotes the text's start. */
    private static final int TRUNCATED_WRONG_VALUE = 1292;

    private static final int QUOTED_CHARS = 32;

    private enum Cell {
        NULL,
        FALSE,
        TRUE,
        OTHER_NUMBER,
        UNREADABLE
    }

    private ProbeResult() {}

    /** Runs the query. Its first row decides between yes and no. No value is quoted, since it may be a customer's data. */
    static Reply read(PreparedStatement query, String parameter) throws SQLException {
        List<Cell> cells = new ArrayList<>();
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                cells.add(firstColumn(rows));
            }
        }
        if (cells.isEmpty()) {
            return new Reply(Answer.NOT_APPLIED, "no row");
        }
        return switch (cells.getFirst()) {
            case NULL -> new Reply(Answer.NOT_APPLIED, "NULL");
            case FALSE -> new Reply(Answer.NOT_APPLIED, "false");
            case UNREADABLE ->
                throw new SQLDataException("the first column is neither a boolean nor a number", "42804");
            case TRUE, OTHER_NUMBER -> {
                requireWholeParameter(query, parameter);
                boolean isClear = cells.size() < ROWS_MAX && cells.stream().allMatch(Cell.TRUE::equals);
                yield new Reply(Answer.APPLIED, Sentence.verbatim("true"), !isClear);
            }
        };
    }

    /** Runs the query. No row is a balance of 0. */
    static ShopBalance readBalance(PreparedStatement query, String order) throws SQLException {
        String value;
        try (ResultSet rows = query.executeQuery()) {
            if (!rows.next()) {
                return new ShopBalance.Amount(0);
            }
            value = rows.getString(1);
            if (rows.next()) {
                return new ShopBalance.Failed(Sentence.of("outcome.probe.several-rows"));
            }
        }
        requireWholeParameter(query, order);
        return value == null ? new ShopBalance.Null() : ShopBalance.parse(value);
    }

    private static Cell firstColumn(ResultSet rows) throws SQLException {
        Object value = rows.getObject(1);
        return switch (value) {
            case null -> Cell.NULL;
            case Boolean flag when !flag -> Cell.FALSE;
            // MySQL's driver reads TINYINT(1) as a boolean, although shops keep status numbers in it.
            case Boolean _ -> number(rows.getString(1)) == Cell.OTHER_NUMBER ? Cell.OTHER_NUMBER : Cell.TRUE;
            case Number _, String _ -> number(value.toString());
            default -> Cell.UNREADABLE;
        };
    }

    private static Cell number(String text) {
        try {
            double value = new BigDecimal(text.strip()).doubleValue();
            if (value == 0) {
                return Cell.FALSE;
            }
            return value == 1 || isUnixTime(value) || isUnixTime(value / 1_000) ? Cell.TRUE : Cell.OTHER_NUMBER;
        } catch (NumberFormatException _) {
            return Cell.UNREADABLE;
        }
    }

    private static boolean isUnixTime(double seconds) {
        return seconds >= UNIX_TIME_MIN && seconds < UNIX_TIME_MAX;
    }

    /** Compared with a numeric column, {@code 2026-5000} finds order 2026. Other truncated values are the query's own business. */
    private static void requireWholeParameter(PreparedStatement query, String parameter) throws SQLException {
        String quoted =
                "'" + (parameter.length() < QUOTED_CHARS ? parameter + "'" : parameter.substring(0, QUOTED_CHARS));
        for (SQLWarning warning = query.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            if (warning.getErrorCode() == TRUNCATED_WRONG_VALUE
                    && String.valueOf(warning.getMessage()).contains(quoted)) {
                throw new SQLDataException(
                        "the database truncated " + parameter
                                + " to a number and answered for another order; compare it with a text column",
                        "22007");
            }
        }
    }
}
