package tallygate.gateway.ingest.cost;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/** The CPU time and the allocated bytes of the calling thread. Neither includes waiting for a busy machine. */
record Cost(long cpuNanos, long bytes) {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** A cost below this is not compared. */
    private static final Cost NEGLIGIBLE = new Cost(8_000_000, 4 << 20);

    /** How much more a byte may cost in the larger input. With 16 times the size, quadratic work gives 16. */
    private static final int TOLERANCE = 4;

    /** Class loading and the JIT compiler disturb single measurements, but a real fault shows in each. */
    private static final int MEASUREMENTS = 5;

    static Cost of(Runnable work) {
        long cpu = THREADS.getCurrentThreadCpuTime();
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        work.run();
        return new Cost(THREADS.getCurrentThreadCpuTime() - cpu, THREADS.getCurrentThreadAllocatedBytes() - bytes);
    }

    /** Describes both costs if the cost grows faster than the input. */
    static Optional<String> excess(Runnable small, Runnable large, double sizeRatio) {
        String seen = "";
        for (int i = 0; i < MEASUREMENTS; i++) {
            Cost ofLarge = of(large);
            Cost ofSmall = of(small);
            if (ofLarge.cpuNanos <= NEGLIGIBLE.cpuNanos + TOLERANCE * sizeRatio * ofSmall.cpuNanos
                    && ofLarge.bytes <= NEGLIGIBLE.bytes + TOLERANCE * sizeRatio * ofSmall.bytes) {
                return Optional.empty();
            }
            seen = ofSmall + ", but " + ofLarge + " at " + Math.round(sizeRatio) + " times the size";
        }
        return Optional.of(seen);
    }

    boolean isNegligible() {
        return cpuNanos <= NEGLIGIBLE.cpuNanos && bytes <= NEGLIGIBLE.bytes;
    }

    @Override
    public String toString() {
        return cpuNanos / 1_000 + " µs and " + bytes / 1_024 + " KiB";
    }
}
