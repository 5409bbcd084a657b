package tallygate.gateway.jdbc;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.runtime.NumericId;

/**
 * Binds a statement's parameters in order. JDBC retains earlier bindings, so unchanged values, which are most, are
 * skipped.
 *
 * <p>Temporal types are deliberately unsupported: the driver mistakes MariaDB 10.x for MySQL 5.5 and drops
 * milliseconds.
 */
public final class Params {
    /** Marks a parameter whose value is in {@link #numbers}. */
    private static final Object NUMBER = new Object();

    private static final Object NULL_NUMBER = new Object();
    private static final Object NULL_TEXT = new Object();
    private static final Object NULL_BYTES = new Object();

    /** Limits the blobs that stay bound; otherwise each of the insert's 48 sizes would retain its last bodies. */
    private static final int KEPT_BYTES_MAX = 512 << 10;

    private final PreparedStatement statement;
    /** The value last bound to each parameter. */
    private @Nullable Object[] bound = new Object[8];

    private long[] numbers = new long[8];
    private int last;
    private long blobBytes;

    Params(PreparedStatement statement) {
        this.statement = statement;
    }

    /** Restarts binding at the first parameter. */
    Params fromFirst() {
        last = 0;
        blobBytes = 0;
        return this;
    }

    public Params add(long value) throws SQLException {
        int place = next();
        if (bound[place] != NUMBER || numbers[place] != value) {
            bound[place] = null;
            statement.setLong(last, value);
            numbers[place] = value;
            bound[place] = NUMBER;
        }
        return this;
    }

    public Params add(int value) throws SQLException {
        return add((long) value);
    }

    public Params add(OptionalLong value) throws SQLException {
        return value.isPresent() ? add(value.getAsLong()) : addNull(NULL_NUMBER, Types.BIGINT);
    }

    public Params add(String value) throws SQLException {
        int place = next();
        if (!value.equals(bound[place])) {
            bound[place] = null;
            statement.setString(last, value);
            bound[place] = value;
        }
        return this;
    }

    /** For VARCHAR columns that hold NULL for none. */
    public Params addOrNull(@Nullable String value) throws SQLException {
        return value == null ? addNull(NULL_TEXT, Types.VARCHAR) : add(value);
    }

    /** @param value must not be modified afterwards, since the next value is compared with it */
    public Params add(byte[] value) throws SQLException {
        return add(value, Types.VARBINARY);
    }

    /**
     * Binds opaque bytes as a blob. Otherwise they are sent as text, whose decoding is a twelfth of MariaDB's cost per
     * row.
     */
    public Params addBlob(byte @Nullable [] value) throws SQLException {
        if (value == null) {
            return addNull(NULL_BYTES, Types.VARBINARY);
        }
        blobBytes += value.length;
        return add(value, Types.LONGVARBINARY);
    }

    private Params add(byte[] value, int type) throws SQLException {
        int place = next();
        if (!(bound[place] instanceof byte[] before && Arrays.equals(value, before))) {
            bound[place] = null;
            statement.setObject(last, value, type);
            bound[place] = value;
        }
        return this;
    }

    public Params addOrNull(byte @Nullable [] value) throws SQLException {
        return value == null ? addNull(NULL_BYTES, Types.VARBINARY) : add(value);
    }

    /** Text for a VARBINARY column. */
    public Params addBytes(String value) throws SQLException {
        return add(value.getBytes(StandardCharsets.UTF_8));
    }

    /** As text, for {@code CAST(? AS DATETIME(3))} or a DATETIME(3) column. */
    public Params add(Instant value) throws SQLException {
        return add(text(value));
    }

    /**
     * Binds each value by its type: numbers, booleans, text, bytes, {@link Instant}, {@link LocalDate} and
     * {@link NumericId}. A {@link Duration} is bound for {@code INTERVAL ? MICROSECOND}, cut to milliseconds. Null and
     * empty optionals are NULL.
     */
    public Params addAll(@Nullable Object... values) throws SQLException {
        for (Object value : values) {
            addValue(value);
        }
        return this;
    }

