package tallygate.project.surface;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a version offers, one fact per line. A later version must keep every line, with two exceptions. The number in
 * {@code X >= 10} may grow. {@code X requires Y} is a demand on the user: it may go, but a released X must not gain one.
 */
final class Surface {
    private static final String REQUIRES = " requires ";
    private static final String AT_LEAST = " >= ";

    private final TreeSet<String> lines = new TreeSet<>();

    static Surface of(Collection<String> lines) {
        var surface = new Surface();
        surface.lines.addAll(lines);
        return surface;
    }

    void add(String... words) {
        lines.add(String.join(" ", words));
    }

    void require(String owner, String what) {
        lines.add(owner + REQUIRES + what);
    }

    String snapshot() {
        return String.join("\n", lines) + "\n";
    }

    List<String> breaksOf(Surface released) {
        Stream<String> gone = released.lines.stream()
                .filter(line -> !line.contains(REQUIRES) && !keeps(line))
                .map(line -> "gone or changed: " + line);
        Stream<String> demanded = lines.stream()
                .filter(line -> line.contains(REQUIRES) && !released.lines.contains(line))
                .filter(line -> released.lines.contains(line.substring(0, line.indexOf(REQUIRES))))
                .map(line -> "newly required: " + line);
        return Stream.concat(gone, demanded).toList();
    }

    private boolean keeps(String line) {
        if (!line.contains(AT_LEAST)) {
            return lines.contains(line);
        }
        int number = line.indexOf(AT_LEAST) + AT_LEAST.length();
        String subject = line.substring(0, number);
        String now = lines.ceiling(subject);
        return now != null
                && now.startsWith(subject)
                && Long.parseLong(now.substring(number)) >= Long.parseLong(line.substring(number));
    }
}
