package tallygate.gateway.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.runtime.StoreException;

/** Runs work in transactions. The only place that commits and that translates SQL errors. */
public interface Transactor {
    /** How a piece of work becomes durable. */
    enum Mode {
        /** Reads only. */
        READ,
        /** Each statement commits by itself. */
        AUTOCOMMIT,
        /** One commit at the end. */
        TRANSACTION
    }

    /** The transaction body. It runs again from the start if the caller retries. */
    @FunctionalInterface
    interface Work<T> {
        T run(JdbcSession session) throws SQLException;
    }

    /**
     * @param what for messages
     * @throws StoreException in all cases of failure
     */
    <T> T run(String what, Mode mode, Work<T> work);

    default <T> T read(String what, Work<T> work) {
        return run(what, Mode.READ, work);
    }

    default <T> T autocommit(String what, Work<T> work) {
        return run(what, Mode.AUTOCOMMIT, work);
    }

    default <T> T transaction(String what, Work<T> work) {
        return run(what, Mode.TRANSACTION, work);
    }

    /** Runs one query. The values are bound as by {@link Params#addAll}. */
    default <T> List<T> list(String what, Row.Mapper<T> mapper, String sql, @Nullable Object... values) {
        return read(what, session -> session.prepare(sql, values).list(mapper));
    }

    default <T> Optional<T> first(String what, Row.Mapper<T> mapper, String sql, @Nullable Object... values) {
        return read(what, session -> session.prepare(sql, values).first(mapper));
    }

    default boolean exists(String what, String sql, @Nullable Object... values) {
        return read(what, session -> session.prepare(sql, values).exists());
    }

    /** Runs one statement, which commits by itself, and returns the number of rows changed. */
    default int update(String what, String sql, @Nullable Object... values) {
        return autocommit(what, session -> session.update(sql, values));
    }

    /** Runs the work on an open session. */
    static <T> T inside(JdbcSession session, String what, Mode mode, Work<T> work) throws SQLException {
        if (mode != Mode.TRANSACTION) {
            return work.run(session);
        }
        session.begin();
        T result = work.run(session);
        commit(session, what);
        session.end();
        return result;
    }

    private static void commit(JdbcSession session, String what) throws SQLException {
        try {
            session.commit();
        } catch (SQLException e) {
            throw new CommitFailed(what, e);
        }
    }

    /** An error at COMMIT. The outcome is unknown unless the error proves a rollback. */
    final class CommitFailed extends SQLException {
        private static final long serialVersionUID = 1L;

        CommitFailed(String what, SQLException cause) {
            super(what + ": commit failed", cause.getSQLState(), cause.getErrorCode(), cause);
        }
    }
}
