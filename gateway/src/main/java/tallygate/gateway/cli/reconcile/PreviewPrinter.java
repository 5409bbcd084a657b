package tallygate.gateway.cli.reconcile;

import java.io.PrintWriter;
import java.util.List;
import tallygate.config.text.Messages;
import tallygate.gateway.reconcile.imports.StatementPreview;
import tallygate.gateway.reconcile.statement.Amounts;

/** Prints how a statement file was understood. */
record PreviewPrinter(PrintWriter out, Messages text) {
    void print(StatementPreview preview) {
        preview.files()
                .forEach(file -> line(file.name() + ": "
                        + (file.report().isEmpty()
                                ? text.get("kind.unread-file")
                                : file.report() + ", " + text.get("row-count", file.rows()))));
        if (preview.skippedOrders() > 0) {
            line(text.get("preview.skipped-orders", preview.skippedOrders()));
        }
        if (!preview.firstDay().isEmpty()) {
            line(text.get("preview.days", preview.firstDay(), preview.lastDay()));
            line(text.get("preview.totals") + ":");
        }
        preview.totals()
                .forEach(total -> line(
                        "",
                        text.get("kind." + total.kind()),
                        money(total.sumMinor(), total.currency()),
                        text.get("row-count", total.rows())));
        printRows("preview.first-rows", preview.firstRows());
    }

    void printRows(String titleKey, List<StatementPreview.SampleRow> rows) {
        if (!rows.isEmpty()) {
            line(text.get(titleKey) + ":");
        }
        rows.forEach(row -> line(
                "",
                row.location(),
                row.occurredAt(),
                text.get("kind." + row.kind()),
                money(row.amountMinor(), row.currency()),
                row.transactionId(),
                row.orderId(),
                row.status()));
    }

    /** Control characters from the file must not reach the terminal. */
    private void line(String... fields) {
        out.println("  " + String.join("  ", fields).replaceAll("\\p{Cc}", " ").stripTrailing());
    }

    private static String money(long minor, String currency) {
        return currency.isEmpty() ? "-" : Amounts.text(minor, currency);
    }
}
