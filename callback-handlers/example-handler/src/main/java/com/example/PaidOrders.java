package com.example;

import java.sql.SQLException;
import java.util.Optional;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.DeliveryRefusedException;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;

/** Keeps an order, its points and its coupon in step with its money. The gateway commits each delivery once. */
public final class PaidOrders implements CallbackHandler {
    private long minorUnitsPerPoint;

    @Override
    public void open(HandlerContext context) throws SQLException {
        minorUnitsPerPoint = Long.parseLong(context.settings().getOrDefault("minor-units-per-point", "10"));
        if (minorUnitsPerPoint <= 0) {
            throw new IllegalArgumentException("minor-units-per-point must be positive");
        }
        new ShopTables(context.transaction()).create();
    }

    @Override
    public boolean handle(Envelope event, HandlerContext context) throws SQLException {
        var tables = new ShopTables(context.transaction());
        if (event.eventType().equals("place-order")) {
            tables.insert(newOrder(event));
            return true;
        }
        boolean closes = event.eventType().equals("close-order");
        if (!closes && event.deltaMinor() == 0) {
            return true;
        }
        Optional<Order> found = tables.lock(event.bizId());
        if (found.isEmpty()) {
            return false;
        }
        Order order = closes ? found.get().closeIfUnpaid() : book(found.get(), event);
        tables.update(order, order.points(minorUnitsPerPoint));
        // Only for watching the example: unlike the writes, a printed line is not rolled back.
        System.out.println(tables.describe(order.number())); // console
        return true;
    }

    private static Order book(Order order, Envelope event) {
        if (!order.currency().equals(event.currency())) {
            throw new DeliveryRefusedException("the order is in " + order.currency() + ", not " + event.currency());
        }
        return order.book(event.kind(), event.deltaMinor());
    }

    /** Stands in for the shop's checkout, which would insert the order itself. */
    private static Order newOrder(Envelope task) {
        String customer = task.payload().path("customer").asText();
        String currency = task.payload().path("currency").asText();
        long totalMinor = task.payload().path("totalMinor").asLong();
        if (task.bizId().isEmpty() || customer.isEmpty() || !currency.matches("[A-Z]{3}") || totalMinor <= 0) {
            throw new DeliveryRefusedException("an order needs bizId, customer, currency and totalMinor");
        }
        return new Order(task.bizId(), customer, currency, totalMinor, 0, 0, false);
    }
}
