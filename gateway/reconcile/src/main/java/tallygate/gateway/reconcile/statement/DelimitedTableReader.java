package tallygate.gateway.reconcile.statement;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;

/**
 * Reads delimited text. Jackson parses one record at a time, because the separator is unknown until the header is found
 * and because WeChat Pay and Alipay do not follow RFC 4180 unless a spreadsheet has saved their files.
 */
public final class DelimitedTableReader implements TableReader {
    private static final CsvFactory CSV =
            CsvFactory.builder().enable(CsvParser.Feature.TRIM_SPACES).build();
    private static final Pattern BACKTICK_SEPARATOR = Pattern.compile(", ?`");

    private final TextLines lines;
    private final char configuredSeparator;
    private final int maxChars;
    private CsvSchema schema = CsvSchema.emptySchema();
    private boolean headerFound;
    private boolean unquoted;
    private int width;

    public DelimitedTableReader(TextLines lines, char configuredSeparator, int maxChars) {
        this.lines = lines;
        this.configuredSeparator = configuredSeparator;
        this.maxChars = maxChars;
    }

    @Override
    public void markHeader(boolean unquoted) {
        this.headerFound = true;
        this.unquoted = unquoted;
    }

    @Override
    public boolean impliesDecimalPoint() {
        return schema.getColumnSeparator() == ',';
    }

    @Override
    public @Nullable Row next() throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            if (!line.isBlank()) {
                Row row = new Row(lines.number(), headerFound ? bodyFields(line) : headerFields(line));
                if (!row.label().isEmpty()) {
                    return row;
                }
            }
        }
        return null;
    }

    /** Splits a line up to the header by the configured separator, or else by the one that gives the most fields. */
    private List<String> headerFields(String line) throws IOException {
        boolean configured = configuredSeparator != ',' && line.indexOf(configuredSeparator) >= 0;
        List<String> widest = List.of(line);
        for (char separator : configured ? new char[] {configuredSeparator} : new char[] {',', ';', '\t', '|'}) {
            CsvSchema candidate = schema.withColumnSeparator(separator);
            List<String> fields = parse(line, candidate).orElse(List.of());
            if (fields.size() > widest.size() || (fields.size() == 1 && widest.size() == 1)) {
                widest = fields;
                schema = candidate;
            }
        }
        width = widest.size();
        return widest;
    }

    /**
     * Splits a line below the header. For a provider that does not escape quotation marks, a plain split counts if it
     * gives the header's number of fields. Any other line is parsed as standard CSV.
     */
    private List<String> bodyFields(String line) throws IOException {
        if (unquoted && schema.getColumnSeparator() == ',') {
            // WeChat Pay starts every value with a backtick, so a comma without one is part of a value.
            if (line.startsWith("`") && !line.contains(",\"`")) {
                List<String> fields = List.of(BACKTICK_SEPARATOR.split(line, -1));
                // A row of another width is the summary or damaged, unless a spreadsheet has changed its cells.
                if (fields.size() == width) {
                    return fields;
                }
            }
            List<String> fields = List.of(line.split(",", -1));
            if (fields.size() == width) {
                return parse(line, schema)
                        .filter(parsed -> parsed.size() == width)
                        .orElse(fields);
            }
        }
        return quotedFields(line);
    }

    /** A quoted field may continue on the following lines. */
    private List<String> quotedFields(String line) throws IOException {
        long start = lines.number();
        Optional<List<String>> fields = parse(line, schema);
        StringBuilder text = new StringBuilder(line);
        boolean hasEnded = false;
        while (fields.isEmpty()) {
            String more = lines.next();
            if (more == null || text.length() + more.length() > maxChars) {
                throw new BadStatementException(Sentence.of("file.quote", start, maxChars));
            }
            text.append('\n').append(more);
            // A record that has ended and still does not parse is damaged, and no further line can mend it.
            if (!hasEnded && endsRecord(more)) {
                hasEnded = true;
                fields = parse(text.toString(), schema);
            }
        }
        return fields.get();
    }

    /** Whether a line that begins inside a quoted field closes it, and leaves no other field open. */
    private boolean endsRecord(String line) throws IOException {
        return line.replace("\"\"", "").contains("\"")
                && parse('"' + line, schema).isPresent();
    }

    private static Optional<List<String>> parse(String text, CsvSchema schema) throws IOException {
        // Setting up a parser for each line would take a tenth of the time of reading a file.
        if (text.indexOf('"') < 0 && schema.getColumnSeparator() == ',') {
            return Optional.of(List.of(text.split(",", -1)));
        }
        try (CsvParser parser = CSV.createParser(text)) {
            parser.setSchema(schema);
            // Trimming would swallow the tabs of empty fields.
            parser.configure(CsvParser.Feature.TRIM_SPACES, schema.getColumnSeparator() != '\t');
            List<String> fields = new ArrayList<>();
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue()) {
                    fields.add(parser.getText());
                }
            }
            return Optional.of(fields);
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }
}
