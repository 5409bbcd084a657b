package tallygate.gateway.payment.query;

import tallygate.callback.EffectKind;

/** Minor units of one currency. Each sum is net of its reversals, and refunds and disputes are positive. */
public record Sums(long collected, long refunded, long disputed) {
    public static final Sums ZERO = new Sums(0, 0, 0);

    public Sums plus(EffectKind kind, long deltaMinor) {
        return switch (kind) {
            case AUTHORISED, PAID, CAPTURED, PAYMENT_REVERSED -> plus(new Sums(deltaMinor, 0, 0));
            case REFUNDED, REFUND_REVERSED -> plus(new Sums(0, -deltaMinor, 0));
            case CHARGED_BACK, CHARGEBACK_REVERSED -> plus(new Sums(0, 0, -deltaMinor));
        };
    }

    public Sums plus(Sums other) {
        return new Sums(
                Math.addExact(collected, other.collected),
                Math.addExact(refunded, other.refunded),
                Math.addExact(disputed, other.disputed));
    }

    public long net() {
        return collected - refunded - disputed;
    }
}
