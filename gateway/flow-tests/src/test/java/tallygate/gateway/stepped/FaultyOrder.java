package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One order of {@link CheckoutFaultSimulationTest}, and the shop's side of it. Its seed says when it is paid, how the
 * warehouse fails, and how its money goes back. The expectations come from what the provider and the shop did.
 */
final class FaultyOrder {
    static final long PRICE = 5000;

    /** The last tick at which something is planned, except the end of a slow refund. */
    static final int LAST_TICK = 24;

    enum Back {
        NOTHING,
        REFUND,
        DISPUTE,
        PARTIAL_REFUND,
        PENDING_PARTIAL_REFUND,
        PENDING_REFUND_SUCCEEDS,
        PENDING_REFUND_FAILS;

        boolean returnsPart() {
            return this == PARTIAL_REFUND || this == PENDING_PARTIAL_REFUND;
        }

        boolean returnsAll() {
            return this == REFUND || this == DISPUTE || this == PENDING_REFUND_SUCCEEDS;
        }
    }

    /** What the shop does from the payment until {@link #repairTick}. */
    enum Outage {
        NONE,
        PACKING_503,
        SHIPPING_503,
        /** The proxy responds 502, and the warehouse has not got the request. */
        SHIPPING_502,
        /** The goods leave, and the proxy responds 504. */
        SHIPPING_504
    }

    final String order;
    final int startTick;
    /** -1 if the customer never pays. */
    final int payTick;

    final Back back;
    final int backTick;
    /** When a pending refund ends; after {@link #LAST_TICK}, it takes longer than the saga's time limit. */
    final int settleTick;

    final Outage outage;
    final int repairTick;

    /** The provider's events so far, which it can send again. */
    final List<String> events = new ArrayList<>();

    private final List<String> violations = new ArrayList<>();
    private boolean isPaid;
    private boolean mustNotShip;
    private boolean isFrozen;
    private boolean isReleased;
    private String shippedBy = "";
    private boolean wasHeld;
    private boolean hasReachedPacking;

    /** The saga may never have had the price: a partial or slow refund began before it was counted, or it came after the deadline. */
    private boolean mayBeShort;

    FaultyOrder(long seed) {
        var random = new SplittableRandom(seed);
        order = "o" + seed;
        startTick = random.nextInt(10);
        payTick = random.nextInt(12) == 0 ? -1 : startTick + random.nextInt(4);
        back = payTick < 0 ? Back.NOTHING : Back.values()[random.nextInt(Back.values().length)];
        backTick = payTick + random.nextInt(6);
        settleTick = random.nextBoolean() ? backTick + random.nextInt(1, 6) : LAST_TICK + 1;
        outage = Outage.values()[random.nextInt(Outage.values().length)];
        repairTick = payTick + random.nextInt(1, 7);
    }

    synchronized void paid() {
        isPaid = true;
    }

    /** From the moment at which the gateway has acknowledged a webhook that says so. */
    synchronized void moneyIsGoingBack(boolean isGoing) {
        mustNotShip = isGoing;
    }

    synchronized void beforeMoneyGoesBack() {
        boolean outlastsTheWait = back == Back.PENDING_REFUND_FAILS && settleTick > LAST_TICK;
        mayBeShort |= (back.returnsPart() || outlastsTheWait) && !hasReachedPacking;
    }

    /** A restore takes longer than a cart waits. */
    synchronized void restoredAt(int tick) {
        mayBeShort |= startTick <= tick && tick < payTick;
    }

    synchronized boolean hasShipped() {
        return !shippedBy.isEmpty();
    }

    synchronized void held() {
        wasHeld = true;
    }

    /** The participant: idempotent per saga, and it refuses a step that comes after a compensation. */
    synchronized int respond(String path, String saga, int tick) {
        hasReachedPacking |= path.equals("/pack");
        Outage now = tick < repairTick ? outage : Outage.NONE;
        if (path.equals(now == Outage.PACKING_503 ? "/pack" : "/ship") && now != Outage.NONE) {
            if (now != Outage.SHIPPING_504) {
                return now == Outage.SHIPPING_502 ? 502 : 503;
            }
            execute(path, saga);
            return 504;
        }
        return execute(path, saga);
    }

    private int execute(String path, String saga) {
        if (isReleased && !path.startsWith("/un")) {
            return 409;
        }
        switch (path) {
            case "/freeze" -> isFrozen = true;
            case "/unfreeze" -> isReleased = true;
            case "/ship" -> ship(saga);
            default -> {}
        }
        return 200;
    }

    private void ship(String saga) {
        if (shippedBy.isEmpty() && (mustNotShip || !isPaid)) {
            violations.add("shipped without its money");
        } else if (!shippedBy.isEmpty() && !shippedBy.equals(saga)) {
            violations.add("shipped twice");
        }
        shippedBy = saga;
    }

    /** Returns how it has ended. */
    synchronized String verify(String saga) {
        String story = "seed %s: start %d, paid %d, %s at %d and %d, %s until %d; %s"
                .formatted(
                        order.substring(1), startTick, payTick, back, backTick, settleTick, outage, repairTick, saga);
        assertThat(violations).as(story).isEmpty();
        assertThat(isFrozen).as("frozen, %s", story).isTrue();
        assertThat(isReleased).as("released, %s", story).isEqualTo(!hasShipped());
        if (!back.returnsAll() && !mayBeShort) {
            assertThat(hasShipped()).as("shipped, %s", story).isEqualTo(isPaid);
            assertThat(wasHeld).as("held, %s", story).isFalse();
        }
        return (wasHeld ? "held and " : "") + (hasShipped() ? "shipped" : "undone");
    }
}
