package tallygate.gateway.jdbc;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/** The current row of a query, read by column name. A mapper or handler must not keep it. */
public final class Row implements AutoCloseable {
    /** Converts a row to a value. */
    @FunctionalInterface
    public interface Mapper<T> {
        T map(Row row) throws SQLException;
    }

    /** Consumes a row. */
    @FunctionalInterface
    public interface Handler {
        void accept(Row row) throws SQLException;
    }

    private final ResultSet results;

    Row(ResultSet results) {
        this.results = results;
    }

    /** Moves to the next row of {@link Params#rows}. */
    public boolean next() throws SQLException {
        return results.next();
    }

    @Override
    public void close() throws SQLException {
        results.close();
    }

    /** For {@link #results}. */
    public int position(String column) throws SQLException {
        return results.findColumn(column);
    }

    /** For the column groups that hot statements read by position. */
    public ResultSet results() {
        return results;
    }

    public boolean has(String column) throws SQLException {
        return results.getObject(column) != null;
    }

    public long getLong(String column) throws SQLException {
        return results.getLong(column);
    }

    public int getInt(String column) throws SQLException {
        return results.getInt(column);
    }

    public boolean getBoolean(String column) throws SQLException {
        return results.getBoolean(column);
    }

    /** Null for NULL, as in JDBC. */
    public String getString(String column) throws SQLException {
        return results.getString(column);
    }

    /** Null for NULL, as in JDBC. */
    public byte[] getBytes(String column) throws SQLException {
        return results.getBytes(column);
    }

    /** Empty for NULL. */
    public byte[] bytes(String column) throws SQLException {
        return RowValues.bytes(results, results.findColumn(column));
    }

    /** A binary or text column as UTF-8; empty for NULL. */
    public String text(String column) throws SQLException {
        return new String(bytes(column), StandardCharsets.UTF_8);
    }

    public Optional<String> optionalString(String column) throws SQLException {
        return Optional.ofNullable(results.getString(column));
    }

    public Optional<BigDecimal> optionalDecimal(String column) throws SQLException {
        return Optional.ofNullable(results.getBigDecimal(column));
    }

    public OptionalLong optionalLong(String column) throws SQLException {
        return RowValues.amount(results, results.findColumn(column));
    }

    public Instant instant(String column) throws SQLException {
        return Params.instant(results, results.findColumn(column));
    }

    public Optional<Instant> optionalInstant(String column) throws SQLException {
        return has(column) ? Optional.of(instant(column)) : Optional.empty();
    }

    public LocalDate date(String column) throws SQLException {
        return LocalDate.parse(results.getString(column));
    }

    public <T> Optional<T> optionalId(String column, LongFunction<T> type) throws SQLException {
        return has(column) ? Optional.of(type.apply(getLong(column))) : Optional.empty();
    }
}
