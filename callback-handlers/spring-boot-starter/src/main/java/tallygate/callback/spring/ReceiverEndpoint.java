package tallygate.callback.spring;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.Receiver;
import tallygate.callback.receiver.WebhookSecret;

/** Serves one {@link PaymentReceiver} method. */
final class ReceiverEndpoint {
    private final Supplier<Object> bean;
    private final Method method;
    private final boolean takesEveryEvent;
    private final Receiver receiver;
    private final Transactions transactions;

    ReceiverEndpoint(
            Supplier<Object> bean,
            Method method,
            boolean takesEveryEvent,
            Receiver receiver,
            Transactions transactions) {
        if (method.getReturnType() != boolean.class
                || method.getParameterCount() != 1
                || method.getParameterTypes()[0] != Envelope.class) {
            throw new IllegalStateException(
                    "@PaymentReceiver needs a method 'boolean name(Envelope event)', but is on " + method);
        }
        this.bean = bean;
        this.method = method;
        this.takesEveryEvent = takesEveryEvent;
        this.receiver = receiver;
        this.transactions = transactions;
    }

    Response respond(WebhookSecret.Headers headers, byte[] verifiedBody) {
        return transactions
                .run((connection, transaction) -> respondWithoutBooking(connection, headers, verifiedBody))
                .orElseGet(() -> book(Envelope.parse(verifiedBody)));
    }

    /** Answers a probe, a repeat, or an event that the method does not take. */
    private Optional<Response> respondWithoutBooking(Connection connection, WebhookSecret.Headers headers, byte[] body)
            throws SQLException {
        Optional<byte[]> answers = receiver.answerProbe(connection, headers, body);
        if (answers.isPresent()) {
            return Optional.of(new Response(200, answers.get()));
        }
        Envelope event = Envelope.parse(body);
        if (!takesEveryEvent && event.deltaMinor() == 0) {
            return Optional.of(new Response(receiver.book(connection, event, this::invoke)));
        }
        return receiver.isBooked(connection, event) ? Optional.of(new Response(200)) : Optional.empty();
    }

    private Response book(Envelope event) {
        return transactions.run((connection, transaction) -> {
            int result = receiver.handleUnbooked(connection, event, unbooked -> {
                boolean isKnown = invoke(unbooked);
                if (isKnown) {
                    // JPA must lock its rows before the key's shared rows, as every other receiver does.
                    transaction.flush();
                }
                return isKnown;
            });
            if (result >= 300) {
                // JPA would otherwise write its pending changes at the commit.
                transaction.setRollbackOnly();
            }
            return new Response(result);
        });
    }

    private boolean invoke(Envelope event) {
        Object target = bean.get();
        Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        return Boolean.TRUE.equals(ReflectionUtils.invokeMethod(invocable, target, event));
    }
}
