package tallygate.callback.spring;

import org.jspecify.annotations.Nullable;
import tallygate.callback.receiver.BookedApartException;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.ReceiverKeys;

/**
 * Keeps a receiver from booking an event again after its path or the application's name has changed. Idempotency keys
 * are stored under the receiver's name, by default the application's name followed by the path. After a change from
 * {@code shop/pay} to {@code shop/payments}, a repeated delivery would therefore look new.
 *
 * <p>The receiver's Java method identifies it across that change. If that method has had another name, the annotation
 * sets none, and the key is stored only under another name, the delivery fails for an operator.
 */
final class RenameGuard {
    private final BeanMethod<PaymentReceiver> booking;
    private final String name;
    private final ReceiverKeys keys;
    private final Transactions transactions;
    private volatile @Nullable Boolean hasHadOtherName;

    RenameGuard(BeanMethod<PaymentReceiver> booking, String name, Transactions transactions) {
        this.booking = booking;
        this.name = name;
        this.keys = new ReceiverKeys(name);
        this.transactions = transactions;
    }

    /**
     * Only the first call reads the database, unless the receiver has been renamed.
     *
     * @throws BookedApartException if the method may have booked the event under another name
     */
    void check(Envelope event) {
        if (hasHadOtherName()
                && booking.annotation().name().isEmpty()
                && transactions.run(
                        (connection, transaction) -> keys.isBookedUnderAnyName(connection, event.idempotencyKey())
                                && !keys.isBooked(connection, event.idempotencyKey()))) {
            throw new BookedApartException("this receiver has had another name, and the key is stored under another"
                    + " name. Resolve the delivery if the order is booked. If only a second receiver has booked it, add"
                    + " name = \"" + name + "\" to @PaymentReceiver, and retry");
        }
    }

    private boolean hasHadOtherName() {
        Boolean known = hasHadOtherName;
        if (known == null) {
            String method = booking.method().getDeclaringClass().getName() + "#"
                    + booking.method().getName();
            known = transactions.run((connection, transaction) -> keys.recordUser(connection, method));
            hasHadOtherName = known;
        }
        return known;
    }
}
