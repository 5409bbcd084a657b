package tallygate.gateway.reconcile.statement;

import java.io.IOException;
import tallygate.callback.Sentence;

/**
 * Parses one kind of provider report: turns the rows of one table into statement rows, and checks its control totals.
 * {@code StatementReader} creates a parser once it has recognised the table's header. It calls {@link #columns} and
 * {@link #isUnquoted}, then {@link #preamble} for each row above the header, {@link #row} for each row below it, and
 * finally {@link #finish}.
 *
 * <p>A parser returns no rows. It passes them to {@code emit} of the {@link ReadContext}, to which it also declares the
 * report's {@link Contents}. A {@link BadRowException} is collected with its line number while reading goes on, and the
 * upload is refused at the end.
 */
public interface ReportParser {
    /** Checks a row above the header. By default it is ignored, unless it looks like a data row. */
    default void preamble(Cells cells) throws BadRowException, IOException {
        // Sorting a sheet can move the header below data rows, which must not pass for titles.
        long numeric = cells.row().fields().stream()
                .filter(field -> field.chars().anyMatch(Character::isDigit))
                .count();
        if (numeric >= 3 && cells.row().fields().size() >= cells.columns().count()) {
            throw new BadRowException(Sentence.of("file.row-above-header"));
        }
    }

    /** Reads a row below the header, which may also be a footer or a repeated header. */
    void row(Cells cells) throws BadRowException, IOException;

    /** The header by which this parser reads its rows. */
    default Columns columns(Columns header) {
        return header;
    }

    /** Called after the last row, for example to refuse a file that lacks its footer. */
    default void finish() throws BadStatementException {}

    /**
     * Whether the provider writes quotation marks in values without escaping them, as WeChat Pay and Alipay do. The
     * reader then does not let such a mark start a quoted field that runs into the following lines, provided that a
     * plain split gives the header's number of fields.
     */
    default boolean isUnquoted() {
        return false;
    }
}
