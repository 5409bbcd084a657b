package tallygate.callback.receiver;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import tallygate.callback.guard.EffectGuard;
import tallygate.callback.guard.Once;

/**
 * One receiver's keys in {@code applied_effect}. Its own row is a digest of name and key, so both may have any length.
 *
 * <p>Version 0.4.0 stores the bare key, which counts for every receiver. The first receiver to book a key stores it bare too, so that an
 * instance still on 0.4.0 does not book it again, and adds a marker which tells the other receivers that this bare key does not count.
 */
final class ReceiverKeys {
    private final EffectGuard guard = EffectGuard.on("applied_effect");
    private final String name;

    ReceiverKeys(String name) {
        this.name = name;
    }

    /** @return false if the key was booked before */
    boolean claim(Connection transaction, String key) throws SQLException {
        if (!insert(transaction, digest("booked", name, key))) {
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

    boolean isBooked(Connection connection, String key) throws SQLException {
        return guard.isApplied(connection, digest("booked", name, key))
                || (guard.isApplied(connection, key) && !guard.isApplied(connection, digest("marker", "", key)));
    }

    boolean isSkipped(Connection connection, String key) throws SQLException {
        return guard.isApplied(connection, digest("skipped", name, key));
    }

    private boolean insert(Connection transaction, String row) throws SQLException {
        return guard.inside(transaction, row, connection -> {}) == Once.APPLIED;
    }

    private static String digest(String kind, String name, String key) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256").digest((name + "\n" + key).getBytes(StandardCharsets.UTF_8));
            return String.format("%s:%064x", kind, new BigInteger(1, hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks SHA-256", e);
        }
    }
}
