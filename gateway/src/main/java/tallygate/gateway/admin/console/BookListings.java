package tallygate.gateway.admin.console;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.Mentions;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.payment.LedgerRow;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;

/** The tables of the month-end pages. */
public record BookListings(PageContext context, Messages text) {
    static BookListings of(PageContext context) {
        return new BookListings(context, context.messages("books"));
    }

    public static String address(String account, String page, Period period) {
        return "/books/" + LocalUrls.encode(account) + page + "?from=" + period.first() + "&through=" + period.last();
    }

    static String address(String account, Payout payout) {
        return "/books/" + LocalUrls.encode(account) + "/payouts/"
                + LocalUrls.encode(payout.id()).replace("+", "%20") + "?currency=" + payout.currency();
    }

    public String say(Sentence sentence) {
        return sentence.in(StatementPages.language(context));
    }

    /** Fees with more decimals than their currency are rounded. */
    public String money(BigDecimal amount, String currency) {
        return context.money(Amounts.minor(amount, currency), currency);
    }

    private Listing listing(String title, String columns, List<Row> rows, String empty) {
        return new Listing(context, title, "", rows)
                .headings(Stream.of(columns.split(" ", -1))
                        .map(column -> text.get("column." + column))
                        .toList())
                .emptyText(text.get(empty), "");
    }

    private static Row row(String href, String... cells) {
        return new Row("", href, Stream.of(cells).map(Cell::of).toList());
    }

    Listing months(Set<String> accounts, YearMonth current) {
        return listing(
                text.get("months"),
                "month account",
                Stream.of(current.minusMonths(1), current)
                        .flatMap(month -> accounts.stream()
                                .sorted()
                                .map(account -> row(address(account, "", Period.of(month)), month.toString(), account)))
                        .toList(),
                "no-rows");
    }

    Listing mentions(String id, List<Mentions.Mention> mentions) {
        return listing(
                        id,
                        "kind account day note",
                        mentions.stream()
                                .map(one -> row(
                                        one.href(),
                                        text.get("mention." + one.kind()),
                                        one.account(),
                                        one.day(),
                                        one.detail()))
                                .toList(),
                        "no-rows")
                .note(text.get("mention.lead"), "wait")
                .link(text.get("mention.prefix"), "/tasks?orderPrefix=" + LocalUrls.encode(id));
    }

    Listing differences(List<DiscrepancyRow> open) {
        return listing(
                text.get("sheet.discrepancies"),
                "order day note",
                open.stream()
                        .map(one -> new Row(
                                Long.toString(one.id()),
                                "/discrepancies/" + one.id(),
                                Cell.of(
                                        one.finding().bizId().isEmpty()
                                                ? context.shortened(
                                                        one.finding().reference())
                                                : one.finding().bizId()),
                                Cell.of(one.finding()
                                        .day()
                                        .map(LocalDate::toString)
                                        .orElse("–")),
                                Cell.of(say(one.finding().sentence()))))
                        .toList(),
                "no-discrepancies");
    }

    Listing payouts(String account, List<Payout> payouts) {
        return listing(
                text.get("sheet.payouts"),
                "payout day expected paid-out status",
                payouts.stream()
                        .map(payout -> new Row(
                                "",
                                address(account, payout),
                                Cell.of(payout.id()),
                                Cell.of(payout.day().toString()),
                                Cell.of(money(payout.expected(), payout.currency())),
                                Cell.of(payout.amount()
                                        .map(amount -> money(amount, payout.currency()))
                                        .orElse("–")),
                                Cell.withIcon(
                                        switch (payout.status()) {
                                            case EXPLAINED -> "good";
                                            case DIFFERS -> "failed";
                                            case UNCHECKED -> "warn";
                                        },
                                        text.get("payout." + payout.status().code()))))
                        .toList(),
                "no-payouts");
    }

    Listing payout(String account, Payout payout) {
        String rows = address(account, "/rows", payout.days()) + "&payout=" + LocalUrls.encode(payout.id());
        String currency = payout.currency();
        List<Row> parts = new ArrayList<>();
        for (Category category :
                List.of(Category.COLLECTED, Category.REFUNDED, Category.DISPUTED, Category.FEES, Category.OTHER)) {
            parts.add(row(
                    rows + "&figure=" + category.code(),
                    text.get("figure." + category.code()),
                    money(payout.part(category), currency)));
        }
        if (payout.carried().signum() != 0) {
            parts.add(row("", text.get("column.carried"), money(payout.carried(), currency)));
        }
        parts.add(row(rows, text.get("column.expected"), money(payout.expected(), currency)));
        parts.add(row(
                "",
                text.get("column.paid-out"),
                payout.amount().map(amount -> money(amount, currency)).orElse("–")));
        payout.difference()
                .ifPresent(
                        difference -> parts.add(row("", text.get("column.difference"), money(difference, currency))));
        Listing listing = listing(text.get("payout.title", payout.id()), "figure amount", parts, "no-rows")
                .note(
                        say(payout.sentence()),
                        switch (payout.status()) {
                            case EXPLAINED -> "good";
                            case DIFFERS -> "fault";
                            case UNCHECKED -> "wait";
                        })
                .parent(
                        account + " " + YearMonth.from(payout.day()),
                        address(account, "", Period.of(YearMonth.from(payout.day()))));
        return !context.may("reconcile")
                ? listing
                : listing.form(
                        text.get("payout.enter"),
                        address(account, payout),
                        text.get("payout.check"),
                        Listing.Field.text(text.get("payout.amount", currency), "amount"));
    }

    Listing rows(List<StoredStatementRow> rows) {
        return listing(
                text.get("sheet.statement"),
                "transaction order day amount fees net result",
                rows.stream()
                        .map(stored -> {
                            RowGroup row = RowGroup.of(stored);
                            return row(
                                    stored.task().map(task -> "/tasks/" + task).orElse(""),
                                    stored.row().ids().transaction(),
                                    stored.row().ids().order(),
                                    stored.day().toString(),
                                    money(row.amount(), row.currency()),
                                    money(row.fees().negate(), row.settledCurrency()),
                                    money(row.net(), row.settledCurrency()),
                                    say(MatchResult.label(stored.result())));
                        })
                        .toList(),
                "no-rows");
    }

    Listing entries(List<LedgerRow> entries) {
        return listing(
                text.get("sheet.entries"),
                "payment order time amount delivery",
                entries.stream()
                        .map(entry -> row(
                                entry.task().map(task -> "/tasks/" + task).orElse(""),
                                entry.paymentId(),
                                entry.order(),
                                context.time(entry.time()),
                                context.money(
                                        entry.amount().minor(), entry.amount().currency()),
                                text.get("delivery." + entry.delivery().code())))
                        .toList(),
                "no-rows");
    }
}
