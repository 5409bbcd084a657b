package tallygate.gateway.schema;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * One file of {@code db/migration}. Names and checksums follow Flyway, which wrote the history of the oldest
 * databases.
 *
 * @param version such as {@code 13.2}
 */
public record MigrationScript(
        String fileName, String version, String description, int checksum, List<MigrationStatement> statements) {
    private static final String FOLDER = "/db/migration";
    private static final Pattern FILE_NAME = Pattern.compile("V(\\d+(?:_\\d+)*)__(.+)\\.sql");

    /** A quoted text, a comment or a statement terminator. */
    private static final Pattern TOKEN =
            Pattern.compile(MigrationStatement.STRING_LITERAL + "|--(?=\\s).*|/\\*(?s:.*?)\\*/|;");

    /** The migrations of this version, in order. */
    public static final List<MigrationScript> BUNDLED = load();

    static MigrationScript parse(String fileName, String text) {
        Matcher name = FILE_NAME.matcher(fileName);
        if (!name.matches()) {
            throw new IllegalArgumentException(fileName + " is not named V<version>__<description>.sql");
        }
        CRC32 checksum = new CRC32();
        text.lines().forEach(line -> checksum.update(line.getBytes(StandardCharsets.UTF_8)));
        return new MigrationScript(
                fileName,
                name.group(1).replace('_', '.'),
                name.group(2).replace('_', ' '),
                (int) checksum.getValue(),
                split(text));
    }

    /** The tables and views that the bundled migrations create. */
    public static Set<String> tableNames() {
        return BUNDLED.stream()
                .flatMap(script -> script.statements().stream())
                .flatMap(statement -> statement.createdName().stream())
                .collect(Collectors.toSet());
    }

    private static List<MigrationStatement> split(String text) {
        String separated = TOKEN.matcher(text)
                .replaceAll(token -> switch (token.group().charAt(0)) {
                    case ';' -> "\0";
                    case '-' -> "";
                    default -> "$0";
                });
        return Stream.of(separated.split("\0"))
                .map(String::strip)
                .filter(sql -> !sql.isEmpty())
                .map(MigrationStatement::new)
                .toList();
    }

    private static List<MigrationScript> load() {
        try {
            URI first = Objects.requireNonNull(MigrationScript.class.getResource(FOLDER + "/V1__tasks.sql"))
                    .toURI();
            if (!first.getScheme().equals("jar")) {
                return read(Objects.requireNonNull(Path.of(first).getParent()));
            }
            String location = first.getRawSchemeSpecificPart();
            return readJar(Path.of(new URI(location.substring(0, location.lastIndexOf("!/")))));
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("cannot read the bundled migrations", e);
        }
    }

    private static List<MigrationScript> read(Path folder) throws IOException {
        List<MigrationScript> scripts = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                scripts.add(parse(file.getFileName().toString(), Files.readString(file)));
            }
        }
        return sorted(scripts);
    }

    private static List<MigrationScript> readJar(Path file) throws IOException {
        List<MigrationScript> scripts = new ArrayList<>();
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : jar.stream().toList()) {
                if (!entry.isDirectory() && ("/" + entry.getName()).startsWith(FOLDER + "/")) {
                    String text = new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
                    scripts.add(parse(entry.getName().substring(FOLDER.length()), text));
                }
            }
        }
        return sorted(scripts);
    }

    private static List<MigrationScript> sorted(List<MigrationScript> scripts) {
        if (scripts.stream().map(MigrationScript::version).distinct().count() < scripts.size()) {
            throw new IllegalStateException("two migrations have the same version");
        }
        return scripts.stream()
                .sorted(Comparator.comparing(MigrationScript::versionNumbers, Arrays::compare))
                .toList();
    }

    int[] versionNumbers() {
        return Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