    private Params addValue(@Nullable Object value) throws SQLException {
        return switch (value) {
            case null -> addNull(NULL_TEXT, Types.VARCHAR);
            case Long number -> add(number.longValue());
            case Integer number -> add(number.longValue());
            case Boolean flag -> add(flag ? 1 : 0);
            case String text -> add(text);
            case byte[] bytes -> add(bytes);
            case Instant time -> add(time);
            case Duration interval -> add(interval.toMillis() * 1000);
            case BigDecimal number -> add(number.toPlainString());
            case LocalDate day -> add(day.toString());
            case NumericId id -> add(id.value());
            case OptionalLong number -> add(number);
            case Optional<?> optional -> addValue(optional.orElse(null));
            default ->
                throw new IllegalArgumentException(
                        "cannot bind a " + value.getClass().getName());
        };
    }

    private Params addNull(Object kind, int type) throws SQLException {
        int place = next();
        if (!kind.equals(bound[place])) {
            bound[place] = null;
            statement.setNull(last, type);
            bound[place] = kind;
        }
        return this;
    }

    private int next() {
        if (last == bound.length) {
            bound = Arrays.copyOf(bound, 2 * last);
            numbers = Arrays.copyOf(numbers, 2 * last);
        }
        return last++;
    }

    /** {@code 2026-01-31 23:59:59.999}, of a year that has four digits. */
    public static String text(Instant value) {
        LocalDateTime at = LocalDateTime.ofEpochSecond(value.getEpochSecond(), value.getNano(), ZoneOffset.UTC);
        var text = new StringBuilder(23);
        digits(text, at.getYear(), 1000).append('-');
        digits(text, at.getMonthValue(), 10).append('-');
        digits(text, at.getDayOfMonth(), 10).append(' ');
        digits(text, at.getHour(), 10).append(':');
        digits(text, at.getMinute(), 10).append(':');
        digits(text, at.getSecond(), 10).append('.');
        return digits(text, at.getNano() / 1_000_000, 100).toString();
    }

    private static StringBuilder digits(StringBuilder to, int number, int highest) {
        for (int unit = highest; unit > 0; unit /= 10) {
            to.append((char) ('0' + number / unit % 10));
        }
        return to;
    }

    public static Instant instant(ResultSet row, int column) throws SQLException {
        return row.getObject(column, LocalDateTime.class).toInstant(ZoneOffset.UTC);
    }

    /** @return the number of rows changed, not merely matched */
    public int update() throws SQLException {
        int affected = statement.executeUpdate();
        if (blobBytes > KEPT_BYTES_MAX) {
            Arrays.fill(bound, null);
            statement.clearParameters();
        }
        return affected;
    }

    /** The generated key; see {@link JdbcSession#prepareForKey}. */
    public long key() throws SQLException {
        try (ResultSet keys = statement.getGeneratedKeys()) {
            if (!keys.next()) {
                throw new SQLException("the insert returned no generated key");
            }
            return keys.getLong(1);
        }
    }

    public ResultSet query() throws SQLException {
        return statement.executeQuery();
    }

    /** For a caller that steps through the rows itself, and closes them. */
    public Row rows() throws SQLException {
        return new Row(query());
    }

    public void forEach(Row.Handler handler) throws SQLException {
        try (Row row = rows()) {
            while (row.next()) {
                handler.accept(row);
            }
        }
    }

    public <T> List<T> list(Row.Mapper<T> mapper) throws SQLException {
        List<T> found = new ArrayList<>();
        forEach(row -> found.add(mapper.map(row)));
        return found;
    }

    /** The rows by key, in the query's order. Of rows with equal keys the last counts. */
    public <K, V> Map<K, V> map(Row.Mapper<K> key, Row.Mapper<V> value) throws SQLException {
        Map<K, V> found = new LinkedHashMap<>();
        forEach(row -> found.put(key.map(row), value.map(row)));
        return found;
    }

    public <T> Optional<T> first(Row.Mapper<T> mapper) throws SQLException {
        try (Row row = rows()) {
            return row.next() ? Optional.of(mapper.map(row)) : Optional.empty();
        }
    }

    /** For a query that always has a row, such as an aggregate. */
    public <T> T one(Row.Mapper<T> mapper) throws SQLException {
        return first(mapper).orElseThrow(() -> new SQLException("the query returned no row"));
    }

    /** The value of a query that always has one row of one column; 0 for NULL. */
    public long number() throws SQLException {
        return one(row -> row.results().getLong(1));
    }

    public boolean exists() throws SQLException {
        return first(_ -> true).isPresent();
    }

    void close() throws SQLException {
        statement.close();
    }
}
