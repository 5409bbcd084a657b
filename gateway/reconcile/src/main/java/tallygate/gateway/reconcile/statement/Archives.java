package tallygate.gateway.reconcile.statement;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import tallygate.callback.Sentence;

/** Unpacks one upload within the size limits. Gzip, zip and xlsx are recognised by content, never by name. */
public final class Archives {
    private static final int BUFFER = 1 << 16;
    private static final int MAX_DEPTH = 3;
    /** Room for a year of daily zips with two dozen files each. */
    private static final int MAX_UPLOAD_MEMBERS = 10_000;

    private static final long RATIO_FREE_BYTES = 1 << 20;
    /** Worksheets are streamed, but shared strings and styles are held in memory. */
    private static final long MAX_WORKBOOK_PART_BYTES = 32L << 20;

    private static final long MAX_WORKSHEET_ROW_BYTES = 4L << 20;
    private static final Pattern SYSTEM_FILE =
            Pattern.compile("__MACOSX/.*|(.*/)?(\\.DS_Store|Thumbs\\.db|desktop\\.ini)");

    /** Receives each file. The name is empty for an upload that is not an archive. */
    public interface Visitor {
        void text(String name, BufferedInputStream content) throws IOException;

        void sheet(String name, TableReader table) throws IOException;

        /** @param type such as "a PDF document" */
        void unsupported(String name, Sentence type) throws IOException;
    }

    private final StatementLimits limits;
    private final MeteredStream upload;
    private final Visitor visitor;
    private final Path scratch;
    private final Charset names;
    private long unpackedBytes;
    private int members;

    private Archives(StatementLimits limits, Path scratch, Charset names, InputStream upload, Visitor visitor) {
        this.scratch = scratch;
        this.names = names;
        this.limits = limits;
        this.upload = new MeteredStream(upload, _ -> {});
        this.visitor = visitor;
    }

    /** @param names of the files in a zip that does not mark them as UTF-8 */
    public static void unpack(InputStream upload, StatementLimits limits, Path scratch, Charset names, Visitor visitor)
            throws IOException {
        Archives archives = new Archives(limits, scratch, names, upload, visitor);
        try {
            archives.visit("", archives.upload, 0);
        } catch (EOFException e) {
            throw new BadStatementException(Sentence.of("file.cut-off"), e);
        } catch (ZipException e) {
            throw new BadStatementException(Sentence.of("file.archive-damaged", String.valueOf(e.getMessage())), e);
        }
    }

    /**
     * Applies the limits to several files as a whole, without parsing them. It stops at a file that cannot be unpacked,
     * because the import stops there too, and says why.
     */
    public static void checkTogether(Collection<Path> files, StatementLimits limits, Path scratch)
            throws BadStatementException {
        if (files.size() < 2) {
            return;
        }
        long packed = 0;
        long unpacked = 0;
        int members = 0;
        for (Path file : files) {
            try (InputStream in = Files.newInputStream(file)) {
                Archives one = new Archives(limits, scratch, StandardCharsets.UTF_8, in, new IgnoringVisitor());
                one.visit("", one.upload, 0);
                packed += one.upload.count();
                unpacked += one.unpackedBytes;
                members += one.members;
            } catch (IOException | RuntimeException _) {
                return;
            }
            if (unpacked > limits.unpackedBytesMax()) {
                throw new BadStatementException(Sentence.of("file.together-too-large", limits.unpackedBytesMax()));
            }
            if (isBomb(packed, unpacked, limits)) {
                throw new BadStatementException(Sentence.of("file.together-bomb", limits.ratioMax()));
            }
            if (members > MAX_UPLOAD_MEMBERS) {
                throw new BadStatementException(Sentence.of("file.together-too-many", MAX_UPLOAD_MEMBERS));
            }
        }
    }

    private static boolean isBomb(long packed, long unpacked, StatementLimits limits) {
        return unpacked > RATIO_FREE_BYTES && unpacked / limits.ratioMax() > packed;
    }

    private static final class IgnoringVisitor implements Visitor {
        @Override
        public void text(String name, BufferedInputStream content) {}

        @Override
        public void sheet(String name, TableReader table) {}

        @Override
        public void unsupported(String name, Sentence type) {}
    }

