package tallygate.callback.receiver;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Optional;
import tallygate.callback.guard.EffectGuard;
import tallygate.callback.guard.Once;

/** Verifies a delivery, and books it once in the caller's transaction. It needs the table of {@link EffectGuard#TABLE}. */
public final class Receiver {
    private static final int ALREADY_DONE = 200;
    private static final int DONE = 204;
    private static final int TOO_EARLY = 425;

    /** Your own writes, in the same transaction. */
    @FunctionalInterface
    public interface Booking {
        /** @return false if the order is not known yet; nothing is kept then, and the delivery comes again */
        boolean apply(Envelope event) throws SQLException;
    }

    private static final class UnknownOrderException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final EffectGuard guard = EffectGuard.on("applied_effect");
    private final WebhookSecret secret;
    private final Clock clock;

    public Receiver(String secret) {
        this(new WebhookSecret(secret), Clock.systemUTC());
    }

    public Receiver(WebhookSecret secret, Clock clock) {
        this.secret = secret;
        this.clock = clock;
    }

    /** @return empty if Tallygate did not sign these bytes just now: respond 401 */
    public Optional<Envelope> verify(WebhookSecret.Headers headers, byte[] body) {
        return secret.hasSigned(headers, body, clock.instant()) ? Optional.of(Envelope.parse(body)) : Optional.empty();
    }

    /** Like {@link #handle}, but accepts an event that moves no money without calling the booking. */
    public int book(Connection transaction, Envelope event, Booking booking) throws SQLException {
        return event.deltaMinor() == 0 ? DONE : handle(transaction, event, booking);
    }

    /**
     * Stores the idempotency key and calls the booking, unless the key is stored already.
     *
     * @param transaction the connection that the booking writes on, with autocommit off
     * @return the HTTP status to respond with once the transaction has committed
     */
    public int handle(Connection transaction, Envelope event, Booking booking) throws SQLException {
        if (event.deltaMinor() != 0 && event.bizId().isEmpty()) {
            return TOO_EARLY;
        }
        try {
            Once once = guard.inside(transaction, event.idempotencyKey(), connection -> {
                if (!booking.apply(event)) {
                    throw new UnknownOrderException();
                }
            });
            return once == Once.APPLIED ? DONE : ALREADY_DONE;
        } catch (UnknownOrderException e) {
            if (e.getSuppressed().length > 0) {
                throw new SQLException("the key of an unknown order could not be rolled back", e.getSuppressed()[0]);
            }
            return TOO_EARLY;
        }
    }
}
