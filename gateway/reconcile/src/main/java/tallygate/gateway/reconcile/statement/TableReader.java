package tallygate.gateway.reconcile.statement;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Streams the rows of a delimited text or a worksheet. */
public interface TableReader {
    /** @param line where the row starts, from 1 */
    record Row(long line, List<String> fields) {
        public Row {
            fields = fields.stream().map(Row::trim).toList();
        }

        /** Removes padding and the markers that exports use to keep a spreadsheet from reading an id as a number. */
        private static String trim(String field) {
            String text = field.replace('\u00a0', ' ').trim().strip();
            if (text.length() > 2 && text.startsWith("=\"") && text.endsWith("\"")) {
                return text.substring(2, text.length() - 1);
            }
            return text.startsWith("`") ? text.substring(1).strip() : text;
        }

        /** Empty beyond the end of the row. */
        public String field(int index) {
            return index >= 0 && index < fields.size() ? fields.get(index) : "";
        }

        /** The first field that is not empty. */
        public String label() {
            for (String field : fields) {
                if (!field.isEmpty()) {
                    return field;
                }
            }
            return "";
        }
    }

    /** The next row that has any content, or null at the end. */
    @Nullable
    Row next() throws IOException;

    /**
     * Declares the last row to be the header, which fixes the table's separator and width.
     *
     * @param unquoted whether the provider writes quotation marks in values without escaping them
     */
    void markHeader(boolean unquoted);

    /**
     * Whether 1.200 can be assumed to have a decimal point. Locales with a decimal comma use other field separators.
     */
    boolean impliesDecimalPoint();

    /** Whether serial dates count from 1904, as in workbooks from older Macs. */
    default boolean uses1904Dates() {
        return false;
    }
}
