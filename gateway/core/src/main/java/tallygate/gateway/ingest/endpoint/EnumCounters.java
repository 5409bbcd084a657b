package tallygate.gateway.ingest.endpoint;

import io.micrometer.core.instrument.Counter;
import java.util.Arrays;
import java.util.function.Function;

/** One pre-registered counter per enum constant, so that counting needs no registry lookup. */
public final class EnumCounters<E extends Enum<E>> {
    private final Counter[] counters;

    public EnumCounters(E[] cases, Function<E, Counter> counter) {
        counters = Arrays.stream(cases).map(counter).toArray(Counter[]::new);
    }

    public void increment(E one) {
        counters[one.ordinal()].increment();
    }

    long sum() {
        return (long) Arrays.stream(counters).mapToDouble(Counter::count).sum();
    }
}
