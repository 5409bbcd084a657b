package tallygate.gateway.local;

import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.callback.handler.DeliveryPreview;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.DeliveryRefusedException;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;
import tallygate.callback.receiver.ReceiverKeys;
import tallygate.callback.receiver.TransactionGuard;
import tallygate.config.LocalHandlerConfig;

/**
 * Holds the user's {@link CallbackHandler} and its database: opens and closes them, and turns each call into an
 * outcome. With a database, the handler's writes and the delivery's idempotency key commit in one transaction. The key
 * goes into the table {@code applied_effect}, so that a repeated delivery is skipped.
 */
final class HandlerInstance {
    private static final Logger log = LoggerFactory.getLogger(HandlerInstance.class);
    private static final Outcome TOO_EARLY = Outcome.Park.early(Sentence.of("outcome.order-missing"), Duration.ZERO);
    private static final Outcome DONE = new Outcome.Done("handled");
    private static final Outcome ALREADY_APPLIED = new Outcome.Done("already applied");

    private final String route;
    private final LocalHandlerConfig config;
    private final Map<String, String> settings = new TreeMap<>();
    private final ReceiverKeys keys;
    private final FailureText text;
    private final OrderQueue orders = new OrderQueue();
    private final BookingApart apart;
    private final Optional<String> formerName;
    private final ReentrantLock opening = new ReentrantLock();

    private volatile @Nullable HandlerDatabase database;
    private volatile @Nullable CallbackHandler handler;
    private volatile boolean hasNeighbours;
    private boolean isClosed;

    /**
     * @param formerName present if the route seems to have been renamed, so that its keys are stored under this other
     *     name. The handler is then not opened, since it would book a repeated delivery again
     */
    HandlerInstance(String route, LocalHandlerConfig config, Optional<String> formerName) {
        this.formerName = formerName;
        this.route = route;
        this.config = config;
        this.keys = new ReceiverKeys(config.name().orElse(route));
        this.apart = new BookingApart(keys);
        this.text = new FailureText(config);
        config.settings().forEach((name, value) -> settings.put(name, value.reveal()));
    }

    /**
     * Says whether other routes get the same idempotency keys, and may store them in this database. If so, the rows
     * that all receivers of a key share are written last, so that those routes do not wait for this handler.
     */
    void setHasNeighbours(boolean hasNeighbours) {
        this.hasNeighbours = hasNeighbours;
    }

    /** Opens the handler ahead of its first delivery. */
    Outcome open(HandlerCall call) {
        return attempt(call, _ -> DONE);
    }

    Outcome deliver(Delivery delivery, HandlerCall call) {
        return attempt(call, opened -> {
            Envelope event = Envelope.parse(DeliveryPreview.body(delivery, Optional.empty()));
            HandlerDatabase pool = database;
            if (event.lacksOrder()) {
                return TOO_EARLY;
            } else if (pool == null) {
                call.mayTakeEffect(() -> true);
                return invoke(opened, event, HandlerContext.of(settings), call);
            }
            orders.awaitTurn(event.bizId(), call);
            return call.withConnection(
                    pool,
                    connection ->
                            transact(opened, event, delivery.isAutoRetry(), connection, pool.commitsOnDdl(), call));
        });
    }

    private interface Attempt {
        Outcome run(CallbackHandler opened) throws Exception;
    }

    private Outcome attempt(HandlerCall call, Attempt attempt) {
        try {
            call.enter();
            CallbackHandler opened = handler;
            return attempt.run(opened == null ? openOnce(call) : opened);
        } catch (HandlerSetupException e) {
            call.record(Objects.requireNonNullElse(e.getCause(), e));
            return new Outcome.Misconfigured(e.sentence());
        } catch (SQLTransientConnectionException e) {
            call.record(e);
            return call.failed(Sentence.of(
                            "outcome.handler-database.quote", text.reason(Objects.requireNonNullElse(e.getCause(), e)))
                    .causedBy(Cause.UNREACHABLE));
        } catch (Throwable e) {
            call.record(e);
            return failed(
                    call,
                    e instanceof SQLException ? "outcome.handler-transaction.quote" : "outcome.call-failed.quote",
                    e);
        }
    }

    /**
     * Stores the key, calls the handler, and commits both if the handler accepts the event. Otherwise it rolls back. If
     * the key survives that rollback, the handler has committed by itself, and the task fails for a person to check.
     */
    private Outcome transact(
            CallbackHandler opened,
            Envelope event,
            boolean isAutoRetry,
            Connection connection,
            boolean commitsOnDdl,
            HandlerCall call)
            throws SQLException, InterruptedException {
        String key = event.idempotencyKey();
        boolean sharesLast = hasNeighbours;
        BookingApart.Risk risk = apart.beforeCall(connection, event);
        if (!claim(connection, event, sharesLast)) {
            connection.rollback();
            return ALREADY_APPLIED;
        }
        if (risk == BookingApart.Risk.REPEAT && isAutoRetry) {
            connection.rollback();
            return Outcome.Permanent.bookedApart();
        }
        var guard = new TransactionGuard(connection, commitsOnDdl);
        call.mayTakeEffect(() -> guard.mayHaveCommitted() || (risk != BookingApart.Risk.NONE && !guard.wasUsed()));
        Outcome outcome;
        try {
            outcome = invoke(opened, event, HandlerContext.of(guard.lend(), settings), call);
        } finally {
            guard.end();
        }
        apart.afterCall(connection, event, guard.wasUsed(), outcome instanceof Outcome.Done);
        if (outcome instanceof Outcome.Done) {
            outcome = checkIntact(guard, key, call);
        }
        if (outcome instanceof Outcome.Done) {
            if (sharesLast && !keys.finish(connection, key)) {
                connection.rollback();
                return ALREADY_APPLIED;
            }
            call.mayTakeEffect(() -> true);
            connection.commit();
            return outcome;
        }
        connection.rollback();
        if (guard.mayHaveCommitted() && isBooked(connection, key)) {
            return new Outcome.Permanent(Sentence.of("outcome.failed-after-commit"));
        }
        // The handler may have refused just because a receiver of 0.4.0 had booked the event.
        return sharesLast && isBooked(connection, key) ? ALREADY_APPLIED : outcome;
    }

