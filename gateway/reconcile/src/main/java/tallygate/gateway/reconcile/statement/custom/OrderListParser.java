package tallygate.gateway.reconcile.statement.custom;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.OrderRow;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.ReportParser;

/** The shop's order list, with the fields of the orders API or the columns of a WooCommerce or Shopify export. */
public final class OrderListParser implements ReportParser {
    private static final String[] ORDER = {"orderId", "Order Number", "Order", "订单号"};
    private static final String[] STATUS = {"Financial Status", "Order Status", "status", "订单状态"};

    private final String orderColumn;
    private final String statusColumn;
    private final String totalColumn;
    private final String currencyColumn;
    private final String paidColumn;
    private final String createdColumn;

    public OrderListParser(Columns header, ReadContext context) {
        orderColumn = header.has("Financial Status", "Name") ? "Name" : header.oneOf(ORDER);
        statusColumn = header.oneOf(STATUS);
        totalColumn = header.oneOf("amountMinor", "Total", "Order Total", "amount", "订单金额");
        currencyColumn = header.oneOf("currency", "Order Currency", "币种");
        paidColumn = header.oneOf("paidAt", "Paid Date", "Date Paid", "支付时间");
        createdColumn = header.oneOf("Order Date", "date", "Created at");
        context.declare(Contents.ORDERS);
    }

    public static boolean recognizes(Columns header) {
        return header.has("Financial Status", "Name") || header.has(header.oneOf(ORDER), header.oneOf(STATUS));
    }

    @Override
    public void row(Cells cells) throws BadRowException, IOException {
        // Shopify continues an order with a row for each further item.
        if (cells.columns().isRepeatedBy(cells.row()) || (orderColumn.equals("Name") && !cells.has(statusColumn))) {
            return;
        }
        cells.requireWidth();
        String status = switch (cells.keyword(statusColumn)
                .replaceFirst("^wc-", "")
                .replaceAll("[-_]", "")) {
            case "paid", "processing", "completed", "refunded", "partiallyrefunded", "已支付", "已完成", "已退款" -> "paid";
            case "open", "pending", "pendingpayment", "onhold", "authorized", "partiallypaid", "unpaid", "待支付" ->
                "open";
            case "closed", "cancelled", "canceled", "voided", "expired", "已关闭", "已取消" -> "closed";
            case "failed", "支付失败" -> "failed";
            default -> "";
        };
        if (status.isEmpty()) {
            cells.context().skipOrder();
            return;
        }
        String currency = cells.has(totalColumn) && cells.has(currencyColumn) ? cells.currency(currencyColumn) : "";
        BigDecimal stated = cells.decimalOrZero(totalColumn, currency);
        boolean isMinor = totalColumn.equals("amountMinor");
        if (isMinor && currency.isEmpty() && stated.stripTrailingZeros().scale() > 0) {
            throw cells.invalid(totalColumn, Sentence.of("file.not-an-amount"));
        }
        BigDecimal major = stated.movePointLeft(isMinor ? Amounts.decimals(currency) : 0);
        long total = currency.isEmpty() ? 0 : cells.toMinor(totalColumn, major, currency);
        Optional<OrderRow.Total> withoutCurrency =
                Optional.of(new OrderRow.Total(stated, isMinor)).filter(_ -> currency.isEmpty() && stated.signum() > 0);
        // A free order needs no payment.
        boolean isFree = cells.has(totalColumn) && stated.signum() <= 0;
        String timeColumn = cells.has(paidColumn) ? paidColumn : createdColumn;
        Optional<Instant> time = cells.has(timeColumn)
                ? Optional.of(cells.time(timeColumn, cells.context().zone()))
                : Optional.empty();
        if (!isFree) {
            cells.context()
                    .emit(new OrderRow(cells.requiredKey(orderColumn), status, total, currency, withoutCurrency, time));
        }
    }
}
