package tallygate.callback.receiver;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import tallygate.callback.guard.EffectGuard;
import tallygate.callback.guard.Once;

/**
 * Records in {@code applied_effect} which idempotency keys one named receiver has booked, so that several receivers on
 * one database each book a delivery once. The receiver's <em>own row</em> is a digest of its name and the key, so both
 * may have any length.
 *
 * <p>Version 0.4.0 of this library stores the <em>bare</em> key, without a name, which counts for every receiver. So
 * the first receiver to book a key adds two <em>shared rows</em>: the bare key, so that an instance still on 0.4.0 does
 * not book it again, and a marker which tells the other receivers that this bare key does not count.
 *
 * <p>Whoever inserts the shared rows holds their locks until it commits. {@link #begin} stores them before the booking,
 * so other receivers of the key wait for it. {@link #beginOwn} and {@link #finish} store them after it, which takes one
 * more statement. Both ways commit the same rows, and exclude each other and every earlier release.
 *
 * <p>The table also holds the rows of {@link OrderLock}, which earlier releases ignore.
 */
public final class ReceiverKeys {
    private static final int RESTARTS_MAX = 32;

    private final EffectGuard guard = EffectGuard.on("applied_effect");
    private final String name;

    public ReceiverKeys(String name) {
        this.name = name;
    }

    /**
     * Stores the key as the first write of a transaction, and locks the order until the transaction ends. No earlier
     * write needs a savepoint: on a conflict, the whole transaction is rolled back and begun again.
     *
     * @param transaction with autocommit off, and nothing written yet
     * @param order empty for no lock
     * @return false if the key was booked before; the caller must then roll back
     */
    public boolean begin(Connection transaction, String key, String order) throws SQLException {
        return beginLocked(transaction, key, order, false);
    }

    /**
     * Like {@link #begin}, but locks nothing that another receiver needs. Call {@link #finish} before the commit.
     *
     * @return false if this receiver booked the key before; a bare key shows only in {@link #finish} and
     *     {@link #isBooked}
     */
    public boolean beginOwn(Connection transaction, String key, String order) throws SQLException {
        return beginLocked(transaction, key, order, true);
    }

    private boolean beginLocked(Connection transaction, String key, String order, boolean sharesLast)
            throws SQLException {
        String own = digest("booked", name, key);
        for (int restarts = 0; ; restarts++) {
            OrderLock lock = lock(transaction, order);
            try {
                if (sharesLast ? lock.beginWith(own) : lock.beginWith(own, digest("marker", "", key), key)) {
                    return true;
                }
                lock.take();
                return guard.add(transaction, own) && (sharesLast || finish(transaction, key));
            } catch (SQLException e) {
                // Waiting for the lock can end in a deadlock or a stale snapshot. Nothing is lost by beginning again.
                if (!OrderLock.isRollback(e) || restarts == RESTARTS_MAX) {
                    throw e;
                }
                transaction.rollback();
            }
        }
    }

    OrderLock lock(Connection transaction, String order) throws SQLException {
        return new OrderLock(guard, transaction, order.isEmpty() ? "" : digest("order", name, order));
    }

    /**
     * Stores the shared rows, as the last write after {@link #beginOwn}.
     *
     * @return false if version 0.4.0 or earlier has booked the key; the caller must then roll back
     */
    public boolean finish(Connection transaction, String key) throws SQLException {
        String marker = digest("marker", "", key);
        // An insert looks for the marker, since a SELECT would miss one that is newer than the transaction's snapshot.
        return guard.add(transaction, marker, key) || !guard.add(transaction, marker);
    }

    /** Like {@link #beginOwn}, in a transaction that may have earlier writes. */
    boolean claimOwn(Connection transaction, String key) throws SQLException {
        return insert(transaction, digest("booked", name, key));
    }

    /** @return false if the key was booked before */
    boolean claim(Connection transaction, String key) throws SQLException {
        if (!claimOwn(transaction, key)) {
            return false;
        }
        Savepoint before = transaction.setSavepoint();
        if (insert(transaction, digest("marker", "", key)) && !insert(transaction, key)) {
            transaction.rollback(before);
            return false;
        }
        return true;
    }

    /** Records an event that was accepted without a booking, for the probe. It does not use up the key. */
    void skip(Connection transaction, String key) throws SQLException {
        insert(transaction, digest("skipped", name, key));
    }

    public boolean isBooked(Connection connection, String key) throws SQLException {
        return guard.isApplied(connection, digest("booked", name, key))
                || (guard.isApplied(connection, key) && !guard.isApplied(connection, digest("marker", "", key)));
    }

    boolean isSkipped(Connection connection, String key) throws SQLException {
        return guard.isApplied(connection, digest("skipped", name, key));
    }

    /** Whether any receiver has booked the key. */
    public boolean isBookedUnderAnyName(Connection connection, String key) throws SQLException {
        return guard.isApplied(connection, digest("marker", "", key));
    }

    /**
     * Records that some code, such as a method, stores its keys under this name.
     *
     * @return whether that code has ever had more than one name
     */
    public boolean recordUser(Connection transaction, String code) throws SQLException {
        String renamed = digest("renamed", "", code);
        if (insert(transaction, digest("named", name, code)) && !insert(transaction, digest("user", "", code))) {
            insert(transaction, renamed);
        }
        return guard.isApplied(transaction, renamed);
    }

    /**
     * Records that an attempt may have committed money outside the key's transaction, so that only an operator may
     * retry it. Once the key is booked, this row means nothing. A retry therefore looks for the row by inserting it,
     * which unlike a read fixes no snapshot.
     *
     * @return false if that was recorded before
     */
    public boolean doubt(Connection transaction, String key) throws SQLException {
        return guard.add(transaction, digest("doubted", name, key));
    }

    public boolean isDoubted(Connection connection, String key) throws SQLException {
        return guard.isApplied(connection, digest("doubted", name, key));
    }

    private boolean insert(Connection transaction, String row) throws SQLException {
        return guard.inside(transaction, row, connection -> {}) == Once.APPLIED;
    }

    private static String digest(String kind, String name, String key) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256").digest((name + "\n" + key).getBytes(StandardCharsets.UTF_8));
            StringBuilder row = new StringBuilder(kind).append(':');
            for (byte b : hash) {
                row.append(Character.forDigit((b >> 4) & 15, 16)).append(Character.forDigit(b & 15, 16));
            }
            return row.toString();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks SHA-256", e);
        }
    }
}
