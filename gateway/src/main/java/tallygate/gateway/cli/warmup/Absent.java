package tallygate.gateway.cli.warmup;

import java.lang.reflect.Proxy;

/** Stands in for a store that generated requests never reach. */
final class Absent {
    private Absent() {}

    /** Every call throws. */
    static <T> T store(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, _) -> {
            throw new UnsupportedOperationException("the warm-up has no database for " + method);
        }));
    }
}
