package tallygate.callback.spring;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Optional;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionStatus;
import tallygate.callback.receiver.BalanceAnswers;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.FinalFailure;
import tallygate.callback.receiver.Receiver;
import tallygate.callback.receiver.WebhookSecret;

/**
 * Answers Tallygate's signed requests to the path of one {@link PaymentReceiver} method. A request is a delivery, or a
 * <em>probe</em> that asks which deliveries are booked and, if there is an {@link OrderBalance} method, for the
 * balances of their orders.
 *
 * <p>A first transaction answers whatever needs no booking. Otherwise a second one stores the idempotency key and calls
 * the method. A {@link FinalFailure} gets 422, which leaves the delivery to an operator. Any other exception is thrown
 * on, and Tallygate retries.
 */
final class ReceiverEndpoint {
    private static final Log log = LogFactory.getLog(ReceiverEndpoint.class);

    private final BeanMethod<PaymentReceiver> booking;
    private final @Nullable BalanceMethod balance;
    private final Receiver receiver;
    private final Transactions transactions;
    private final RenameGuard renames;

    ReceiverEndpoint(
            BeanMethod<PaymentReceiver> booking,
            @Nullable BalanceMethod balance,
            String name,
            WebhookSecret secret,
            Transactions transactions) {
        Method method = booking.method();
        if (method.getReturnType() != boolean.class
                || method.getParameterCount() != 1
                || method.getParameterTypes()[0] != Envelope.class) {
            throw new IllegalStateException(
                    "@PaymentReceiver needs a method 'boolean name(Envelope event)', but is on " + method);
        }
        this.booking = booking;
        this.balance = balance;
        this.receiver = new Receiver(name, secret, Clock.systemUTC());
        this.renames = new RenameGuard(booking, name, transactions);
        this.transactions = transactions;
    }

    Response respond(WebhookSecret.Headers headers, byte[] verifiedBody) {
        Optional<Response> unbooked =
                transactions.run((connection, transaction) -> respondWithoutBooking(connection, headers, verifiedBody));
        if (unbooked.isPresent()) {
            return withBalances(unbooked.get(), verifiedBody);
        }
        Envelope event = Envelope.parse(verifiedBody);
        try {
            renames.check(event);
            return book(event);
        } catch (RuntimeException e) {
            FinalFailure failure = FinalFailure.of(e).orElseThrow(() -> e);
            log.error(booking + " failed for " + event + "; the delivery waits for an operator", e);
            return new Response(FinalFailure.STATUS, failure);
        }
    }

    /** Answers a probe, a repeat, or an event that the method does not take. Only a probe's response has a body. */
    private Optional<Response> respondWithoutBooking(Connection connection, WebhookSecret.Headers headers, byte[] body)
            throws SQLException {
        Optional<byte[]> answers = receiver.answerProbe(connection, headers, body);
        if (answers.isPresent()) {
            return Optional.of(new Response(200, answers.get()));
        }
        Envelope event = Envelope.parse(body);
        if (!booking.annotation().everyEvent() && event.deltaMinor() == 0) {
            return Optional.of(new Response(receiver.book(connection, event, this::invoke)));
        }
        return receiver.isBooked(connection, event) ? Optional.of(new Response(200)) : Optional.empty();
    }

    private Response withBalances(Response response, byte[] request) {
        BalanceMethod method = balance;
        if (method == null || response.json().length == 0) {
            return response;
        }
        return new Response(200, BalanceAnswers.add(request, response.json(), order -> read(method, order)));
    }

    /**
     * Each order has its own transaction, so that a failure spoils no other. It is not read-only, since a routing data
     * source may send such a transaction to a replica that lags.
     */
    private @Nullable Long read(BalanceMethod method, String order) {
        return transactions
                .run((connection, transaction) -> {
                    transaction.setRollbackOnly();
                    return method.read(order);
                })
                .orElse(null);
    }

    private Response book(Envelope event) {
        WatchedCall call = transactions.newCall();
        try {
            return transactions.run((connection, transaction) -> {
                int result = receiver.handleUnbooked(
                        connection,
                        event,
                        unbooked -> call.run(connection, transaction, () -> invokeAndFlush(unbooked, transaction)));
                if (result >= 300) {
                    // JPA would otherwise write its pending changes at the commit.
                    transaction.setRollbackOnly();
                }
                return new Response(result);
            });
        } catch (Throwable failure) {
            call.throwIfBookedApart(failure);
            throw failure;
        }
    }

    private boolean invokeAndFlush(Envelope event, TransactionStatus transaction) {
        boolean isKnown = invoke(event);
        if (isKnown) {
            // JPA must lock its rows before the key's shared rows, as every other receiver does.
            transaction.flush();
        }
        return isKnown;
    }

    private boolean invoke(Envelope event) {
        return Boolean.TRUE.equals(booking.invoke(event));
    }
}
