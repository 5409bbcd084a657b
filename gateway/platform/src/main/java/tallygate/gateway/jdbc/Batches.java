package tallygate.gateway.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a {@link MultiRowSql} statement for any number of items, in as few round trips as its sizes allow. */
public final class Batches {
    @FunctionalInterface
    public interface Binder<T> {
        void bind(Params to, T item) throws SQLException;
    }

    private Batches() {}

    /**
     * For a query whose last parameters are an IN list.
     *
     * @param keys text keys must be in their {@link IdColumns#column} form
     * @param leading the values of the parameters before the list
     */
    public static void forEach(
            JdbcSession session, MultiRowSql sql, Collection<?> keys, Row.Handler handler, Object... leading)
            throws SQLException {
        for (List<?> part : parts(keys)) {
            bind(session, sql, part, leading).forEach(handler);
        }
    }

    /** Runs a query as {@link #forEach} does, and collects the rows. */
    public static <T> List<T> list(
            JdbcSession session, MultiRowSql sql, Collection<?> keys, Row.Mapper<T> mapper, Object... leading)
            throws SQLException {
        List<T> found = new ArrayList<>();
        forEach(session, sql, keys, row -> found.add(mapper.map(row)), leading);
        return found;
    }

    /** Runs an update or delete whose last parameters are an IN list. Returns the number of affected rows. */
    public static int updateAll(JdbcSession session, MultiRowSql sql, Collection<?> keys, @Nullable Object... leading)
            throws SQLException {
        int affected = 0;
        for (List<?> part : parts(keys)) {
            affected += bind(session, sql, part, leading).update();
        }
        return affected;
    }

    /** Splits into parts of at most 256, each padded to a power of two: a, b, c becomes a, b, c, c. */
    public static <T> List<List<T>> parts(Collection<T> items) {
        return parts(items, MultiRowSql.MAX);
    }

    /** @param max a power of two */
    public static <T> List<List<T>> parts(Collection<T> items, int max) {
        List<T> all = List.copyOf(items);
        List<List<T>> parts = new ArrayList<>();
        for (int from = 0; from < all.size(); from += max) {
            List<T> part = new ArrayList<>(all.subList(from, Math.min(all.size(), from + max)));
            part.addAll(Collections.nCopies(MultiRowSql.roundUp(part.size()) - part.size(), part.getLast()));
            parts.add(part);
        }
        return parts;
    }

    private static Params bind(JdbcSession session, MultiRowSql sql, List<?> part, @Nullable Object... leading)
            throws SQLException {
        return session.prepare(sql.exactly(part.size()), leading).addAll(part.toArray());
    }

    /** Binds each item once, without padding, as an insert needs. Returns the number of affected rows. */
    public static <T> int update(JdbcSession session, MultiRowSql sql, List<T> items, Binder<T> binder)
            throws SQLException {
        int affected = 0;
        for (int from = 0; from < items.size(); ) {
            int size = sql.fit(items.size() - from);
            Params params = session.prepare(sql.exactly(size));
            for (T item : items.subList(from, from + size)) {
                binder.bind(params, item);
            }
            affected += params.update();
            from += size;
        }
        return affected;
    }
}
