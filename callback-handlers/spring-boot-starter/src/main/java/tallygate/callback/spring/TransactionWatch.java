package tallygate.callback.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import tallygate.callback.receiver.SeparateWrites;
import tallygate.callback.receiver.SeparateWrites.Kind;

/**
 * Reports what the shop's code commits outside the transaction that stores the idempotency key. Such a write survives a
 * rollback, so {@link WatchedCall} may have to forbid a retry.
 *
 * <p>One watch belongs to one Spring transaction. It binds a {@link WatchedConnection} for each other data source. A
 * transaction that suspends the watched one, as with {@code REQUIRES_NEW}, gets a watch of its own, which reports that
 * transaction's writes unless it is rolled back. Where Spring shows such activity but its writes cannot be measured,
 * the watch reports {@code ADDED}.
 */
final class TransactionWatch implements TransactionSynchronization {
    private static final ThreadLocal<@Nullable TransactionWatch> SUSPENDED = new ThreadLocal<>();

    private final List<DataSource> dataSources;
    private final Consumer<Kind> report;
    private final @Nullable TransactionWatch outer;
    private final List<WatchedConnection> others = new ArrayList<>();
    private final List<Supplier<Kind>> ownWrites = new ArrayList<>();

    private List<ConnectionHolder> known = List.of();
    private Runnable flush = () -> {};
    private Kind pending = Kind.NONE;

    /** Whether {@link #onBegin} has seen why this transaction was suspended. If not, a write is assumed. */
    private boolean isSuspensionExplained;

    private boolean isCommitting;
    private boolean isCommitted;

    private TransactionWatch(List<DataSource> dataSources, Consumer<Kind> report, @Nullable TransactionWatch outer) {
        this.dataSources = dataSources;
        this.report = report;
        this.outer = outer;
    }

    static TransactionWatch ofKey(List<DataSource> dataSources, Consumer<Kind> report) {
        var watch = new TransactionWatch(dataSources, report, null);
        watch.register();
        return watch;
    }

    /**
     * Starts watching a new transaction, if it has suspended a watched one on this thread.
     *
     * @param transaction null if it could not begin
     */
    static void onBegin(@Nullable TransactionStatus transaction, boolean isReadOnly) {
        TransactionWatch outer = SUSPENDED.get();
        if (outer == null || (transaction != null && !TransactionSynchronizationManager.isSynchronizationActive())) {
            return;
        }
        outer.isSuspensionExplained = true;
        if (transaction == null) {
            return;
        }
        var watch = new TransactionWatch(outer.dataSources, outer.report, outer);
        if (!isReadOnly) {
            watch.flush = transaction::flush;
            TransactionSynchronizationManager.getResourceMap().forEach((source, resource) -> {
                if (resource instanceof ConnectionHolder holder && !outer.known.contains(holder)) {
                    watch.ownWrites.add(
                            mayRouteLater(source, holder)
                                    ? () -> Kind.ADDED
                                    : SeparateWrites.watch(holder.getConnection()));
                }
            });
            if (watch.ownWrites.isEmpty()) {
                watch.ownWrites.add(() -> Kind.ADDED);
            }
        }
        watch.register();
    }

    /** A lazy connection gets its database at its first statement, which must therefore be the application's. */
    private static boolean mayRouteLater(Object source, ConnectionHolder holder) {
        boolean isOpenedByJpa = !(holder.getConnectionHandle() instanceof SimpleConnectionHandle);
        return source instanceof DelegatingDataSource || (isOpenedByJpa && source instanceof AbstractDataSource);
    }

    private void register() {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            for (DataSource source : dataSources) {
                if (!TransactionSynchronizationManager.hasResource(source)) {
                    var other = new WatchedConnection(source, report);
                    other.bind();
                    others.add(other);
                }
            }
            TransactionSynchronizationManager.registerSynchronization(this);
        }
        known = holders();
    }

    private static List<ConnectionHolder> holders() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(ConnectionHolder.class::isInstance)
                .map(ConnectionHolder.class::cast)
                .toList();
    }

    /** Reports the use of a data source that is no bean. */
    void reportUnwatched() {
        if (!known.containsAll(holders())) {
            report.accept(Kind.ADDED);
        }
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /** Before Spring unbinds any connection. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        others.forEach(WatchedConnection::unbind);
        isSuspensionExplained = false;
        SUSPENDED.set(this);
    }

    @Override
    public void resume() {
        if (outer == null) {
            SUSPENDED.remove();
        } else {
            SUSPENDED.set(outer);
        }
        others.forEach(WatchedConnection::bind);
        if (!isSuspensionExplained) {
            report.accept(Kind.ADDED);
        }
    }

    @Override
    public void beforeCommit(boolean isReadOnly) {
        flush.run();
        isCommitting = true;
    }

    @Override
    public void beforeCompletion() {
        reportUnwatched();
        if (isCommitting) {
            pending = ownWrites.stream().map(Supplier::get).max(Kind::compareTo).orElse(Kind.NONE);
        }
    }

    @Override
    public void afterCompletion(int status) {
        isCommitted = status == STATUS_COMMITTED;
        if (status != STATUS_ROLLED_BACK) {
            report.accept(pending);
        }
        others.forEach(WatchedConnection::close);
    }
}
