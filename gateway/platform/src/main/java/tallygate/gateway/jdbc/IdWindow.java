package tallygate.gateway.jdbc;

import java.sql.SQLException;

/** The next range of ids in a scan by primary key, from a query with the columns {@code last_id} and {@code total}. */
public record IdWindow(long lastId, int rows) {
    public static IdWindow read(Row row) throws SQLException {
        return new IdWindow(row.getLong("last_id"), row.getInt("total"));
    }

    public boolean isEmpty() {
        return rows == 0;
    }
}
