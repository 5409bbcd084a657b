package tallygate.gateway.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import tallygate.gateway.encryption.Compression;

/** Lets a test's SQL read and damage {@code payment.state} as JSON, however large the records are. */
public final class PaymentRecords {
    private static final Pattern NAMES_STATE = Pattern.compile("(?s)(?=.*\\bpayment\\b)(?=.*\\bstate\\b)");

    private PaymentRecords() {}

    /** Stores every record uncompressed if the SQL names that column. */
    public static void decompressFor(String sql, Statement database) throws SQLException {
        if (!NAMES_STATE.matcher(sql).lookingAt()) {
            return;
        }
        List<String> updates = new ArrayList<>();
        try (ResultSet row =
                database.executeQuery("SELECT id, state FROM payment WHERE compression = 1 AND state IS NOT NULL")) {
            while (row.next()) {
                updates.add("UPDATE payment SET compression = 0, state = x'%s' WHERE id = %d"
                        .formatted(
                                HexFormat.of().formatHex(Compression.decompress(Compression.ZSTD, row.getBytes(2))),
                                row.getLong(1)));
            }
        }
        for (String update : updates) {
            database.execute(update);
        }
    }
}
