package tallygate.gateway.admin.api;

import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.StyleSetter;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import tallygate.gateway.admin.web.AdminResponse;

/**
 * Streams tables as an xlsx workbook or as CSV. Numbers stay numbers, and text is never read as a number or formula.
 */
public final class Spreadsheets {
    private static final int ROWS_PER_CHUNK = 1000;
    private static final int ROWS_PER_SHEET = 1_000_000;

    /**
     * @param rows of {@link BigDecimal}, {@link Long}, {@link LocalDate}, {@link LocalDateTime} or text; opened when
     *     the sheet is reached
     */
    public record Sheet(
            String code,
            String title,
            List<String> heads,
            List<Integer> widths,
            Supplier<Iterator<List<Object>>> rows) {}

    private interface Format {
        void start(Sheet sheet) throws IOException;

        void row(List<Object> cells) throws IOException;

        void flush() throws IOException;

        void finish() throws IOException;
    }

    private Spreadsheets() {}

    public static AdminResponse xlsx(String name, List<Sheet> sheets) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return download(
                name + ".xlsx",
                "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
                new Chunks(sheets, new Xlsx(out), out));
    }

    /** One sheet is a CSV file; several are a zip of them. */
    public static AdminResponse csv(String name, List<Sheet> sheets) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return sheets.size() == 1
                ? download(name + ".csv", "text/csv; charset=utf-8", new Chunks(sheets, new Csv(out), out))
                : download(name + ".zip", "application/zip", new Chunks(sheets, new Csv(zip(out)), out));
    }

    /** One CSV file with these comma-separated column names. The rows are read as the response is sent. */
    public static AdminResponse csv(String name, String heads, Stream<List<Object>> rows) {
        return csv(name, List.of(new Sheet(name, name, List.of(heads.split(",", -1)), List.of(), rows::iterator)));
    }

    private static ZipOutputStream zip(OutputStream out) {
        var zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.BEST_SPEED);
        return zip;
    }

    private static AdminResponse download(String name, String type, Chunks chunks) {
        return AdminResponse.download(name.replaceAll("[^A-Za-z0-9._-]", "_"), type, chunks);
    }

    private static final class Chunks implements Iterator<byte[]> {
        private final Iterator<Sheet> sheets;
        private final Format format;
        private final ByteArrayOutputStream out;
        private Iterator<List<Object>> rows = Collections.emptyIterator();
        private boolean hasEnded;

        Chunks(List<Sheet> sheets, Format format, ByteArrayOutputStream out) {
            this.sheets = sheets.iterator();
            this.format = format;
            this.out = out;
        }

        @Override
        public boolean hasNext() {
            return !hasEnded;
        }

        @Override
        public byte[] next() {
            if (hasEnded) {
                throw new NoSuchElementException("the export has ended");
            }
            try {
                while (out.size() == 0 && !hasEnded) {
                    write();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            byte[] chunk = out.toByteArray();
            out.reset();
            return chunk;
        }

        private void write() throws IOException {
            if (rows.hasNext()) {
                for (int i = 0; i < ROWS_PER_CHUNK && rows.hasNext(); i++) {
                    format.row(rows.next());
                }
                format.flush();
            } else if (sheets.hasNext()) {
                Sheet sheet = sheets.next();
                format.start(sheet);
                rows = sheet.rows().get();
            } else {
                format.finish();
                hasEnded = true;
            }
        }
    }

    /** A sheet that outgrows a spreadsheet's rows continues on the next. */
    private static final class Xlsx implements Format {
        private static final String DAY = "yyyy-mm-dd";
        private static final String TIME = "yyyy-mm-dd hh:mm:ss";

        /** Cells below each other with one format. They are styled together, which takes far less time. */
        private record Run(int firstRow, String format) {}

        private final Map<Integer, Run> runsByColumn = new HashMap<>();
        private final Workbook workbook;
        private final List<Worksheet> parts = new ArrayList<>();
        private Optional<Sheet> sheet = Optional.empty();
        private int row;

        Xlsx(OutputStream out) {
            workbook = new Workbook(out, "Tallygate", null);
            workbook.setCompressionLevel(Deflater.BEST_SPEED);
        }

        @Override
        public void start(Sheet next) throws IOException {
            finishPart();
            parts.clear();
            sheet = Optional.of(next);
            startPart(next);
        }

        private void startPart(Sheet of) {
            Worksheet part =
                    workbook.newWorksheet(parts.isEmpty() ? of.title() : of.title() + " " + (parts.size() + 1));
            parts.add(part);
            part.freezePane(0, 1);
            for (int column = 0; column < of.heads().size(); column++) {
                part.width(column, of.widths().get(column));
                part.inlineString(0, column, of.heads().get(column));
                part.style(0, column).bold().fillColor("E2EAE6").set();
            }
            row = 1;
        }

        private void finishPart() throws IOException {
            if (!parts.isEmpty()) {
                endRuns();
                parts.getLast().finish();
            }
        }

        @Override
        public void row(List<Object> cells) throws IOException {
            if (row > ROWS_PER_SHEET) {
                finishPart();
                startPart(sheet.orElseThrow());
            }
            Worksheet part = parts.getLast();
            for (int column = 0; column < cells.size(); column++) {
                String format = write(part, column, cells.get(column));
                Run run = runsByColumn.get(column);
                if (run == null || !run.format().equals(format)) {
                    if (run != null) {
                        style(column, run);
                    }
                    runsByColumn.put(column, new Run(row, format));
                }
            }
            row++;
        }

        /** Returns the cell's number format, which is empty if it needs none. */
        private String write(Worksheet part, int column, Object cell) {
            switch (cell) {
                case BigDecimal amount -> {
                    part.value(row, column, amount);
                    return amount.scale() <= 0 ? "#,##0" : "#,##0." + "0".repeat(amount.scale());
                }
                case LocalDate day -> {
                    part.value(row, column, day);
                    return DAY;
                }
                case LocalDateTime time -> {
                    part.value(row, column, time);
                    return TIME;
                }
                case Long count -> part.value(row, column, count);
                default -> {
                    if (!cell.toString().isEmpty()) {
                        part.inlineString(row, column, cell.toString());
                    }
                }
            }
            return "";
        }

        /** Styles a run that ends above the current row. */
        private void style(int column, Run run) {
            if (!run.format().isEmpty()) {
                StyleSetter style = parts.getLast()
                        .range(run.firstRow(), column, row - 1, column)
                        .style()
                        .format(run.format());
                boolean isDate = run.format().equals(DAY) || run.format().equals(TIME);
                (isDate ? style.horizontalAlignment("left") : style).set();
            }
        }

        private void endRuns() {
            runsByColumn.forEach(this::style);
            runsByColumn.clear();
        }

        @Override
        public void flush() throws IOException {
            endRuns();
            parts.getLast().flush();
        }

        @Override
        public void finish() throws IOException {
            finishPart();
            workbook.finish();
        }
    }

    private static final class Csv implements Format {
        private static final ObjectWriter CSV = CsvMapper.builder()
                .enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
                .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                .build()
                .writer(CsvSchema.emptySchema().withLineSeparator("\r\n"));

        /** What a spreadsheet would run as a formula, or change by reading it as a number. */
        private static final Pattern NOT_TEXT =
                Pattern.compile("[=+\\-@\\t\\r].*|0\\d+|\\d{12,}|\\d+[eE][+-]?\\d+", Pattern.DOTALL);

        private final OutputStream out;
        private final List<String[]> unwritten = new ArrayList<>();

        Csv(OutputStream out) {
            this.out = out;
        }

        @Override
        public void start(Sheet sheet) throws IOException {
            if (out instanceof ZipOutputStream zip) {
                zip.putNextEntry(new ZipEntry(sheet.code() + ".csv"));
            }
            out.write("\uFEFF".getBytes(StandardCharsets.UTF_8));
            row(List.copyOf(sheet.heads()));
            flush();
        }

        @Override
        public void row(List<Object> cells) {
            unwritten.add(cells.stream().map(Csv::cell).toArray(String[]::new));
        }

        /** An apostrophe keeps text from being interpreted (OWASP CSV injection). */
        private static String cell(Object value) {
            return switch (value) {
                case BigDecimal amount -> amount.toPlainString();
                case LocalDateTime time ->
                    DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time).replace('T', ' ');
                case String text when NOT_TEXT.matcher(text).matches() -> "'" + text;
                default -> value.toString();
            };
        }

        @Override
        public void flush() throws IOException {
            var bytes = new ByteArrayOutputStream();
            try (SequenceWriter rows = CSV.writeValues(bytes)) {
                rows.writeAll(unwritten);
            }
            unwritten.clear();
            bytes.writeTo(out);
            out.flush();
        }

        @Override
        public void finish() throws IOException {
            out.close();
        }
    }
}
