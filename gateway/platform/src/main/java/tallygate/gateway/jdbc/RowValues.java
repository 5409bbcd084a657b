package tallygate.gateway.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads nullable columns. */
public final class RowValues {
    private static final byte[] NOTHING = {};

    private RowValues() {}

    public static byte[] bytes(ResultSet row, int column) throws SQLException {
        byte @Nullable [] held = row.getBytes(column);
        return held == null ? NOTHING : held;
    }

    public static OptionalLong amount(ResultSet row, int column) throws SQLException {
        long amount = row.getLong(column);
        return row.wasNull() ? OptionalLong.empty() : OptionalLong.of(amount);
    }
}
