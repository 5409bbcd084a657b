package tallygate.config.source;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tallygate.config.text.Decoding;

/** Parses YAML 1.2 into a tree with line numbers. Scalars stay strings until a key gives them a type. */
public final class YamlReader {
    /** Far above any real configuration (1,000 endpoints with certificates are about 2 MiB). */
    public static final int BYTES_MAX = 4 * 1024 * 1024;

    private YamlReader() {}

    /**
     * Parses a file and adds errors to {@code problems}. Parsing stops at the first syntax error.
     *
     * @return {@link Node.Broken} if the file is unreadable
     */
    public static Node read(byte[] bytes, Problems problems) {
        if (bytes.length > BYTES_MAX) {
            problems.add(
                    "", Origin.NOWHERE, "the file has " + bytes.length + " bytes; at most " + BYTES_MAX + " are read");
            return new Node.Broken(Origin.NOWHERE);
        }
        try {
            return read(decode(bytes), problems);
        } catch (CharacterCodingException e) {
            problems.add("", new Origin.Line(lineOfBadByte(bytes)), "is not UTF-8: save the file as UTF-8");
            return new Node.Broken(Origin.NOWHERE);
        }
    }

    /** Reads text that is a document of its own, as {@link #read(byte[], Problems)}. */
    public static Node read(String text, Problems problems) {
        String source = Decoding.withoutMark(text);
        var settings = LoadSettings.builder()
                .setCodePointLimit(BYTES_MAX)
                .setUseMarks(true)
                .setParseComments(false)
                .build();
        try {
            return new TreeBuilder(new Parse(settings).parseString(source).iterator(), problems).document();
        } catch (TreeBuilder.InvalidDocumentException e) {
            problems.add(e.problem());
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
            problems.add("", new Origin.Line(line), "is not YAML: " + describe(e));
        } catch (ReaderException e) {
            int line = 1
                    + (int) source.codePoints()
                            .limit(e.getPosition())
                            .filter(c -> c == '\n')
                            .count();
            problems.add("", new Origin.Line(line), "is not YAML: contains the control character " + codePoint(e));
        } catch (YamlEngineException e) {
            problems.add("", Origin.NOWHERE, "is not YAML");
        }
        return new Node.Broken(Origin.NOWHERE);
    }

    /** The parser's message without its source excerpt, which could reveal a secret. */
    private static String describe(MarkedYamlEngineException e) {
        String problem = e.getProblem();
        if (problem.contains("\\t(TAB)") || problem.contains("'\\t'")) {
            return "tabs are not allowed here; indent with spaces";
        }
        return e.getContext() == null || e.getContext().isEmpty() ? problem : e.getContext() + ", " + problem;
    }

    private static String codePoint(ReaderException e) {
        return String.format("U+%04X", e.getCodePoint());
    }

    private static String decode(byte[] bytes) throws CharacterCodingException {
        return StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString();
    }

    private static int lineOfBadByte(byte[] bytes) {
        var in = ByteBuffer.wrap(bytes);
        var out = CharBuffer.allocate(bytes.length + 1);
        StandardCharsets.UTF_8.newDecoder().decode(in, out, true);

        int line = 1;
        for (int i = 0; i < in.position(); i++) {
            line += bytes[i] == '\n' ? 1 : 0;
        }
        return line;
    }
}
