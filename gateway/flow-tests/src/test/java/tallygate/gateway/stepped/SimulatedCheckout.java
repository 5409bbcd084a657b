package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One order's history, drawn from its seed, and what must have become of it. Times are ticks; a cart waits for
 * {@link #WAIT_TICKS}. The expectations come from what the customer and the shop did, never from the gateway's records.
 */
final class SimulatedCheckout {
    static final long PRICE = 5000;
    static final int WAIT_TICKS = 8;
    static final int TWIST_TICKS = 6;

    enum Customer {
        EARLY,
        IN_TIME,
        LAST_MILLISECOND,
        LATE,
        TWICE,
        IN_PARTS,
        TOO_LITTLE,
        OTHER_CURRENCY,
        NEVER
    }

    enum Webhook {
        ONCE,
        REPEATED,
        LOST,
        FOR_UNKNOWN_ORDER,
        FOR_OTHER_CART
    }

    /** What else happens to an order whose customer pays the price once, in time. */
    enum Twist {
        NONE,
        /**
         * The warehouse responds 503 until {@link #TWIST_TICKS} after the payment, and the money goes back meanwhile.
         */
        REFUNDED_BEFORE_SHIPPING,
        DISPUTED_BEFORE_SHIPPING,
        PARTLY_REFUNDED_BEFORE_SHIPPING,
        /** The shop refuses to ship, and the customer checks out again without paying again. */
        AGAIN_WHILE_REFUND_IS_PENDING,
        AGAIN_AFTER_ACCEPTANCE,
        /**
         * The customer of another shop, with another account, pays an order with the same number. This one never pays.
         */
        PAID_AT_OTHER_ACCOUNT;

        boolean closesWarehouse() {
            return this == REFUNDED_BEFORE_SHIPPING
                    || this == DISPUTED_BEFORE_SHIPPING
                    || this == PARTLY_REFUNDED_BEFORE_SHIPPING;
        }

        boolean checksOutAgain() {
            return this == AGAIN_WHILE_REFUND_IS_PENDING || this == AGAIN_AFTER_ACCEPTANCE;
        }
    }

    /** @param tick -1 for the last millisecond */
    record Payment(String id, int tick, long amount, String currency, Webhook webhook, long refund, int laterTick) {}

    final String order;
    final Customer customer;
    final Twist twist;
    /** Whether it is the account's second kind of checkout. */
    final boolean isGift;

    final int startTick;
    final List<Payment> payments = new ArrayList<>();
    final String refusedStep;
    /** When an operator rolls the saga back; -1 for never. */
    final int cancelTick;

    final boolean isRerun;
    final Set<String> frozen = ConcurrentHashMap.newKeySet();
    final Set<String> released = ConcurrentHashMap.newKeySet();
    final Set<String> shipped = ConcurrentHashMap.newKeySet();
    private final SplittableRandom random;
    final AtomicLong paidSoFar = new AtomicLong();
    volatile boolean wasShippedUnpaid;
    volatile boolean isRepaired;
    volatile boolean isWarehouseClosed;
    volatile boolean isAccepted;
    boolean wasInterruptedByCrash;
    private volatile boolean isLastResponseLost;
    private final AtomicBoolean losesShipResponse = new AtomicBoolean();

    SimulatedCheckout(long seed) {
        random = new SplittableRandom(seed);
        order = "o" + seed;
        twist = random.nextInt(4) > 0 ? Twist.NONE : Twist.values()[random.nextInt(Twist.values().length)];
        isGift = random.nextInt(4) == 0;
        startTick = random.nextInt(2, 6);
        if (twist != Twist.NONE) {
            customer = twist == Twist.PAID_AT_OTHER_ACCOUNT ? Customer.NEVER : Customer.IN_TIME;
            refusedStep = twist.checksOutAgain() ? "/ship" : "";
            cancelTick = -1;
            isRerun = false;
            isWarehouseClosed = twist.closesWarehouse();
            paysForTwist();
            return;
        }
        customer = Customer.values()[random.nextInt(Customer.values().length)];
        refusedStep = random.nextInt(6) > 0 ? "" : random.nextBoolean() ? "/freeze" : "/ship";
        cancelTick = random.nextInt(15) == 0 ? inTime() : -1;
        isRerun = random.nextBoolean();
        switch (customer) {
            case EARLY -> pays(random.nextInt(startTick), PRICE, "usd");
            case IN_TIME -> pays(inTime(), PRICE, "usd");
            case LAST_MILLISECOND -> pays(-1, PRICE, "usd");
            case LATE -> pays(startTick + WAIT_TICKS + random.nextInt(6), PRICE, "usd");
            case TWICE -> {
                pays(inTime(), PRICE, "usd");
                pays(inTime() + random.nextInt(6), PRICE, "usd");
            }
            case IN_PARTS -> {
                long deposit = random.nextLong(2, PRICE - 1);
                pays(inTime(), deposit, "usd");
                pays(inTime(), PRICE - deposit, "usd");
            }
            case TOO_LITTLE -> pays(inTime(), PRICE - 1, "usd");
            case OTHER_CURRENCY -> pays(inTime(), PRICE, "eur");
            case NEVER -> {}
        }
        losesShipResponse.set(random.nextInt(3) == 0);
    }

    private void paysForTwist() {
        long back = switch (twist) {
            case REFUNDED_BEFORE_SHIPPING, DISPUTED_BEFORE_SHIPPING, AGAIN_WHILE_REFUND_IS_PENDING -> PRICE;
            case PARTLY_REFUNDED_BEFORE_SHIPPING -> random.nextLong(1, PRICE);
            case NONE, AGAIN_AFTER_ACCEPTANCE, PAID_AT_OTHER_ACCOUNT -> 0;
        };
        if (customer == Customer.IN_TIME) {
            int tick = inTime();
            int later = tick + (twist.checksOutAgain() ? TWIST_TICKS + 4 : 3);
            payments.add(new Payment(order + "x0", tick, PRICE, "usd", Webhook.ONCE, back, later));
        }
    }

    /** The ticks since the payment of an order with a twist. */
    int sincePayment(int tick) {
        return twist == Twist.NONE || payments.isEmpty()
                ? -1
                : tick - payments.getFirst().tick();
    }

    private int inTime() {
        return startTick + random.nextInt(WAIT_TICKS - 1);
    }

    private void pays(int tick, long amount, String currency) {
        Webhook webhook = Webhook.values()[random.nextInt(random.nextBoolean() ? 2 : Webhook.values().length)];
        long refund = random.nextInt(5) > 0 ? 0 : random.nextBoolean() ? amount : amount / 2;
        int later = (tick < 0 ? startTick + WAIT_TICKS + 8 : tick) + random.nextInt(1, 8);
        payments.add(new Payment(order + "x" + payments.size(), tick, amount, currency, webhook, refund, later));
    }

    int respond(String path, String saga) {
        if (path.equals("/ship") && isWarehouseClosed) {
            return 503;
        }
        int status = execute(path, saga);
        isLastResponseLost = path.equals("/ship") && losesShipResponse.getAndSet(false);
        return isLastResponseLost ? 502 : status;
    }

    /** The gateway cannot know whether the goods have left, and must not call again to find out. */
    boolean wasRefundedAfterUnknownOutcome() {
        return (isLastResponseLost || wasInterruptedByCrash)
                && payments.stream().anyMatch(payment -> payment.refund() == payment.amount());
    }

    /** The shop's participant, which is idempotent per saga. */
    private int execute(String path, String saga) {
        if ((path.equals(refusedStep) && !isRepaired) || (path.equals("/freeze") && released.contains(saga))) {
            return 409;
        }
        if (path.equals("/ship") && paidSoFar.get() < PRICE) {
            wasShippedUnpaid = true;
        }
        Map.of("/freeze", frozen, "/unfreeze", released, "/ship", shipped)
                .get(path)
                .add(saga);
        return 200;
    }

    private long held() {
        return payments.stream()
                .mapToLong(payment -> payment.amount() - payment.refund())
                .sum();
    }

    private boolean isGoodOrder() {
        return !Set.of(Customer.LATE, Customer.TOO_LITTLE, Customer.OTHER_CURRENCY, Customer.NEVER)
                        .contains(customer)
                && refusedStep.isEmpty()
                && cancelTick < 0
                && payments.stream()
                        .allMatch(payment -> payment.refund() == 0
                                && Set.of(Webhook.ONCE, Webhook.REPEATED).contains(payment.webhook()));
    }

    /**
     * @param reported the amounts of the order's open discrepancies
     * @param deliveries only for the message of a failure
     * @return how it has ended
     */
    String verify(List<String> reported, boolean wasEverReported, List<String> deliveries) {
        String story = "seed %s: %s, %s, start %d, refused '%s', cancel %d, %s, %s"
                .formatted(
                        order.substring(1), customer, twist, startTick, refusedStep, cancelTick, payments, deliveries);
        assertThat(wasShippedUnpaid).as(story).isFalse();
        assertThat(shipped).as(story).hasSizeLessThan(2);
        assertThat(frozen.stream().filter(saga -> !released.contains(saga)))
                .as(story)
                .containsExactlyElementsOf(shipped);
        if (twist != Twist.NONE) {
            assertThat(shipped).as(story).hasSize(twist == Twist.PARTLY_REFUNDED_BEFORE_SHIPPING ? 1 : 0);
        }
        boolean hasSurplus = !shipped.isEmpty() && held() > PRICE && customer == Customer.TWICE && !isAccepted;
        if (!shipped.isEmpty() && held() < PRICE) {
            // No route takes refunds to this shop.
            assertThat(reported)
                    .as(story)
                    .isNotEmpty()
                    .isSubsetOf(payments.stream()
                            .map(payment -> "checkout-differs " + -payment.refund())
                            .toList());
        } else {
            assertThat(reported)
                    .as(story)
                    .isEqualTo(
                            shipped.isEmpty() && held() > 0 && !isAccepted
                                    ? List.of("paid-but-undone " + held())
                                    : hasSurplus ? List.of("paid-twice") : List.of());
        }
        if ((isGoodOrder() && !hasSurplus) || customer == Customer.NEVER) {
            assertThat(wasEverReported).as(story).isFalse();
        }
        if (isGoodOrder() || (isRerun && isRepaired && held() >= PRICE && customer != Customer.OTHER_CURRENCY)) {
            assertThat(shipped).as(story).hasSize(1);
        }
        return !shipped.isEmpty() ? "fulfilled" : held() > 0 ? "reported" : "undone";
    }
}
