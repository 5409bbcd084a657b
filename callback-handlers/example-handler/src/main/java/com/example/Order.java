package com.example;

import java.util.Set;

/**
 * The shop's rules. State, points and coupon follow from sums, so a refund may arrive before its payment.
 *
 * @param paidMinor the payments, less those that were reversed
 * @param netMinor what is left of them after refunds and disputes
 */
record Order(
        String number,
        String customer,
        String currency,
        long totalMinor,
        long paidMinor,
        long netMinor,
        boolean isClosed) {
    private static final Set<String> PAYMENT_KINDS = Set.of("paid", "captured", "payment-reversed");

    enum State {
        UNPAID,
        PAID,
        REFUNDED,
        CLOSED,
        /** Closed, but it holds the customer's money. */
        REFUND_DUE
    }

    Order book(String kind, long deltaMinor) {
        long paid = PAYMENT_KINDS.contains(kind) ? paidMinor + deltaMinor : paidMinor;
        return new Order(number, customer, currency, totalMinor, paid, netMinor + deltaMinor, isClosed);
    }

    Order closeIfUnpaid() {
        return state() == State.UNPAID
                ? new Order(number, customer, currency, totalMinor, paidMinor, netMinor, true)
                : this;
    }

    State state() {
        if (isClosed) {
            return netMinor > 0 ? State.REFUND_DUE : State.CLOSED;
        }
        if (paidMinor < totalMinor) {
            return State.UNPAID;
        }
        return netMinor > 0 ? State.PAID : State.REFUNDED;
    }

    /** A partial refund takes back its share. Paying too much earns nothing extra. */
    long points(long minorUnitsPerPoint) {
        return state() == State.PAID ? Math.min(netMinor, totalMinor) / minorUnitsPerPoint : 0;
    }

    boolean earnsCoupon() {
        return state() == State.PAID && netMinor >= totalMinor;
    }
}
