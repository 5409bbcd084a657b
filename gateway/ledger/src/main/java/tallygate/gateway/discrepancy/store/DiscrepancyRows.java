package tallygate.gateway.discrepancy.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.jdbc.NoteColumns;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.text.SentenceJson;

/** Maps {@code discrepancy} rows. */
public final class DiscrepancyRows {
    private static final Logger log = LoggerFactory.getLogger(DiscrepancyRows.class);

    /** The column {@code detail} is cut here, so a longer text is read from its sentence. */
    static final int DETAIL_MAX = 1000;

    private DiscrepancyRows() {}

    public static DiscrepancyRow row(Row row) throws SQLException {
        Sentence sentence = sentence(row);
        return new DiscrepancyRow(
                row.getLong("id"),
                row.getInt("version"),
                new DiscrepancyFinding(
                        row.getString("kind"),
                        row.text("source"),
                        row.text("reference"),
                        row.getString("statement"),
                        row.optionalLong("task_id"),
                        row.text("biz_id"),
                        row.optionalLong("ours_minor"),
                        row.optionalLong("theirs_minor"),
                        row.getString("currency"),
                        sentence.english().length() > DETAIL_MAX ? sentence.english() : row.getString("detail"),
                        row.optionalString("bill_day").map(LocalDate::parse),
                        sentence,
                        DiscrepancyFinding.Delivery.values()[row.getInt("delivery")],
                        Set.of()),
                DiscrepancyStatus.of(row.getInt("status")),
                row.getString("owner"),
                NoteColumns.read(row, "note"),
                NoteColumns.read(row, "resolution").mapTexts(DiscrepancyMove.Resolve::unescaped),
                row.getString("resolved_by"),
                row.instant("opened_at"),
                row.instant("updated_at"),
                row.instant("seen_at"),
                row.optionalInstant("resolved_at"));
    }

    /** An old row, or one with a very long text, has only the English detail. */
    private static Sentence sentence(Row row) throws SQLException {
        String detail = row.getString("detail");
        try {
            Sentence stored = renderable(Objects.requireNonNullElse(row.getString("sentence"), "{}"));
            return stored.english().isEmpty() ? Sentence.verbatim(detail) : stored;
        } catch (JsonProcessingException | RuntimeException e) {
            log.error("discrepancy={} its text could not be rendered; showing the English one", row.getLong("id"), e);
            return Sentence.verbatim(detail);
        }
    }

    /** Tries every language here, so that no page has to. Empty if another version stored keys that this one lacks. */
    private static Sentence renderable(String text) throws JsonProcessingException {
        JsonNode json = PlainJson.MAPPER.readTree(text);
        Sentence stored = SentenceJson.read(json, "");
        List<String> keys = json.findValuesAsText("key");
        if (stored.english().isEmpty() && !keys.isEmpty() && keys.stream().allMatch(Sentence::isKnown)) {
            throw new IllegalArgumentException("arguments are missing in " + keys);
        }
        Stream.of(Language.values()).forEach(stored::in);
        return stored;
    }
}
