package tallygate.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The checkout that the tests run in. */
public final class Repository {
    private static final Set<String> NOT_OURS = Set.of("target", ".git", "node_modules", "data", "tallygate-data");

    private Repository() {}

    public static Path root() {
        Path here = Path.of("").toAbsolutePath();
        while (here != null && !Files.isDirectory(here.resolve("callback-handlers"))) {
            here = here.getParent();
        }
        if (here == null) {
            throw new IllegalStateException(
                    "not inside the repository: " + Path.of("").toAbsolutePath());
        }
        return here;
    }

    /** All files of ours with one of the endings, by path relative to the root. */
    public static List<Path> files(String... endings) {
        Path root = root();
        return filesUnder(root).stream()
                .map(root::relativize)
                .filter(p -> Stream.of(endings).anyMatch(p.toString()::endsWith))
                .sorted()
                .toList();
    }

    public static String text(Path relative) {
        try {
            return Files.readString(root().resolve(relative));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Never enters build output, where other tests' servers create and delete files. */
    private static List<Path> filesUnder(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(
                            entry -> !NOT_OURS.contains(entry.getFileName().toString()))
                    .flatMap(entry -> Files.isDirectory(entry) ? filesUnder(entry).stream() : Stream.of(entry))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
