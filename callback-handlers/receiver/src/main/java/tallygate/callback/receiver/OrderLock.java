package tallygate.callback.receiver;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Arrays;
import tallygate.callback.guard.EffectGuard;

/**
 * Makes one receiver's deliveries of one order take turns, by locking the order until the transaction ends. A delivery
 * without an order number takes no lock.
 *
 * <p>The lock is a row of {@code applied_effect}: the order's deliveries are numbered from 0, and each inserts the
 * first free number. Example: a payment has committed row 0, and two refunds arrive together. Both insert row 1, so the
 * second waits for the first to commit, and then takes row 2. If it cannot read row 1 afterwards, it has a snapshot
 * from before the lock, and must begin again. An advisory lock would not show that, MySQL's named lock outlasts the
 * transaction, and {@code FOR UPDATE} needs a grant that the shop may not have given.
 *
 * <p>If the holder of a number rolls back, InnoDB lets two waiting inserts deadlock. {@link #enterQueue} avoids that.
 */
final class OrderLock {
    /** Up to this number, trying each is cheaper than looking for the last. */
    private static final int TRIED_NUMBERS_MAX = 8;

    private static final int QUEUE_SECONDS = 10;
    /** The longest name of a lock in MySQL. */
    private static final int NAME_CHARS_MAX = 64;

    private final EffectGuard guard;
    private final Connection transaction;
    private final String prefix;
    private final boolean isInnoDb;
    private final boolean isRow;

    private long number;
    private boolean isQueued;

    /** @param digest the rows' prefix, which ends in a hash of receiver and order; empty for no order */
    OrderLock(EffectGuard guard, Connection transaction, String digest) throws SQLException {
        String product = transaction.getMetaData().getDatabaseProductName();
        this.guard = guard;
        this.transaction = transaction;
        this.prefix = digest;
        this.isRow = !digest.isEmpty();
        this.isInnoDb = product.equals("MySQL") || product.equals("MariaDB");
    }

    /**
     * Takes the lock and stores the idempotency keys in one statement, as the transaction's first write. It tries
     * number 0, for an order's first delivery, and then number 1, for a second one such as a refund. The second try
     * succeeds only if the keys are new, which proves that the first failed because number 0 was taken.
     *
     * @return false if a key is stored, or the order has had two deliveries. The transaction is then rolled back, and
     *     the caller falls back on {@link #take}.
     */
    boolean beginWith(String... keys) throws SQLException {
        if (!isRow) {
            return guard.beginWith(transaction, keys);
        }
        return beginAt(0, keys) || beginAt(1, keys);
    }

    private boolean beginAt(long position, String... keys) throws SQLException {
        String[] rows = Arrays.copyOf(new String[] {row(position)}, keys.length + 1);
        System.arraycopy(keys, 0, rows, 1, keys.length);
        return guard.beginWith(transaction, rows);
    }

    /** Inserts the order's first free number, and waits while another transaction holds that number. */
    void take() throws SQLException {
        while (isRow && !guard.add(transaction, row(number))) {
            number = number == (isInnoDb ? TRIED_NUMBERS_MAX : 0) ? lastNumber() + 1 : number + 1;
        }
        // Unlike InnoDB, PostgreSQL fixes a repeatable snapshot with the insert, before that waits.
        if (!isInnoDb) {
            checkSawPrevious();
        }
    }

    /**
     * The order's highest number. In InnoDB this is a locking read, which fixes no snapshot. An extra row that sorts
     * after the numbers keeps the read's gap lock away from other orders.
     */
    private long lastNumber() throws SQLException {
        String end = prefix + ":end";
        if (isInnoDb) {
            guard.add(transaction, end);
        }
        try (PreparedStatement last = transaction.prepareStatement(
                "SELECT idempotency_key FROM applied_effect WHERE idempotency_key >= ? AND idempotency_key < ?"
                        + " ORDER BY idempotency_key DESC" + (isInnoDb ? " LIMIT 1 LOCK IN SHARE MODE" : ""))) {
            last.setMaxRows(1);
            last.setBytes(1, row(number).getBytes(StandardCharsets.UTF_8));
            last.setBytes(2, end.getBytes(StandardCharsets.UTF_8));
            try (ResultSet rows = last.executeQuery()) {
                return rows.next()
                        ? Long.parseLong(
                                new String(rows.getBytes(1), StandardCharsets.UTF_8).substring(prefix.length() + 1))
                        : number;
            }
        }
    }

    private String row(long position) {
        String digits = Long.toString(position);
        return prefix + ":" + "0000000000".substring(digits.length()) + digits;
    }

    /**
     * Call after the booking. A transaction that has read before it got the lock may not see the previous delivery, and
     * may have overwritten it.
     */
    void checkSawPrevious() throws SQLException {
        if (number > 0 && !guard.isApplied(transaction, row(number - 1))) {
            throw new SQLTransactionRollbackException(
                    "the transaction's snapshot lacks another delivery of this order, so this one must be retried."
                            + " Read only inside the booking, and on PostgreSQL prefer READ COMMITTED",
                    "40001");
        }
    }

    /**
     * Waits at a named lock, so that nobody waits for a row that a failed booking takes back. The row alone excludes
     * other deliveries, so a timeout, or a cluster without named locks, does no harm.
     */
    void enterQueue() throws SQLException {
        isQueued = isRow && isInnoDb && callOnName("SELECT GET_LOCK(?, " + QUEUE_SECONDS + ")");
    }

    void leaveQueue() throws SQLException {
        if (isQueued) {
            callOnName("SELECT RELEASE_LOCK(?)");
        }
    }

    /** Whether the SQL state is of class 40, such as a deadlock. The transaction can then begin again. */
    static boolean isRollback(SQLException e) {
        return String.valueOf(e.getSQLState()).startsWith("40");
    }

    private boolean callOnName(String sql) throws SQLException {
        try (PreparedStatement call = transaction.prepareStatement(sql)) {
            call.setString(1, prefix.substring(0, NAME_CHARS_MAX));
            try (ResultSet rows = call.executeQuery()) {
                return rows.next() && rows.getInt(1) == 1;
            }
        } catch (SQLException e) {
            if (isRollback(e)) {
                throw e;
            }
            return false;
        }
    }
}
