package tallygate.gateway.reconcile.statement;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.Map;

/**
 * The mapping of a custom table.
 *
 * @param columns column names by role; transaction, time and amount are required
 * @param kinds by the value of the kind column; without that column, negative amounts are refunds
 * @param currency for rows that name none; may be empty
 * @param timePattern a DateTimeFormatter pattern; empty to detect the format
 */
public record CsvMapping(
        Map<String, String> columns,
        Map<String, RowKind> kinds,
        Unit unit,
        String currency,
        Charset charset,
        char separator,
        String timePattern,
        ZoneId zone) {
    /** The unit of the amount columns. */
    public enum Unit {
        /** Euros, yuan or yen. */
        MAJOR,
        /** Cents, fen, yen: whole numbers by ISO 4217. */
        MINOR,
        /** Hundredths in every currency. */
        HUNDREDTHS
    }

    public CsvMapping {
        columns = Map.copyOf(columns);
        kinds = Map.copyOf(kinds);
        for (String needed : new String[] {"transaction", "time", "amount"}) {
            if (!columns.containsKey(needed)) {
                throw new IllegalArgumentException("the mapping names no column for " + needed);
            }
        }
        if (currency.isEmpty() && !columns.containsKey("currency")) {
            throw new IllegalArgumentException("the mapping names neither a currency nor a column for it");
        }
    }

    /** Empty if the role is not mapped. */
    public String column(String role) {
        return columns.getOrDefault(role, "");
    }
}
