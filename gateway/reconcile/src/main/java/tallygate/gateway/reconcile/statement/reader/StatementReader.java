package tallygate.gateway.reconcile.statement.reader;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.mozilla.universalchardet.UniversalDetector;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.Archives;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.DelimitedTableReader;
import tallygate.gateway.reconcile.statement.ExpectedStatement;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.ReportParser;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.RowSink;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementLimits;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.statement.TableReader;
import tallygate.gateway.reconcile.statement.TextLines;
import tallygate.gateway.reconcile.statement.WorksheetReader;
import tallygate.gateway.reconcile.statement.china.UnionPayParser;
import tallygate.signature.HashAlgorithm;

/** Reads and validates a statement upload in any supported format and container. */
public final class StatementReader {
    private static final int MAX_PREAMBLE_ROWS = 50;
    /** Alipay packs a summary next to the details, which carry the same totals. */
    private static final Pattern ALIPAY_SUMMARY = Pattern.compile("#支付宝(业务|账务)汇总查询.*");

    private final StatementLimits limits;
    private final Path scratch;

    /** @param scratch where files are spooled */
    public StatementReader(StatementLimits limits, Path scratch) {
        this.limits = limits;
        this.scratch = scratch;
    }

    public StatementLimits limits() {
        return limits;
    }

    public Path scratch() {
        return scratch;
    }

    /**
     * Streams the rows to the sink. If this throws, the rows passed so far must be discarded.
     *
     * @return the number of rows
     * @throws BadStatementException if the file is refused
     */
    public long read(StatementFormat format, InputStream file, ExpectedStatement expected, RowSink sink)
            throws IOException {
        ReadContext context = new ReadContext(expected, format.zone(), limits.problemsMax(), sink);
        Upload upload = new Upload(format, context);
        Archives.unpack(file, limits, scratch, format.charset(), upload);
        upload.finish();
        sink.finish(context.days());
        return context.rows();
    }

    /** Whether the upload holds a report of this format. Its rows are not parsed. */
    public boolean isOf(StatementFormat format, InputStream file) throws IOException {
        Upload upload = new Upload(
                format,
                new ReadContext(new ExpectedStatement(LocalDate.EPOCH, Set.of(), ""), format.zone(), 1, _ -> {}));
        upload.headerOnly = true;
        try {
            Archives.unpack(file, limits, scratch, format.charset(), upload);
        } catch (BadStatementException _) {
            // Problems are reported when the file is read.
        }
        return upload.found;
    }

    private final class Upload implements Archives.Visitor {
        private final StatementFormat format;
        private final ReadContext context;
        private final Map<String, Sentence> unread = new LinkedHashMap<>();
        private boolean found;
        private boolean headerOnly;

        Upload(StatementFormat format, ReadContext context) {
            this.format = format;
            this.context = context;
        }

        @Override
        public void text(String name, BufferedInputStream content) throws IOException {
            String expected = context.expected().sha1();
            if (expected.isEmpty()) {
                readText(name, content);
                return;
            }
            // The provider's checksum detects damage. It is not a security measure.
            DigestInputStream digested = new DigestInputStream(content, HashAlgorithm.SHA1.newDigest());
            if (readText(name, new BufferedInputStream(digested))) {
                String actual =
                        HexFormat.of().formatHex(digested.getMessageDigest().digest());
                if (!actual.equalsIgnoreCase(expected)) {
                    throw new BadStatementException(Sentence.of("file.sha1", actual, expected));
                }
            }
        }

        /** @return whether the text was a statement */
        private boolean readText(String name, BufferedInputStream content) throws IOException {
            int maxChars = limits.lineCharsMax();
            if (format == ProviderFormat.UNIONPAY && UnionPayParser.recognizes(name, content)) {
                found = true;
                context.startFile(name, "UnionPay ZM file");
                UnionPayParser.read(new TextLines(content, StandardCharsets.ISO_8859_1, maxChars), context);
                return true;
            }
            boolean isFetched = context.expected().isFetched();
            if (isFetched && format.charset().equals(StandardCharsets.UTF_8)) {
                return readTable(name, delimited(content, format.charset()), false);
            }
            // The first character beyond ASCII may be far down the file, so the detector needs all of it.
            Path file = Files.createTempFile(Files.createDirectories(scratch), "tallygate-statement", ".txt");
            try (OutputStream out = Files.newOutputStream(file);
                    InputStream in = Files.newInputStream(file)) {
                content.transferTo(out);
                Optional<Charset> detected = Optional.ofNullable(UniversalDetector.detectCharset(file))
                        .map(found -> Charset.forName(found, format.charset()));
                // A declared charset does not apply to valid UTF-8, such as an original among files that people save
                // again.
                Optional<Charset> configured = (isFetched
                                ? Optional.of(format.charset())
                                : context.expected().options().charset())
                        .filter(_ -> !detected.equals(Optional.of(StandardCharsets.UTF_8)));
                Charset charset = configured.or(() -> detected).orElse(format.charset());
                boolean isGuessed = configured.isEmpty()
                        && charset.canEncode()
                        && charset.newEncoder().maxBytesPerChar() == 1;
                return readTable(name, delimited(in, charset), isGuessed);
            } finally {
                Files.delete(file);
            }
        }

