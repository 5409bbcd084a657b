package tallygate.gateway.reconcile.statement.china;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.ReportParser;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * The base of the parsers for WeChat Pay's two statements, of trades and of balance movements. Each has detail rows,
 * which a subclass parses, then a summary header and one summary row. Several statements may follow each other in one
 * file. A file is refused if it lacks the summary, or if the details do not add up to it.
 */
abstract class WechatParser implements ReportParser {
    static final String CNY = "CNY";

    private final String countColumn;
    private final Map<String, BigDecimal> totals = new LinkedHashMap<>();
    private @Nullable Columns summary;
    private boolean ended;

    /** @param countColumn the summary's row count */
    WechatParser(String countColumn, String... totalColumns) {
        this.countColumn = countColumn;
        totals.put(countColumn, BigDecimal.ZERO);
        for (String column : totalColumns) {
            totals.put(column, BigDecimal.ZERO);
        }
    }

    abstract StatementRow parse(Cells cells) throws BadRowException;

    /** Adds a detail row's value to the sums that these columns of the summary must equal. */
    final void add(BigDecimal value, String... totalColumns) {
        for (String column : totalColumns) {
            totals.merge(column, value, BigDecimal::add);
        }
    }

    @Override
    public final boolean isUnquoted() {
        return true;
    }

    @Override
    public final void row(Cells cells) throws BadRowException, IOException {
        if (ended) {
            if (!cells.columns().isRepeatedBy(cells.row())) {
                throw new BadRowException(Sentence.of("file.after-summary"));
            }
            ended = false;
            summary = null;
            totals.replaceAll((_, _) -> BigDecimal.ZERO);
        } else if (summary != null) {
            ended = true;
            checkSummary(new Cells(summary, cells.row(), cells.context()));
        } else if (!cells.row().fields().contains(countColumn)
                || cells.row().fields().contains(CNY)) {
            add(BigDecimal.ONE, countColumn);
            cells.requireWidth();
            cells.context().emit(parse(cells));
        } else {
            summary = new Columns(cells.row().fields());
        }
    }

    private void checkSummary(Cells stated) throws BadRowException {
        stated.requireWidth();
        for (var total : totals.entrySet()) {
            // Rows state fees with five decimals; some summaries round them to two.
            int scale = Math.max(2, stated.decimalOrZero(total.getKey(), CNY).scale());
            BigDecimal sum = total.getValue();
            stated.requireTotal(total.getKey(), sum.scale() > scale ? sum.setScale(scale, RoundingMode.HALF_UP) : sum);
        }
    }

    @Override
    public final void finish() throws BadStatementException {
        if (!ended) {
            throw new BadStatementException(Sentence.of("file.no-summary"));
        }
    }
}
