package tallygate.gateway.admin.console.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.admin.web.AdminRequest;

/**
 * The model of a table page, which most console pages are. A page builds one per request, and the template reads its
 * fields.
 */
public final class Listing {
    public record Link(String text, String href) {
        static final Link NONE = new Link("", "");
    }

    /** A sentence above the table. */
    public record Note(String text, String tone) {
        static final Note NONE = new Note("", "");
    }

    /** A text filter, or a select if it has choices. */
    public record Filter(String label, String name, String value, List<Choice> choices) {}

    /** A row, whose first cell is a link. */
    public record Row(String id, String href, List<Cell> cells) {
        public Row(String id, String href, Cell... cells) {
            this(id, href, List.of(cells));
        }

        /** A row of a two-column table of names and values. */
        public static Row field(String name, String value, String more) {
            return new Row("", "", Cell.of(name), Cell.of(value.isEmpty() ? "–" : value, more));
        }
    }

    /** A cell with optional secondary text, status icon and actions. */
    public record Cell(String text, String more, String sign, List<Button> buttons, String href) {
        public Cell(String text, String more, String sign, List<Button> buttons) {
            this(text, more, sign, buttons, "");
        }

        public static Cell link(String text, String href) {
            return new Cell(text, "", "", List.of(), href);
        }

        /** Numbers and amounts are right-aligned; IP addresses are not. */
        public boolean isNumber() {
            return sign.isEmpty() && text.matches("([A-Z]{3} \u2212?)?[\\d,]{1,20}(\\.\\d{1,6})?\\+?( (ms|B|s|%))?");
        }

        /** Timestamps do not wrap if there is room. */
        public boolean isTime() {
            return text.matches("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d");
        }

        public static Cell of(String text) {
            return new Cell(text, "", "", List.of());
        }

        public static Cell of(String text, String more) {
            return new Cell(text, more, "", List.of());
        }

        public static Cell withIcon(String sign, String text) {
            return new Cell(text, "", sign, List.of());
        }

        public static Cell withIcon(String sign, String text, String more) {
            return new Cell(text, more, sign, List.of());
        }

        public static Cell withButtons(Button... buttons) {
            return new Cell("", "", "", List.of(buttons));
        }
    }

    /** Must be answered before its button is pressed. */
    public record Question(String name, String text, List<Choice> choices) {}

    /** @param warning shown before a second click confirms it; empty if one click is enough */
    public record Button(String text, String action, Optional<Question> question, String warning) {
        public Button(String text, String action) {
            this(text, action, Optional.empty(), "");
        }
    }

    /** A form below the table. */
    public record Form(String title, String lead, String action, String button, List<Field> fields) {}

    /** A text input, select or checkbox group. */
    public record Field(
            String label, String name, String value, boolean isNeeded, List<Choice> choices, List<Choice> checks) {
        public static Field text(String label, String name) {
            return new Field(label, name, "", true, List.of(), List.of());
        }

        public static Field optional(String label, String name) {
            return new Field(label, name, "", false, List.of(), List.of());
        }

        /** A required field with an initial value; hidden if it has no label. */
        public static Field preset(String label, String name, String value) {
            return new Field(label, name, value, true, List.of(), List.of());
        }

        public static Field choice(String label, String name, List<Choice> choices) {
            return new Field(label, name, "", true, choices, List.of());
        }

        public static Field checks(String label, String name, List<Choice> checks) {
            return new Field(label, name, "", false, List.of(), checks);
        }

        /** A checkbox that must be ticked. */
        public static Field confirmation(String text, String name) {
            return new Field("", name, "", true, List.of(), List.of(new Choice("true", text)));
        }

        public Field with(String other) {
            return new Field(label, name, other, isNeeded, choices, checks);
        }

        public boolean isChecks() {
            return !checks.isEmpty();
        }
    }

    public record Choice(String value, String text) {}

    public final String title;
    public final String lead;
    public final List<Row> rows;
    public final List<Link> links = new ArrayList<>();
    public final List<String> remarks = new ArrayList<>();
    /** Codes, keys and ids, which the page shows only on request. */
    public final List<Row> details = new ArrayList<>();

    public final List<Filter> filters = new ArrayList<>();
    public final List<Form> forms = new ArrayList<>();
    public List<String> headings = List.of();
    public Link parent = Link.NONE;
    public Note note = Note.NONE;
    public String emptyTitle = "";
    public String emptyText = "";

    /** The URL of the next page; empty on the last. */
    public String nextPage = "";

    private final PageContext context;

    /** @param lead the sentence below the title */
    public Listing(PageContext context, String title, String lead, List<Row> rows) {
        this.context = context;
        this.title = title;
        this.lead = lead;
        this.rows = rows;
    }

    /** Sets the column headings by their message keys. */
    public Listing columns(String... keys) {
        return headings(Stream.of(keys).map(context::text).toList());
    }

    public Listing headings(List<String> texts) {
        headings = texts;
        return this;
    }

    /** Sets what an empty table says, by message keys. */
    public Listing whenEmpty(String titleKey, String textKey) {
        return emptyText(context.text(titleKey), context.text(textKey));
    }

    public Listing emptyText(String heading, String text) {
        emptyTitle = heading;
        emptyText = text;
        return this;
    }

    /** Sets the breadcrumb's parent page. */
    public Listing parent(String text, String href) {
        parent = new Link(text, href);
        return this;
    }

    public Listing nextPage(String href) {
        nextPage = href;
        return this;
    }

    public Listing note(String text, String tone) {
        note = new Note(text, tone);
        return this;
    }

    /** Adds a paragraph after the lead. */
    public Listing remark(String text) {
        remarks.add(text);
        return this;
    }

    public Listing detail(String name, String value) {
        details.add(Row.field(name, value, ""));
        return this;
    }

    public Listing link(String text, String href) {
        links.add(new Link(text, href));
        return this;
    }

    /** @param choices empty for a text input */
    public Listing filter(String label, String name, String value, List<Choice> choices) {
        filters.add(new Filter(label, name, value, choices));
        return this;
    }

    /** Applying the filters keeps this query parameter, unless it is empty. */
    public Listing keeping(String name, String value) {
        return value.isEmpty() ? this : filter("", name, value, List.of());
    }

    /** A text filter that shows the current value of its query parameter. */
    public Listing filter(String label, String name, AdminRequest call) {
        return filter(label, name, call.query(name).orElse(""), List.of());
    }

    public Listing form(String heading, String action, String button, Field... fields) {
        forms.add(new Form(heading, "", action, button, List.of(fields)));
        return this;
    }

    /** A form that says what its button does. */
    public Listing choice(String button, String consequence, String action, Field... fields) {
        forms.add(new Form(button, consequence, action, button, List.of(fields)));
        return this;
    }

    /** Whether the column's first non-empty cell is a number. */
    public boolean isNumber(int column) {
        return column > 0
                && rows.stream()
                        .filter(row -> column < row.cells().size())
                        .map(row -> row.cells().get(column))
                        .filter(cell -> !cell.text().isEmpty() && !cell.text().equals("–"))
                        .findFirst()
                        .map(Cell::isNumber)
                        .orElse(false);
    }
}
