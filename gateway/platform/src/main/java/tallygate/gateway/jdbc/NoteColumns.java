package tallygate.gateway.jdbc;

import java.sql.SQLException;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.text.SentenceJson;

/**
 * Stores a note, reason or resolution in two columns: {@code NAME} has its English text, and {@code NAME_sentence} its
 * message, if the gateway wrote it. A person's words have only the first.
 */
public final class NoteColumns {
    private static final int CHARS_MAX = 1_000;

    private NoteColumns() {}

    public static String text(Sentence note) {
        return TextColumns.truncate(note.english(), CHARS_MAX);
    }

    public static Optional<String> sentence(Sentence note) {
        return note.key().isEmpty() || note.english().length() > CHARS_MAX
                ? Optional.empty()
                : Optional.of(SentenceJson.write(note).toString());
    }

    /** The text prevails if the two differ, because it is what was audited, and some statements change only that. */
    public static Sentence read(Row row, String column) throws SQLException {
        String text = row.getString(column);
        return row.optionalString(column + "_sentence")
                .map(json -> SentenceJson.read(json, text))
                .filter(sentence -> sentence.english().equals(text))
                .orElse(Sentence.verbatim(text));
    }
}