        private TableReader delimited(InputStream content, Charset charset) throws IOException {
            char separator = format instanceof StatementFormat.Mapped(var mapping) ? mapping.separator() : ',';
            int maxChars = limits.lineCharsMax();
            return new DelimitedTableReader(new TextLines(content, charset, maxChars), separator, maxChars);
        }

        @Override
        public void sheet(String name, TableReader table) throws IOException {
            if (!context.expected().sha1().isEmpty()) {
                throw new BadStatementException(Sentence.of("file.sha1-workbook"));
            }
            readTable(name, table, false);
        }

        @Override
        public void unsupported(String name, Sentence type) throws IOException {
            skip(name, Sentence.of("file.is-type", subject(name), type));
        }

        /** @param isGuessed the detector has named a single-byte code page, which it often gets wrong */
        private boolean readTable(String name, TableReader table, boolean isGuessed) throws IOException {
            try {
                return findAndParse(name, table, isGuessed);
            } catch (BadStatementException e) {
                String message = String.valueOf(e.getMessage());
                throw message.startsWith(name)
                        ? e
                        : new BadStatementException(Sentence.of("file.in", name, e.reason()), e);
            }
        }

        private boolean findAndParse(String name, TableReader table, boolean isGuessed) throws IOException {
            List<TableReader.Row> preamble = new ArrayList<>();
            for (var row = table.next(); row != null && preamble.size() <= MAX_PREAMBLE_ROWS; row = table.next()) {
                Columns header = new Columns(row.fields());
                Reports.Report report = Reports.recognize(format, header).orElse(null);
                if (report == null) {
                    preamble.add(row);
                    continue;
                }
                Reports.ParserFactory factory = report.parser();
                if (factory == null || !report.format().equals(format.code())) {
                    skip(name, Sentence.of("file.is-report", subject(name), report.name()));
                    return false;
                }
                found = true;
                if (headerOnly) {
                    return true;
                }
                context.startFile(name, report.name());
                // A known header with other characters confirms the guess.
                context.setCharsetInDoubt(isGuessed && row.fields().stream().allMatch(Cells::isAscii));
                ReportParser parser = factory.create(header, context);
                parse(parser, preamble, parser.columns(header), table);
                return true;
            }
            // A short sheet of notes with at most two cells per row cannot hold ids, times and amounts.
            boolean isNotes = table instanceof WorksheetReader
                    && preamble.size() <= MAX_PREAMBLE_ROWS
                    && preamble.stream()
                            .allMatch(row -> String.join(",", row.fields())
                                            .replaceAll(",+$", "")
                                            .split("[,;\t|]+", -1)
                                            .length
                                    <= 2);
            if (!isNotes
                    && !preamble.isEmpty()
                    && !ALIPAY_SUMMARY.matcher(preamble.getFirst().label()).matches()) {
                skip(name, Sentence.of("file.no-header", subject(name)));
            }
            return false;
        }

        private void parse(ReportParser parser, List<TableReader.Row> preamble, Columns header, TableReader table)
                throws IOException {
            table.markHeader(parser.isUnquoted());
            context.numbers().startTable(table);
            context.times().startTable(table);
            for (TableReader.Row row : preamble) {
                context.attempt(row.line(), () -> parser.preamble(new Cells(header, row, context)));
            }
            for (var row = table.next(); row != null; row = table.next()) {
                Cells cells = new Cells(header, row, context);
                context.attempt(row.line(), () -> parser.row(cells));
            }
            parser.finish();
            context.endTable();
        }

        private static Sentence subject(String name) {
            return name.isEmpty() ? Sentence.of("file.the-file") : Sentence.verbatim(name);
        }

        private void skip(String name, Sentence reason) throws BadStatementException {
            unread.put(name, reason);
            if (name.isEmpty()) {
                throw wrongFile();
            }
        }

        /** An unread file becomes a row that is not understood, which keeps the day incomplete. */
        void finish() throws IOException {
            if (!found || (format.isFund() && !unread.isEmpty())) {
                throw wrongFile();
            }
            context.finish(format.isDatedByPayout());
            Instant time = context.undated();
            LocalDate day =
                    context.expected().period().map(Period::last).orElse(LocalDate.ofInstant(time, context.zone()));
            for (String name : unread.keySet()) {
                context.startFile(name, "");
                context.emit(new StatementRow(
                        context.position(1),
                        RowKind.UNREAD_FILE,
                        RowIds.of(day + ":" + name, "", ""),
                        0,
                        "",
                        Fee.NOT_STATED,
                        name,
                        time,
                        Settlement.NOT_STATED));
            }
        }

        private BadStatementException wrongFile() {
            Sentence what = unread.isEmpty()
                    ? Sentence.of("file.nothing")
                    : Sentence.clauses(unread.values().stream().limit(5).toList());
            return new BadStatementException(Sentence.of("file.wrong", what, format.code(), Reports.wanted(format)));
        }
    }
}