    /** Reads in a transaction of its own, so that the handler does not inherit its snapshot. */
    private boolean isBooked(Connection connection, String key) throws SQLException {
        boolean isBooked = keys.isBooked(connection, key);
        connection.rollback();
        return isBooked;
    }

    /**
     * Stores the key in the transaction. Returns false if it was booked before.
     *
     * @param sharesLast leaves the rows that all receivers share to {@link ReceiverKeys#finish}, which also finds a key
     *     that version 0.4.0 stored. Such a key is likely only on a repeat, so only a repeat looks for it before the
     *     call.
     */
    private boolean claim(Connection connection, Envelope event, boolean sharesLast) throws SQLException {
        String key = event.idempotencyKey();
        try {
            if (!sharesLast) {
                return keys.begin(connection, key, event.bizId());
            }
            return !(event.attempt() > 1 && isBooked(connection, key)) && keys.beginOwn(connection, key, event.bizId());
        } catch (SQLException e) {
            HandlerDatabase.rethrowIfTableIsMissing(e);
            throw e;
        }
    }

    private Outcome checkIntact(TransactionGuard guard, String key, HandlerCall call) {
        try {
            guard.checkHoldsKey(keys, key);
            return DONE;
        } catch (SQLException e) {
            call.record(e);
            return failed(call, "outcome.transaction-ended.quote", e);
        }
    }

    private Outcome invoke(CallbackHandler opened, Envelope event, HandlerContext context, HandlerCall call) {
        try {
            return opened.handle(event, context) ? DONE : TOO_EARLY;
        } catch (DeliveryRefusedException e) {
            call.record(e);
            return new Outcome.Permanent(Sentence.of("outcome.handler-refused.quote", ShopReason.of(text.reason(e))));
        } catch (Throwable e) {
            call.record(e);
            return failed(call, "outcome.handler-threw.quote", e);
        } finally {
            // An interrupt that the user's code leaves behind must not disturb the commit.
            Thread.interrupted();
        }
    }

    private Outcome failed(HandlerCall call, String key, Throwable failure) {
        return call.failed(Sentence.of(key, text.summary(failure)).causedBy(FailureText.cause(failure)));
    }

    private CallbackHandler openOnce(HandlerCall call) throws Exception {
        if (formerName.isPresent()) {
            throw new HandlerSetupException(Sentence.of("outcome.handler-renamed", formerName.get(), route), null);
        }
        opening.lockInterruptibly();
        try {
            if (isClosed) {
                throw new InterruptedException();
            }
            if (database == null && config.database().isPresent()) {
                database = new HandlerDatabase(route, config.database().get());
            }
        } finally {
            opening.unlock();
        }
        // Outside the lock, so that calls do not queue up behind each other's wait for a database that is down.
        HandlerDatabase pool = database;
        return pool == null ? create(null) : call.withConnection(pool, this::create);
    }

    private CallbackHandler create(@Nullable Connection connection) throws InterruptedException {
        var constructor = new HandlerClass(config.className()).constructor();
        CallbackHandler created = null;
        opening.lockInterruptibly();
        try {
            CallbackHandler opened = handler;
            if (opened != null) {
                return opened;
            }
            if (isClosed) {
                throw new InterruptedException();
            }
            created = constructor.newInstance();
            if (connection == null) {
                created.open(HandlerContext.of(settings));
            } else {
                openInTransaction(created, connection);
            }
            handler = created;
            return created;
        } catch (Throwable e) {
            closeQuietly(created);
            Throwable cause = e instanceof InvocationTargetException ? Objects.requireNonNullElse(e.getCause(), e) : e;
            throw new HandlerSetupException(
                    Sentence.of("outcome.handler-not-opened.quote", text.summaryWithMessages(cause)), cause);
        } finally {
            opening.unlock();
        }
    }

    private void openInTransaction(CallbackHandler created, Connection connection) throws Exception {
        var guard = new TransactionGuard(connection, false);
        try {
            created.open(HandlerContext.of(guard.lend(), settings));
        } finally {
            guard.end();
        }
        guard.checkNotRolledBack();
        connection.commit();
    }

    /** Blocks for as long as the user's code does. */
    void close() {
        opening.lock();
        try {
            isClosed = true;
            Optional.ofNullable(database).ifPresent(HandlerDatabase::close);
            closeQuietly(handler);
        } finally {
            opening.unlock();
        }
    }

    private void closeQuietly(@Nullable CallbackHandler opened) {
        try {
            if (opened != null) {
                opened.close();
            }
        } catch (Throwable e) {
            log.warn("route={} the handler failed to close: {}", route, text.summary(e));
        }
    }
}
