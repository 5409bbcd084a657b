package com.example;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** The shop's SQL, for MySQL and MariaDB. */
record ShopTables(Connection transaction) {
    void create() throws SQLException {
        execute("""
            CREATE TABLE IF NOT EXISTS orders (
              order_no    VARCHAR(64) PRIMARY KEY,
              customer    VARCHAR(64) NOT NULL,
              currency    CHAR(3)     NOT NULL,
              total_minor BIGINT      NOT NULL,
              paid_minor  BIGINT      NOT NULL DEFAULT 0,
              net_minor   BIGINT      NOT NULL DEFAULT 0,
              closed      BOOLEAN     NOT NULL DEFAULT FALSE,
              state       VARCHAR(16) NOT NULL DEFAULT 'UNPAID',
              points      BIGINT      NOT NULL DEFAULT 0)
            """);
        execute("CREATE TABLE IF NOT EXISTS points (customer VARCHAR(64) PRIMARY KEY, balance BIGINT NOT NULL)");
        execute("CREATE TABLE IF NOT EXISTS coupons (order_no VARCHAR(64) PRIMARY KEY, valid BOOLEAN NOT NULL)");
    }

    void insert(Order order) throws SQLException {
        execute(
                "INSERT INTO orders (order_no, customer, currency, total_minor) VALUES (?, ?, ?, ?)",
                order.number(),
                order.customer(),
                order.currency(),
                order.totalMinor());
        execute("INSERT INTO points VALUES (?, 0) ON DUPLICATE KEY UPDATE balance = balance", order.customer());
        execute("INSERT INTO coupons VALUES (?, FALSE)", order.number());
    }

    /** The lock makes a payment and the closing of its order take turns. */
    Optional<Order> lock(String number) throws SQLException {
        try (PreparedStatement query = prepare("SELECT * FROM orders WHERE order_no = ? FOR UPDATE", number);
                ResultSet row = query.executeQuery()) {
            if (!row.next()) {
                return Optional.empty();
            }
            return Optional.of(new Order(
                    number,
                    row.getString("customer"),
                    row.getString("currency"),
                    row.getLong("total_minor"),
                    row.getLong("paid_minor"),
                    row.getLong("net_minor"),
                    row.getBoolean("closed")));
        }
    }

    /** @param points what the order earns now; the customer gets the difference from what it had earned */
    void update(Order order, long points) throws SQLException {
        execute(
                "UPDATE points SET balance = balance + ? - (SELECT points FROM orders WHERE order_no = ?)"
                        + " WHERE customer = ?",
                points,
                order.number(),
                order.customer());
        execute(
                "UPDATE orders SET paid_minor = ?, net_minor = ?, closed = ?, state = ?, points = ? WHERE order_no = ?",
                order.paidMinor(),
                order.netMinor(),
                order.isClosed(),
                order.state().name(),
                points,
                order.number());
        execute("UPDATE coupons SET valid = ? WHERE order_no = ?", order.earnsCoupon(), order.number());
    }

    String describe(String number) throws SQLException {
        try (PreparedStatement query = prepare("""
            SELECT o.state, o.net_minor, o.customer, p.balance, c.valid
            FROM orders o JOIN points p ON p.customer = o.customer JOIN coupons c ON c.order_no = o.order_no
            WHERE o.order_no = ?
            """, number);
                ResultSet row = query.executeQuery()) {
            row.next();
            return "%s is %s: net %d, %s, %s has %d points"
                    .formatted(
                            number,
                            row.getString("state"),
                            row.getLong("net_minor"),
                            row.getBoolean("valid") ? "a coupon" : "no coupon",
                            row.getString("customer"),
                            row.getLong("balance"));
        }
    }

    private void execute(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = prepare(sql, values)) {
            statement.executeUpdate();
        }
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = transaction.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
