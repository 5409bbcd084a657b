package tallygate.gateway.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.ShopBalance;

/** Asks a shop for many balances while a person waits. It rests as long as the shop has worked, and asks at most 1,000 a second. */
public final class PacedShop {
    private static final Duration PER_ORDER = Duration.ofMillis(1);

    private final BalanceProbe probe;
    private final LongSupplier nanos;

    public PacedShop(BalanceProbe probe, LongSupplier nanos) {
        this.probe = probe;
        this.nanos = nanos;
    }

    /** Has an answer for each order, and no {@link ShopBalance.Null}. Once the shop only fails, the rest get its error unasked. */
    public Map<String, ShopBalance> balances(Map<String, Instant> orders) throws InterruptedException {
        Map<String, Instant> left = new LinkedHashMap<>(orders);
        Map<String, ShopBalance> all = new HashMap<>();
        while (!left.isEmpty()) {
            long began = nanos.getAsLong();
            Map<String, ShopBalance> part = probe.balances(left);
            all.putAll(part);
            left.keySet().removeAll(part.keySet());
            if (part.values().stream().allMatch(ShopBalance.Failed.class::isInstance)) {
                ShopBalance failure = part.values().stream()
                        .findFirst()
                        .orElse(new ShopBalance.Failed(Sentence.of("outcome.probe.no-answer")));
                left.keySet().forEach(order -> all.put(order, failure));
                break;
            }
            long worked = nanos.getAsLong() - began;
            Thread.sleep(Duration.ofNanos(Math.max(worked, PER_ORDER.toNanos() * part.size() - worked)));
        }
        return probe.resolveNulls(all);
    }
}
