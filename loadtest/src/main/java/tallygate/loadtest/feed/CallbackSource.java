package tallygate.loadtest.feed;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;

/**
 * A seeded stream of Stripe events. Ids are uniformly distributed, so that indexes do
 * not benefit from sequential inserts.
 */
public final class CallbackSource implements Iterator<Callback> {
    /** Duplicates repeat only recent events, so that many originals are still in flight. */
    static final int DUPLICATE_WINDOW = 4096;

    /** A Checkout stream consists of shuffled groups of this many events: ten payments and one refund. */
    static final int GROUP_SIZE = 31;

    private static final char[] DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz".toCharArray();

    private final CallbackPlan plan;
    private final long created;
    private final SplittableRandom random;
    /** The ordinals of the latest new events, as a ring. */
    private final long[] latest = new long[DUPLICATE_WINDOW];

    private long newEvents;
    private long ordinals;
    private int made;

    /**
     * @param now events are dated to the start of its day, because a gateway holds those older than {@code
     * dedup.memory}
     */
    public CallbackSource(CallbackPlan plan, Instant now) {
        this.created = now.truncatedTo(ChronoUnit.DAYS).getEpochSecond();
        this.plan = plan;
        this.random = new SplittableRandom(plan.seed());
    }

    @Override
    public boolean hasNext() {
        return made < plan.count();
    }

    @Override
    public Callback next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the stream has " + plan.count() + " callbacks");
        }
        made++;
        double sample = random.nextDouble();
        if (sample < plan.duplicates() && newEvents > 0) {
            long back = random.nextLong(Math.min(newEvents, DUPLICATE_WINDOW));
            return callback(Callback.Kind.DUPLICATE, latest[(int) ((newEvents - 1 - back) % DUPLICATE_WINDOW)]);
        }
        long ordinal = ordinals++;
        if (sample >= 1 - plan.forged()) {
            return callback(Callback.Kind.FORGED, ordinal);
        }
        latest[(int) (newEvents++ % DUPLICATE_WINDOW)] = ordinal;
        return callback(Callback.Kind.NEW, ordinal);
    }

    private Callback callback(Callback.Kind kind, long ordinal) {
        StripeObject object = plan.isCheckout() ? checkout(ordinal) : singleEvent(ordinal);
        String id = "evt_" + name(ordinal);
        return new Callback(kind, ordinal, id, object.effect(), body(id, object));
    }

    /** @param fields JSON members, each followed by a comma */
    private record StripeObject(String eventType, Callback.Effect effect, String fields) {}

    private StripeObject singleEvent(long ordinal) {
        long first = ordinal - ordinal % plan.notices();
        return intent(first, "\"metadata\":{\"order_id\":\"o" + name(first) + "\"},");
    }

    private StripeObject intent(long payment, String more) {
        long amount = amount(payment);
        return new StripeObject(
                "payment_intent.succeeded",
                new Callback.Effect(payment, amount),
                text("id", "pi_" + name(payment))
                        + text("object", "payment_intent")
                        + number("amount", amount)
                        + number("amount_received", amount)
                        + text("status", "succeeded")
                        + more);
    }

    /** Only the Session names the order. The last slot of a group refunds part of its first payment. */
    private StripeObject checkout(long ordinal) {
        long group = ordinal - ordinal % GROUP_SIZE;
        // The size is prime, so any stride visits each slot once.
        long stride = 1 + Long.remainderUnsigned(mix(group + plan.seed()), GROUP_SIZE - 1);
        int slot = (int) ((ordinal % GROUP_SIZE + 1) * stride % GROUP_SIZE);
        boolean isRefund = slot == GROUP_SIZE - 1;
        long payment = isRefund ? group : group + slot - slot % 3;
        String name = name(payment);
        long amount = amount(payment);
        String common = text("payment_intent", "pi_" + name) + text("status", slot % 3 == 2 ? "complete" : "succeeded");
        if (isRefund) {
            return new StripeObject(
                    "refund.created",
                    new Callback.Effect(group + slot, -(amount / 4)),
                    text("id", "re_" + name)
                            + text("object", "refund")
                            + number("amount", amount / 4)
                            + text("charge", "ch_" + name)
                            + common);
        }
        var paid = new Callback.Effect(payment, amount);
        return switch (slot % 3) {
            case 0 -> intent(payment, text("latest_charge", "ch_" + name));
            case 1 ->
                new StripeObject(
                        "charge.succeeded",
                        paid,
                        text("id", "ch_" + name) + text("object", "charge") + number("amount", amount)
                                + number("amount_captured", amount) + "\"captured\":true," + common);
            default ->
                new StripeObject(
                        "checkout.session.completed",
                        paid,
                        text("id", "cs_" + name)
                                + text("object", "checkout.session")
                                + number("amount_total", amount)
                                + text("mode", "payment")
                                + text("payment_status", "paid")
                                + text("client_reference_id", "o" + name)
                                + common);
        };
    }

    private static long amount(long payment) {
        return 100 + payment % 900_000;
    }

    private static String text(String name, String value) {
        return "\"" + name + "\":\"" + value + "\",";
    }

    private static String number(String name, long value) {
        return "\"" + name + "\":" + value + ",";
    }

    /** 24 characters that differ for each ordinal of a seed, and for each seed. */
    private String name(long ordinal) {
        var text = new StringBuilder(24);
        append(text, mix(ordinal * 0x9E3779B97F4A7C15L + mix(plan.seed())), 11);
        append(text, ordinal, 6);
        append(text, mix(plan.seed()), 7);
        return text.toString();
    }

    private static void append(StringBuilder text, long bits, int digits) {
        long rest = bits;
        for (int i = 0; i < digits; i++) {
            text.append(DIGITS[(int) Long.remainderUnsigned(rest, DIGITS.length)]);
            rest = Long.divideUnsigned(rest, DIGITS.length);
        }
    }

    /** The finaliser of SplitMix64: a one-to-one map that spreads neighbours apart. */
    private static long mix(long bits) {
        long z = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    private byte[] body(String eventId, StripeObject object) {
        String head =
                "{" + text("id", eventId) + text("object", "event") + number("created", created) + "\"livemode\":true,"
                        + number("pending_webhooks", 1) + text("type", object.eventType()) + "\"data\":{\"object\":{"
                        + object.fields()
                        + text("currency", "usd") + "\"description\":\"";
        String tail = "\"}}}";
        int fill = plan.bodyBytes() - head.length() - tail.length();
        return (head + ".".repeat(fill) + tail).getBytes(StandardCharsets.US_ASCII);
    }
}
