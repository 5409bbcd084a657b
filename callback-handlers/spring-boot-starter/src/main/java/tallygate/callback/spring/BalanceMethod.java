package tallygate.callback.spring;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * The application's method with {@link OrderBalance}, which returns the money that the shop has booked for an order.
 * Tallygate asks for that amount at a receiver's path, and compares it with its ledger. This record checks the method's
 * signature at startup, finds the receivers that it answers for, and calls it.
 */
record BalanceMethod(BeanMethod<OrderBalance> target) {
    BalanceMethod {
        Method method = target.method();
        if (!List.of(method.getParameterTypes()).equals(List.of(String.class)) || !returnsWholeNumber(method)) {
            throw new IllegalStateException("@OrderBalance needs a method 'long name(String order)' that returns minor"
                    + " units, such as cents. int, Long, Integer, OptionalLong and Optional<Long> work too. It is on "
                    + target);
        }
        target.checkInvocable();
    }

    private static boolean returnsWholeNumber(Method method) {
        Class<?> returned = ClassUtils.resolvePrimitiveIfNecessary(method.getReturnType());
        Class<?> number = returned == Optional.class
                ? ResolvableType.forMethodReturnType(method).resolveGeneric()
                : returned;
        return number == Long.class || number == Integer.class || returned == OptionalLong.class;
    }

    /** The application's methods, by the path of their receiver. */
    static Map<String, BalanceMethod> byPath(ListableBeanFactory beans, List<BeanMethod<PaymentReceiver>> receivers) {
        var byPath = new HashMap<String, BalanceMethod>();
        for (BeanMethod<OrderBalance> found : BeanMethod.findAll(beans, OrderBalance.class)) {
            var balance = new BalanceMethod(found);
            for (String path : balance.paths(receivers)) {
                BalanceMethod other = byPath.put(path, balance);
                if (other != null && !other.equals(balance)) {
                    throw new IllegalStateException("the receiver " + path + " has two @OrderBalance methods: "
                            + other.target + " and " + found);
                }
            }
        }
        return byPath;
    }

    /**
     * The paths that the annotation names. Without any, the path of the only receiver in the same bean, or, if that
     * bean has none, of the application's only receiver. Any other case fails the startup.
     */
    private List<String> paths(List<BeanMethod<PaymentReceiver>> receivers) {
        List<String> all = pathsOf(receivers);
        if (all.isEmpty()) {
            throw refusal("answers a receiver's probes, but the application has no @PaymentReceiver");
        }
        List<String> named = List.of(target.annotation().value());
        for (String path : named) {
            if (!all.contains(path)) {
                throw refusal("names " + path + ", but the receivers' paths are " + all);
            }
        }
        if (!named.isEmpty()) {
            return named;
        }
        List<String> own = pathsOf(receivers.stream()
                .filter(receiver -> receiver.beanName().equals(target.beanName()))
                .toList());
        List<String> candidates = own.isEmpty() ? all : own;
        if (candidates.size() > 1) {
            throw refusal("could belong to any of the receivers " + candidates + ". Name its paths, as in"
                    + " @OrderBalance(\"" + candidates.get(0) + "\")");
        }
        return candidates;
    }

    private static List<String> pathsOf(List<BeanMethod<PaymentReceiver>> receivers) {
        return receivers.stream()
                .map(receiver -> receiver.annotation().value())
                .sorted()
                .toList();
    }

    private IllegalStateException refusal(String problem) {
        return new IllegalStateException("@OrderBalance on " + target + " " + problem);
    }

    /** Empty if the method returns null or an empty optional. */
    Optional<Long> read(String order) {
        Object result = target.invoke(order);
        if (result instanceof OptionalLong optional) {
            return optional.stream().boxed().findAny();
        }
        Optional<?> number = result instanceof Optional<?> optional ? optional : Optional.ofNullable(result);
        // Not Number.longValue, which would cut off a fraction that an unchecked cast has let through.
        return number.map(minor -> minor instanceof Integer small ? Long.valueOf(small) : (Long) minor);
    }
}