    /** The first four bytes in hex, without consuming them. */
    static String signature(BufferedInputStream in) throws IOException {
        in.mark(4);
        byte[] start = in.readNBytes(4);
        in.reset();
        return HexFormat.of().formatHex(start);
    }

    private void visit(String name, InputStream raw, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new BadStatementException(Sentence.of("file.archive-nested", MAX_DEPTH));
        }
        BufferedInputStream content = new BufferedInputStream(limited(raw), BUFFER);
        switch (signature(content)) {
            case "504b0304" -> unzip(name, content, depth);
            case "25504446" -> visitor.unsupported(name, Sentence.of("file.pdf"));
            case "d0cf11e0" -> visitor.unsupported(name, Sentence.of("file.xls"));
            case "52617221", "377abcaf" -> visitor.unsupported(name, Sentence.of("file.rar"));
            case String start
            when start.startsWith("1f8b") -> visit(name, new GZIPInputStream(content, BUFFER), depth + 1);
            default -> visitor.text(name, content);
        }
        // Checksums are verified at the end of a stream.
        content.transferTo(OutputStream.nullOutputStream());
    }

    private InputStream limited(InputStream in) {
        return new MeteredStream(in, bytes -> {
            unpackedBytes += bytes;
            if (unpackedBytes > limits.unpackedBytesMax()) {
                throw new BadStatementException(Sentence.of("file.too-large", limits.unpackedBytesMax()));
            }
            if (isBomb(upload.count(), unpackedBytes, limits)) {
                throw new BadStatementException(Sentence.of("file.bomb", limits.ratioMax()));
            }
        });
    }

    /** Only the directory at the end of a zip shows that no member is missing, so the zip is spooled to disk. */
    private void unzip(String name, InputStream content, int depth) throws IOException {
        Path file = Files.createTempFile(Files.createDirectories(scratch), "tallygate-statement", ".zip");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                content.transferTo(out);
            }
            try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
                if (zip.size() > limits.membersMax()) {
                    throw tooManyFiles();
                }
                if (zip.getEntry("META-INF/manifest.xml") != null) {
                    visitor.unsupported(name, Sentence.of("file.ods"));
                    return;
                }
                boolean isWorkbook = zip.getEntry("[Content_Types].xml") != null;
                Set<String> names = new HashSet<>();
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (!names.add(entry.getName())) {
                        throw new ZipException("two files are named " + name(entry));
                    }
                    if (!entry.isDirectory()
                            && !SYSTEM_FILE.matcher(entry.getName()).matches()) {
                        member(zip, entry, isWorkbook, depth);
                    }
                }
                if (isWorkbook) {
                    WorksheetReader.readAll(name, file, visitor);
                }
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void member(ZipFile zip, ZipEntry entry, boolean isWorkbook, int depth) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            if (isWorkbook) {
                checkWorkbookPart(entry.getName(), limited(in));
            } else if (++members > limits.membersMax()) {
                throw tooManyFiles();
            } else {
                visit(name(entry), in, depth + 1);
            }
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("wrong checksum of " + name(entry));
            }
        }
    }

    /** Bounds what the xlsx library holds at once: one row of a worksheet, or the whole of any other part. */
    private static void checkWorkbookPart(String name, InputStream in) throws IOException {
        boolean isSheet = name.startsWith("xl/worksheets/");
        long max = isSheet ? MAX_WORKSHEET_ROW_BYTES : MAX_WORKBOOK_PART_BYTES;
        long held = 0;
        for (byte[] block = in.readNBytes(BUFFER); block.length > 0; block = in.readNBytes(BUFFER)) {
            String xml = new String(block, StandardCharsets.ISO_8859_1);
            held = isSheet && (xml.contains("<row") || xml.contains("<x:row")) ? 0 : held + block.length;
            if (held > max) {
                throw new BadStatementException(
                        Sentence.of(isSheet ? "file.workbook-row" : "file.workbook-part", name, max >> 20));
            }
        }
    }

    private BadStatementException tooManyFiles() {
        return new BadStatementException(Sentence.of("file.too-many-files", limits.membersMax()));
    }

    /** The zip is opened with ISO 8859-1, which accepts any name, so only a name that is marked as UTF-8 has other characters. */
    private String name(ZipEntry entry) {
        String raw = entry.getName();
        return raw.chars().anyMatch(c -> c > 0xff) ? raw : new String(raw.getBytes(StandardCharsets.ISO_8859_1), names);
    }
}
