package tallygate.callback.receiver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.callback.guard.EffectGuard;

/**
 * Verifies a delivery, and books it once in the caller's transaction. It needs the table of {@link EffectGuard#TABLE}.
 * Deliveries of one order take turns: each locks the order until its transaction ends. Read only inside the booking,
 * since an earlier read may fix a snapshot from before the lock.
 */
public final class Receiver {
    private static final int ALREADY_DONE = 200;
    private static final int DONE = 204;
    private static final int TOO_EARLY = 425;

    /** Your own writes, in the same transaction. */
    @FunctionalInterface
    public interface Booking {
        /**
         * @return false if the order is not known yet; nothing is kept then, and the delivery comes again
         * @throws BookedApartException to stop automatic retries. The booking is rolled back, and the transaction is
         *     committed with a record of that.
         */
        boolean apply(Envelope event) throws SQLException;
    }

    /** Reads the money that you have booked for an order. Read the database itself, not a cache or a replica. */
    @FunctionalInterface
    public interface Balance {
        /**
         * @param order a delivery's {@code bizId}
         * @return payments less refunds in minor units, and 0 for an unknown order. Null means "do not check this
         *     order"; if unknown orders give null too, as with SQL's {@code SUM}, it means 0.
         */
        @Nullable
        Long of(String order) throws SQLException;
    }

    private final ReceiverKeys keys;
    private final WebhookSecret secret;
    private final Clock clock;

    /** A receiver with the empty name. All such receivers on one database share their keys. */
    public Receiver(String secret) {
        this("", secret);
    }

    /** @param name identifies the receiver's keys; under a new name, a delivery that comes again is booked again */
    public Receiver(String name, String secret) {
        this(name, new WebhookSecret(secret), Clock.systemUTC());
    }

    public Receiver(WebhookSecret secret, Clock clock) {
        this("", secret, clock);
    }

    public Receiver(String name, WebhookSecret secret, Clock clock) {
        this.keys = new ReceiverKeys(name);
        this.secret = secret;
        this.clock = clock;
    }

