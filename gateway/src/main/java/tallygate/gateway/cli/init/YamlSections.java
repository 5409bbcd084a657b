package tallygate.gateway.cli.init;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Adds entries to a top-level section of a YAML text. It works on lines, so that comments and layout stay as they are.
 */
final class YamlSections {
    private YamlSections() {}

    /**
     * @param entries not indented; they take the indentation of the section's first entry
     * @return empty if the section is written in flow style
     */
    static Optional<String> append(String yaml, String section, String entries) {
        List<String> lines = new ArrayList<>(yaml.lines().toList());
        Pattern heading = Pattern.compile("[\"']?" + section + "[\"']?\\s*:");
        int start = 0;
        while (start < lines.size() && !heading.matcher(lines.get(start)).lookingAt()) {
            start++;
        }
        if (start == lines.size()) {
            lines.addAll(List.of("", section + ":"));
            start++;
        } else if (!heading.matcher(lines.get(start)).replaceFirst("").matches("\\s*(#.*)?")) {
            return Optional.empty();
        }
        int end = start + 1;
        int indentation = -1;
        for (int i = end; i < lines.size() && lines.get(i).matches("|[\\s#].*|- .*"); i++) {
            String line = lines.get(i);
            if (!line.isBlank() && !line.startsWith("#")) {
                end = i + 1;
                if (indentation < 0 && !line.strip().startsWith("#")) {
                    indentation = line.length() - line.stripLeading().length();
                }
            }
        }
        lines.addAll(
                end, entries.indent(indentation < 0 ? 2 : indentation).lines().toList());
        String lineBreak = yaml.contains("\r\n") ? "\r\n" : "\n";
        return Optional.of(String.join(lineBreak, lines) + lineBreak);
    }
}
