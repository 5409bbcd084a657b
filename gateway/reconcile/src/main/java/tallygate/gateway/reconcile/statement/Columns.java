package tallygate.gateway.reconcile.statement;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.signature.LetterCase;

/** A header. Providers reorder their columns, so they are found by name, ignoring case, spacing and character width. */
public final class Columns {
    private static final int ABSENT = -1;
    private static final int DUPLICATE = -2;
    private static final Pattern IGNORED = Pattern.compile("[\\s\"`]");

    private final List<String> names;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final Map<String, Integer> cache = new HashMap<>();

    public Columns(List<String> names) {
        int width = names.size();
        while (width > 0 && names.get(width - 1).isEmpty()) {
            width--;
        }
        this.names = names.subList(0, width);
        for (int i = 0; i < width; i++) {
            indexes.merge(normalize(names.get(i)), i, (_, _) -> DUPLICATE);
        }
        indexes.remove("");
    }

    /** For comparing types and statuses, in which underscores are kept. */
    public static String keyword(String text) {
        return LetterCase.lower(IGNORED.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll(""));
    }

    public static String normalize(String text) {
        return keyword(text).replace("_", "");
    }

    public int count() {
        return names.size();
    }

    /** Negative if there is no such column. */
    int index(String name) throws BadRowException {
        int index = find(name);
        if (index == DUPLICATE) {
            throw new BadRowException(Sentence.of("file.column-twice", name));
        }
        return index;
    }

    private int find(String name) {
        return cache.computeIfAbsent(name, _ -> {
            int index = indexes.getOrDefault(normalize(name), ABSENT);
            // Metadata keys are the shop's own, so order_id and orderId may both be there.
            boolean isOwnKey = name.contains("metadata") && names.indexOf(name) == names.lastIndexOf(name);
            return index == DUPLICATE && isOwnKey ? names.indexOf(name) : index;
        });
    }

    public boolean has(String... all) {
        return Stream.of(all).allMatch(name -> find(name) != ABSENT);
    }

    /** The first of a column's alternative names that this header uses, or the first name if it uses none. */
    public String oneOf(String... alternatives) {
        for (String name : alternatives) {
            if (find(name) != ABSENT) {
                return name;
            }
        }
        return alternatives[0];
    }

    public void require(String... all) throws BadStatementException {
        List<String> missing = Stream.of(all).filter(name -> !has(name)).toList();
        if (!missing.isEmpty()) {
            throw new BadStatementException(Sentence.of("file.columns-missing", missing));
        }
    }

    /** Files that were joined end to end repeat their header. */
    public boolean isRepeatedBy(TableReader.Row row) {
        return row.fields().size() >= count()
                && row.fields().subList(0, count()).equals(names);
    }

    /** False for a row that starts with a date. */
    public boolean startsWithWord() {
        return !names.isEmpty() && names.getFirst().chars().noneMatch(Character::isDigit);
    }

    public boolean startsWith(String name) {
        return find(name) == 0;
    }

    /** For a report that uses one name for two columns. */
    public Columns withFirstOfEachName() {
        Columns first = new Columns(names);
        for (int i = names.size() - 1; i >= 0; i--) {
            first.indexes.replace(normalize(names.get(i)), i);
        }
        return first;
    }

    /** For a header in an unknown language. The names are those of the columns in their order; some may be empty. */
    public Columns readAs(List<String> known) {
        Columns renamed = new Columns(names);
        renamed.indexes.clear();
        renamed.indexes.putAll(new Columns(known).indexes);
        return renamed;
    }
}