    /**
     * Answers a route's {@code probe} from the table of keys. Call it before {@link #verify}.
     *
     * @return the JSON to respond with, under status 200; empty if the request is not a probe that Tallygate signed
     *     just now
     */
    public Optional<byte[]> answerProbe(Connection connection, WebhookSecret.Headers headers, byte[] body)
            throws SQLException {
        JsonNode questions = secret.fault(headers, body, clock.instant()).isPresent()
                ? null
                : Envelope.read(body).get("questions");
        if (questions == null) {
            return Optional.empty();
        }
        ObjectNode response = Envelope.JSON.createObjectNode();
        ArrayNode answers = response.putArray("answers");
        for (JsonNode question : questions) {
            ObjectNode answer =
                    answers.addObject().put("taskId", question.path("taskId").asText());
            answerKey(connection, question.path("idempotencyKey").asText(), answer);
        }
        return Optional.of(response.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** A "no" has the delivery sent again, so it is given only if nothing suggests a booking. */
    private void answerKey(Connection connection, String key, ObjectNode answer) throws SQLException {
        if (key.isEmpty()) {
            // The question is only about the balance.
            answer.put("applied", false);
        } else if (keys.isBooked(connection, key) || keys.isSkipped(connection, key)) {
            answer.put("applied", true);
        } else if (keys.isDoubted(connection, key)) {
            answer.putNull("applied");
        } else if (keys.isBookedUnderAnyName(connection, key)) {
            answer.putNull("applied").put("otherName", true);
        } else {
            answer.put("applied", false);
        }
    }

    /**
     * Answers a route's {@code probe} from the table of keys, and with each order's balance, which Tallygate compares
     * with its ledger. If the function throws, that is logged through {@code java.util.logging}, Tallygate asks about
     * that order again, and the other answers stand.
     *
     * @param connection the one that the function reads on. In a transaction, it must have read nothing yet, or it may
     *     see old data. Roll that transaction back afterwards: a failure may have marked it rollback-only.
     * @return the JSON to respond with, under status 200; empty if the request is not a probe that Tallygate signed
     *     just now
     */
    public Optional<byte[]> answerProbe(
            Connection connection, WebhookSecret.Headers headers, byte[] body, Balance balance) throws SQLException {
        return answerProbe(connection, headers, body)
                .map(answers -> BalanceAnswers.add(body, answers, order -> readIsolated(connection, balance, order)));
    }

    /** After an error, even a caught one, PostgreSQL refuses every statement until a rollback to a savepoint. */
    private static @Nullable Long readIsolated(Connection connection, Balance balance, String order)
            throws SQLException {
        if (connection.getAutoCommit()) {
            return balance.of(order);
        }
        Savepoint before = connection.setSavepoint();
        Long minor;
        try {
            minor = balance.of(order);
        } catch (Throwable failure) {
            rollBack(connection, before, failure);
            throw failure;
        }
        connection.rollback(before);
        return minor;
    }

    /** @return empty if Tallygate did not sign these bytes just now: respond 401 */
    public Optional<Envelope> verify(WebhookSecret.Headers headers, byte[] body) {
        return secret.hasSigned(headers, body, clock.instant()) ? Optional.of(Envelope.parse(body)) : Optional.empty();
    }

    /** Like {@link #handle}, but accepts an event that moves no money without calling the booking. */
    public int book(Connection transaction, Envelope event, Booking booking) throws SQLException {
        if (event.deltaMinor() != 0) {
            return handle(transaction, event, booking);
        }
        keys.skip(transaction, event.idempotencyKey());
        return DONE;
    }

    /**
     * Locks the order, stores the idempotency key and calls the booking, unless the key is stored already.
     *
     * @param transaction the connection that the booking writes on, with autocommit off
     * @return the HTTP status to respond with once the transaction has committed: 204 if the event is booked now, 200
     *     if it was booked before, and 425 if its order is not known yet
     */
    public int handle(Connection transaction, Envelope event, Booking booking) throws SQLException {
        return handle(transaction, event, booking, false);
    }

    /** Whether this receiver has booked the event. */
    public boolean isBooked(Connection connection, Envelope event) throws SQLException {
        return keys.isBooked(connection, event.idempotencyKey());
    }

    /**
     * Like {@link #handle}, but other receivers of the event do not wait for the booking. The caller has two more
     * duties:
     *
     * <ul>
     *   <li>Ask {@link #isBooked} first, and respond 200 if so. Use an earlier transaction: in MySQL, a read in this
     *       one would fix the snapshot that the booking sees, before the booking has locked its order.
     *   <li>Roll back after an exception. One is thrown if an instance on 0.4.0 has booked the event in the meantime.
     * </ul>
     */
    public int handleUnbooked(Connection transaction, Envelope event, Booking booking) throws SQLException {
        return handle(transaction, event, booking, true);
    }

    /**
     * @param sharesLast stores the rows that all receivers of the key share after the booking instead of before it, so
     *     that the other receivers do not wait; see {@link ReceiverKeys}
     */
    private int handle(Connection transaction, Envelope event, Booking booking, boolean sharesLast)
            throws SQLException {
        if (event.lacksOrder()) {
            return TOO_EARLY;
        }
        if (transaction.getAutoCommit()) {
            throw new IllegalStateException("key and booking need one transaction; turn autocommit off");
        }
        OrderLock lock = keys.lock(transaction, event.bizId());
        Savepoint before = transaction.setSavepoint();
        Savepoint locked = before;
        lock.enterQueue();
        try {
            lock.take();
            locked = transaction.setSavepoint();
            int status = apply(transaction, event, booking, sharesLast);
            if (status == TOO_EARLY) {
                transaction.rollback(before);
            } else if (status == DONE) {
                lock.checkSawPrevious();
            }
            return status;
        } catch (BookedApartException failure) {
            recordDoubt(transaction, locked, event.idempotencyKey(), failure);
            throw failure;
        } catch (Throwable failure) {
            rollBack(transaction, before, failure);
            throw failure;
        } finally {
            lock.leaveQueue();
        }
    }

    private int apply(Connection transaction, Envelope event, Booking booking, boolean sharesLast) throws SQLException {
        String key = event.idempotencyKey();
        if (!(sharesLast ? keys.claimOwn(transaction, key) : keys.claim(transaction, key))) {
            return ALREADY_DONE;
        }
        // If an earlier attempt may have committed money in another transaction, only an operator may retry.
        if (event.isAutoRetry() && !keys.doubt(transaction, key)) {
            throw new BookedApartException();
        }
        if (!booking.apply(event)) {
            return TOO_EARLY;
        }
        // After a database error that the booking caught, the commit would succeed and keep nothing.
        if (!keys.isBooked(transaction, key)) {
            throw new SQLException("the transaction was rolled back during the booking");
        }
        if (sharesLast && !keys.finish(transaction, key)) {
            throw new SQLException("an instance on 0.4.0 or earlier has booked the event in the meantime");
        }
        return DONE;
    }

    /**
     * Rolls the booking back, and records that it may have committed money in another transaction. Commits that record
     * under the order's lock, since Tallygate may have timed out, and its retry may be waiting already.
     */
    private void recordDoubt(Connection transaction, Savepoint locked, String key, Throwable cause) {
        try {
            try {
                transaction.rollback(locked);
            } catch (SQLException transactionHasEnded) {
                transaction.rollback();
            }
            keys.doubt(transaction, key);
            transaction.commit();
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    private static void rollBack(Connection transaction, Savepoint to, Throwable cause) {
        try {
            transaction.rollback(to);
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }
}
