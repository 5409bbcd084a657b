package tallygate.callback.spring;

import java.lang.reflect.Method;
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
        return transactions.run((connection, transaction) -> {
            Optional<byte[]> answers = receiver.answerProbe(connection, headers, verifiedBody);
            if (answers.isPresent()) {
                return new Response(200, answers.get());
            }
            Envelope event = Envelope.parse(verifiedBody);
            int result = takesEveryEvent
                    ? receiver.handle(connection, event, this::invoke)
                    : receiver.book(connection, event, this::invoke);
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
