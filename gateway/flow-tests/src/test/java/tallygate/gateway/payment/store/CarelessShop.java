package tallygate.gateway.payment.store;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.callback.Delivery;
import tallygate.callback.handler.BalanceProbe;
import tallygate.callback.handler.ShopBalance;

/**
 * Makes the receiver of one route now and then lose, double or overwrite a booking, or fail with status 200, and answers
 * that route's balance probe. Its mistakes lie on top of the receiver's correct books, which the other judges still see.
 */
final class CarelessShop extends SimulatedReceiver implements BalanceProbe {
    private final String name;
    private final SimulatedReceiver careful;
    private final SplittableRandom random;
    private final Map<String, Long> errors = new TreeMap<>();

    /** By idempotency key, the money of the deliveries that have failed with 200. A repeat books it. */
    private final Map<String, Long> unbooked = new HashMap<>();

    CarelessShop(String name, SimulatedReceiver careful, long seed) {
        super(false);
        this.name = name;
        this.careful = careful;
        this.random = new SplittableRandom(seed);
    }

    @Override
    boolean receive(Delivery delivery) {
        String order = delivery.bizId();
        long before = careful.orders().getOrDefault(order, 0L);
        boolean isTaken = careful.receive(delivery);
        long delta = careful.orders().getOrDefault(order, 0L) - before;
        long error = delivery.effect().isEmpty()
                ? 0
                : Objects.requireNonNullElse(unbooked.remove(delivery.idempotencyKey()), 0L);
        if (delta != 0) {
            error += switch (random.nextInt(16)) {
                case 0 -> -delta;
                case 1 -> delta;
                case 2 -> -before - errors.getOrDefault(order, 0L);
                case 3 -> {
                    unbooked.put(delivery.idempotencyKey(), delta);
                    yield -delta;
                }
                default -> 0;
            };
        }
        errors.merge(order, error, Long::sum);
        errors.values().removeIf(minor -> minor == 0);
        return isTaken;
    }

    Set<String> wrongOrders() {
        return errors.keySet();
    }

    void repair() {
        errors.clear();
    }

    @Override
    public Map<String, ShopBalance> balances(Map<String, Instant> orders) {
        return orders.keySet().stream()
                .collect(Collectors.toMap(
                        order -> order,
                        order -> new ShopBalance.Amount(
                                careful.orders().getOrDefault(order, 0L) + errors.getOrDefault(order, 0L))));
    }

    @Override
    public boolean knowsDeliveries() {
        return false;
    }

    @Override
    public Map<Long, Answer> ask(List<Question> questions) {
        throw new AssertionError("a query for balances was asked about deliveries");
    }

    @Override
    public String digest() {
        return name;
    }

    @Override
    public String description() {
        return name;
    }
}
