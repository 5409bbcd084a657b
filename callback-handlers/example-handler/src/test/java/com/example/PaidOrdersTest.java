package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tallygate.callback.receiver.DeliveryRefusedException;
import tallygate.callback.receiver.HandlerContext;
import tallygate.callback.receiver.TestDelivery;

/** Runs the handler on an in-memory database, without a gateway. */
class PaidOrdersTest {
    private final PaidOrders handler = new PaidOrders();
    private final TestDelivery paid = TestDelivery.payment("A-1", 5000, "USD");
    private final TestDelivery close = TestDelivery.task("close-order", "A-1", "{}");
    private HandlerContext context;

    @BeforeEach
    void placeAnOrder() throws Exception {
        Connection connection = DriverManager.getConnection("jdbc:h2:mem:;MODE=MySQL");
        connection.setAutoCommit(false);
        try (Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE applied_effect (idempotency_key VARBINARY(128) PRIMARY KEY)");
        }
        context = HandlerContext.of(connection, Map.of());
        handler.open(context);
        deliver(place("A-1"));
    }

    @AfterEach
    void closeTheDatabase() throws SQLException {
        context.transaction().close();
    }

    @Test
    void aPaymentEarnsOnceAndRefundsTakeItBack() throws Exception {
        deliver(paid, paid.duplicate(), close);
        assertOrder("A-1 is PAID: net 5000, a coupon, li has 500 points");
        deliver(paid.refund(1205));
        assertOrder("A-1 is PAID: net 3795, no coupon, li has 379 points");
        deliver(paid.refund(3795));
        assertOrder("A-1 is REFUNDED: net 0, no coupon, li has 0 points");
    }

    @Test
    void aRefundMayComeBeforeItsPayment() throws Exception {
        deliver(paid.refund(1205));
        assertOrder("A-1 is UNPAID: net -1205, no coupon, li has 0 points");
        deliver(paid);
        assertOrder("A-1 is PAID: net 3795, no coupon, li has 379 points");
    }

    @Test
    void aCorrectionMovesTheRewards() throws Exception {
        deliver(place("A-2"), paid);
        deliver(paid.movedTo("A-2").toArray(TestDelivery[]::new));
        assertOrder("A-1 is UNPAID: net 0, no coupon, li has 500 points");
        assertOrder("A-2 is PAID: net 5000, a coupon, li has 500 points");
    }

    @Test
    void aPaymentAfterClosingIsOwedBack() throws Exception {
        deliver(close, paid);
        assertOrder("A-1 is REFUND_DUE: net 5000, no coupon, li has 0 points");
        deliver(paid.refund(5000));
        assertOrder("A-1 is CLOSED: net 0, no coupon, li has 0 points");
    }

    @Test
    void tooLittleOrAnotherCurrencyEarnsNothing() throws Exception {
        deliver(TestDelivery.payment("A-1", 4999, "USD"));
        assertThrows(DeliveryRefusedException.class, () -> deliver(TestDelivery.payment("A-1", 5000, "JPY")));
        assertOrder("A-1 is UNPAID: net 4999, no coupon, li has 0 points");
    }

    @Test
    void aPaymentWaitsForItsOrder() throws Exception {
        TestDelivery early = TestDelivery.payment("A-2", 5000, "USD");
        assertFalse(early.deliverTo(handler, context));
        deliver(place("A-2"), early.duplicate());
        assertOrder("A-2 is PAID: net 5000, a coupon, li has 500 points");
    }

    private static TestDelivery place(String order) {
        return TestDelivery.task("place-order", order, """
            {"customer": "li", "totalMinor": 5000, "currency": "USD"}
            """);
    }

    private void deliver(TestDelivery... deliveries) throws Exception {
        for (TestDelivery delivery : deliveries) {
            assertTrue(delivery.deliverTo(handler, context));
        }
    }

    private void assertOrder(String expected) throws SQLException {
        assertEquals(expected, new ShopTables(context.transaction()).describe(expected.split(" ", 2)[0]));
    }
}
