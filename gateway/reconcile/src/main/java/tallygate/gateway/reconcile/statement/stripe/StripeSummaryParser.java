package tallygate.gateway.reconcile.statement.stripe;

import java.io.IOException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.ReportParser;
import tallygate.gateway.reconcile.statement.StatedBalance;

/** Stripe's balance summary: the starting and ending balance of a period. */
public final class StripeSummaryParser implements ReportParser {
    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private int balances;

    public StripeSummaryParser(Columns header, ReadContext context) throws BadStatementException {
        header.require("description", "currency");
        context.declare(Contents.BALANCES);
    }

    @Override
    public void row(Cells cells) throws BadRowException, IOException {
        boolean isClosing = cells.keyword("category").equals("ending_balance");
        if (!isClosing && !cells.keyword("category").equals("starting_balance")) {
            return;
        }
        cells.requireWidth();
        Matcher stated = DAY.matcher(cells.text("description"));
        if (!stated.find()) {
            throw cells.invalid("description", Sentence.of("file.no-balance-day"));
        }
        ReadContext context = cells.context();
        LocalDate day = context.times().parse(stated.group(), context.zone()).toLocalDate();
        // The API names the midnights around a requested day by their dates in UTC.
        Optional<Period> requested = context.expected().period().filter(Period::isOneDay);
        if (requested.isPresent() && requested.get().widened(1, 1).contains(day)) {
            day = requested.get().first();
        }
        context.observe(day.atStartOfDay(context.zone()));
        context.state(Period.of(day));
        String currency = cells.currency("currency");
        context.emit(new StatedBalance(
                day, isClosing, StatedBalance.Origin.SUMMARY, currency, cells.minor("net_amount", currency)));
        balances++;
    }

    @Override
    public void finish() throws BadStatementException {
        if (balances % 2 != 0) {
            throw new BadStatementException(Sentence.of("file.one-balance"));
        }
    }
}
