package tallygate.callback.spring;

import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.servlet.function.ServerResponse;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.Receiver;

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

    ServerResponse respond(byte[] verifiedBody) {
        Envelope event = Envelope.parse(verifiedBody);
        int status = transactions.run((connection, transaction) -> {
            int result = takesEveryEvent
                    ? receiver.handle(connection, event, this::invoke)
                    : receiver.book(connection, event, this::invoke);
            if (result >= 300) {
                // JPA would otherwise write its pending changes at the commit.
                transaction.setRollbackOnly();
            }
            return result;
        });
        return ServerResponse.status(status).build();
    }

    private boolean invoke(Envelope event) {
        Object target = bean.get();
        Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        return Boolean.TRUE.equals(ReflectionUtils.invokeMethod(invocable, target, event));
    }
}
