package tallygate.baselines;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** The shop's writes for a payment or refund. The Spring service and the gateway's handler both run this class. */
public final class OrderBooking {
    private static final String ORDER =
            "INSERT INTO orders (order_id, amount) VALUES (?, ?) ON DUPLICATE KEY UPDATE amount = amount +"
                    + " VALUES(amount)";
    private static final String POINTS = "INSERT INTO points (order_id, amount) VALUES (?, ?)";
    private static final String COUPON = "INSERT INTO coupons (order_id, amount) VALUES (?, ?)";

    private OrderBooking() {}

    public static void book(Connection transaction, String order, long deltaMinor) throws SQLException {
        for (String sql : new String[] {ORDER, POINTS, COUPON}) {
            try (PreparedStatement statement = transaction.prepareStatement(sql)) {
                statement.setString(1, order);
                statement.setLong(2, deltaMinor);
                statement.executeUpdate();
            }
        }
    }
}
