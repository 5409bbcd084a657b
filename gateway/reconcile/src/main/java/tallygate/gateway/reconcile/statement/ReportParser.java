package tallygate.gateway.reconcile.statement;

import java.io.IOException;
import tallygate.callback.Sentence;

/**
 * Turns the rows of one table into statement rows and checks its control totals. It declares its {@link Contents} to
 * the context.
 */
public interface ReportParser {
    /** A row above the header. */
    default void preamble(Cells cells) throws BadRowException, IOException {
        // Sorting a sheet can move the header below data rows, which must not pass for titles.
        long numeric = cells.row().fields().stream()
                .filter(field -> field.chars().anyMatch(Character::isDigit))
                .count();
        if (numeric >= 3 && cells.row().fields().size() >= cells.columns().count()) {
            throw new BadRowException(Sentence.of("file.row-above-header"));
        }
    }

    void row(Cells cells) throws BadRowException, IOException;

    /** The header by which this parser reads its rows. */
    default Columns columns(Columns header) {
        return header;
    }

    default void finish() throws BadStatementException {}

    /** See {@link TableReader#markHeader}. */
    default boolean isUnquoted() {
        return false;
    }
}
