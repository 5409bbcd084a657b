package tallygate.gateway.reconcile.statement;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The base of the parsers for reports with one movement per row and no footer. A subclass turns each data row into a
 * {@link StatementRow} in {@link #parse}, and this class passes it to the {@link ReadContext}. A repeated header is
 * skipped. A totals row that was added in a spreadsheet must equal the sum of the amount column so far.
 */
public abstract class FlatReportParser implements ReportParser {
    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|summe|gesamt|合计|总计)[:：]?");

    private static final int COUNTED_MAX = 100_000;

    protected final String timeColumn;
    protected final String amountColumn;
    private final Map<String, Integer> occurrences = new HashMap<>();
    private BigDecimal sum = BigDecimal.ZERO;

    protected FlatReportParser(String timeColumn, String amountColumn) {
        this.timeColumn = timeColumn;
        this.amountColumn = amountColumn;
    }

    protected abstract StatementRow parse(Cells cells) throws BadRowException;

    @Override
    public final void row(Cells cells) throws BadRowException, IOException {
        if (cells.columns().isRepeatedBy(cells.row())) {
            return;
        }
        String label = cells.row().label();
        if (TOTAL.matcher(label).matches()
                && (!cells.has(timeColumn) || cells.text(timeColumn).equals(label))) {
            if (cells.has(amountColumn)) {
                cells.requireTotal(amountColumn, sum);
            }
            return;
        }
        cells.requireWidth();
        StatementRow row = parse(cells);
        sum = sum.add(cells.decimalOrZero(amountColumn, row.currency()));
        cells.context().emit(row);
    }

    /**
     * An id for a row that has none of its own. Equal rows are numbered, so each counts and another export gives the
     * same ids.
     */
    protected final String derivedId(Cells cells, String description) {
        String text = description.length() > 150 ? description.substring(0, 150) : description;
        return text + ":"
                + (occurrences.size() < COUNTED_MAX
                        ? occurrences.merge(text, 1, Integer::sum).toString()
                        : "line " + cells.line());
    }
}
