package tallygate.gateway.cli.support;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tallygate.callback.provider.read.Amounts;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.privacy.DisplayText;

/** Prints JSON items as aligned columns under a header, one line per item. */
public final class Table {
    private final Map<String, Function<JsonNode, String>> columns = new LinkedHashMap<>();

    /** Adds a column for each of these JSON fields, titled by the message {@code column.FIELD}. */
    public Table fields(String... names) {
        for (String name : names) {
            column(name, item -> worded(name, item.path(name).asText("")));
        }
        return this;
    }

    private static String worded(String field, String value) {
        return switch (field) {
            case "kind" -> Terminal.label("ledger-kind", value);
            case "role" -> Terminal.label("role", value);
            default -> value;
        };
    }

    public Table column(String name, Function<JsonNode, String> value) {
        columns.put(message("column." + name), value);
        return this;
    }

    /** Adds a column that shows one of two texts, depending on a boolean field. */
    public Table flag(String name, String field, String whenTrue, String whenFalse) {
        return column(name, item -> item.path(field).asBoolean() ? whenTrue : whenFalse);
    }

    /** Adds {@code amountMinor} and {@code currency} as a decimal amount. */
    public Table amount(Function<Money, String> format) {
        return column("amount", item -> amountOf(item, format));
    }

    /** Empty if the item has no {@code amountMinor}. */
    public static String amountOf(JsonNode item, Function<Money, String> format) {
        if (!item.hasNonNull("amountMinor")) {
            return "";
        }
        long minor = item.get("amountMinor").asLong();
        String currency = item.path("currency").asText("");
        return Amounts.isoDecimals(currency).isPresent()
                ? format.apply(new Money(minor, currency))
                : message("list.minor-units", minor, currency);
    }

    /** One page of an API list, followed by the option for the next page. */
    public String page(JsonNode page) {
        return rows(page.path("items")) + more(page);
    }

    /** A line with the option for the next page, if there is one. */
    public static String more(JsonNode page) {
        String next = page.path("next").asText("");
        return next.isEmpty() ? "" : "\n" + message("list.more", Terminal.quote(next));
    }

    public String rows(Iterable<JsonNode> items) {
        List<List<String>> rows = new ArrayList<>();
        items.forEach(item -> rows.add(
                columns.values().stream().map(value -> cell(value.apply(item))).toList()));
        if (rows.isEmpty()) {
            return message("list.empty");
        }
        rows.addFirst(List.copyOf(columns.keySet()));
        return align(rows);
    }

    /** Prints one item from top to bottom, with a line for each column in which it has a value. */
    public String lines(JsonNode item) {
        return align(columns.entrySet().stream()
                .filter(column -> !column.getValue().apply(item).isEmpty())
                .map(column -> List.of(column.getKey(), cell(column.getValue().apply(item))))
                .toList());
    }

    /** Aligns rows that all have the same number of cells. */
    public static String align(List<List<String>> rows) {
        int[] widths = IntStream.range(0, rows.getFirst().size())
                .map(i -> rows.stream().mapToInt(row -> width(row.get(i))).max().orElseThrow())
                .toArray();
        return rows.stream().map(row -> line(row, widths)).collect(Collectors.joining("\n"));
    }

    private static String line(List<String> cells, int[] widths) {
        return IntStream.range(0, widths.length)
                .mapToObj(i -> cells.get(i) + " ".repeat(widths[i] - width(cells.get(i))))
                .collect(Collectors.joining("  "))
                .stripTrailing();
    }

    private static String cell(String text) {
        return text.isEmpty() ? "-" : DisplayText.text(text).replace('\n', ' ').replace('\t', ' ');
    }

    private static int width(String text) {
        return text.codePoints().map(c -> isWide(c) ? 2 : 1).sum();
    }

    /** Chinese characters, and the two ranges of their punctuation. */
    private static boolean isWide(int c) {
        return Character.isIdeographic(c) || (c >= 0x3000 && c <= 0x303E) || (c >= 0xFF01 && c <= 0xFF60);
    }
}
