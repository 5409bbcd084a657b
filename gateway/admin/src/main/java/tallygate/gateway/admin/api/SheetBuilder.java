package tallygate.gateway.admin.api;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.Spreadsheets.Sheet;

/** Defines a sheet column by column. It has one row for each item, and reads the items only while it is written. */
final class SheetBuilder<T> {
    private final String code;
    private final Messages text;
    private final Supplier<Iterator<T>> items;
    private final List<String> headings = new ArrayList<>();
    private final List<Integer> widths = new ArrayList<>();
    private final List<Function<T, Object>> cells = new ArrayList<>();

    SheetBuilder(String code, Messages text, Supplier<Iterator<T>> items) {
        this.code = code;
        this.text = text;
        this.items = items;
    }

    /**
     * @param name the heading is the message {@code column.NAME}
     * @param width in characters
     */
    SheetBuilder<T> column(String name, int width, Function<T, Object> cell) {
        headings.add(text.get("column." + name));
        widths.add(width);
        cells.add(cell);
        return this;
    }

    Sheet build() {
        return new Sheet(code, text.get("sheet." + code), List.copyOf(headings), List.copyOf(widths), this::rows);
    }

    private Iterator<List<Object>> rows() {
        Iterator<T> source = items.get();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return source.hasNext();
            }

            @Override
            public List<Object> next() {
                T item = source.next();
                return cells.stream().map(cell -> cell.apply(item)).toList();
            }
        };
    }
}
