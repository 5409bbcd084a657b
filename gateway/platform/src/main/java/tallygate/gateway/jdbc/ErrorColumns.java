package tallygate.gateway.jdbc;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.text.ErrorText;
import tallygate.gateway.text.FormerErrors;

/**
 * An error as it is stored: its English text in one column, and its causes, key and arguments in a second, whose name
 * has {@code _sentence} appended. A statement that sets or clears the first must do the same to the second. A row
 * with only the text is read by {@link FormerErrors}.
 *
 * @param sentence null for no error
 */
public record ErrorColumns(String text, @Nullable String sentence) {
    private static final String SENTENCE = "_sentence";

    public static ErrorColumns of(Sentence error) {
        return error.isEmpty()
                ? new ErrorColumns("", null)
                : new ErrorColumns(TextColumns.error(ErrorText.of(error).english()), ErrorText.json(error));
    }

    /** For a column that is NULL without an error. */
    public @Nullable String textOrNull() {
        return sentence == null ? null : text;
    }

    public static Sentence read(Row row, String column) throws SQLException {
        return ErrorText.read(row.text(column), row.text(column + SENTENCE));
    }

    /** A condition that the error {@linkplain Sentence#is has this cause of its own}; null if the column is. */
    public static String is(String column, Cause cause) {
        return "IF(%1$s IS NULL, %2$s, JSON_UNQUOTE(JSON_EXTRACT(%1$s, '$.cause')) <=> '%3$s')"
                .formatted(column + SENTENCE, FormerErrors.condition(column, cause), cause.code());
    }
}
