package tallygate.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tallygate.config.key.Group;
import tallygate.config.key.Suggestion;
import tallygate.config.source.EnvironmentOverrides;
import tallygate.config.source.Origin;
import tallygate.config.source.Problems;

/**
 * Warns about Tallygate's environment variables that are empty, or misspelt and therefore ignored: for
 * {@code TALLYGATE_DATABASE_URL} it suggests {@code TALLYGATE__DATABASE__URL}. They are no errors, since the gateway
 * can run with them.
 */
final class VariableWarnings {
    private static final String PRODUCT = "TALLYGATE";

    /** Read by the launcher, the commands and the Compose file, after {@code TALLYGATE_}. */
    private static final List<String> OWN =
            List.of("CONFIG", "CONFIG_FOLDER", "JAVA_OPTS", "LANG", "LOG_FORMAT", "LOG_LEVEL", "SECRET");

    private static final Map<String, String> MISTAKEN =
            Map.of("CONFIG_FILE", "CONFIG", "CONFIG_PATH", "CONFIG", "LANGUAGE", "LANG", "OPTS", "JAVA_OPTS");

    /** What Kubernetes sets for a service such as {@code tallygate-database}, as NAME=VALUE. */
    private static final Pattern OF_A_SERVICE =
            Pattern.compile("_SERVICE_(HOST|PORT)\\w*=|_PORT_\\d+_[A-Z_]+=|_PORT=(tcp|udp)://");

    private VariableWarnings() {}

    /** Never shows a value, which may be a secret. */
    static void addTo(Problems warnings, Map<String, String> environment, Set<String> inPlaceholders) {
        new TreeMap<>(environment)
                .forEach((name, value) -> warning(name, value, inPlaceholders.contains(name))
                        .ifPresent(text -> warnings.add("", new Origin.Variable(name), text)));
    }

    private static Optional<String> warning(String name, String value, boolean isInPlaceholder) {
        if (name.startsWith(EnvironmentOverrides.PREFIX)) {
            return Optional.of(
                            "is empty, and still replaces the file's value or the default; unset it, or write [] for a"
                                    + " list that is meant to be empty")
                    .filter(_ -> value.replace(",", "").isBlank());
        }
        List<String> words = List.of(
                name.toUpperCase(Locale.ROOT).replace("TALLY_GATE", PRODUCT).split("[-._]+", -1));
        if (words.size() < 2
                || !Suggestion.isSlip(words.getFirst(), PRODUCT)
                || OF_A_SERVICE.matcher(name + "=" + value).find()) {
            return Optional.empty();
        }
        if (isInPlaceholder || OWN.stream().anyMatch(own -> name.equals(PRODUCT + "_" + own))) {
            return Optional.of("is empty; give it a value if it is meant to have one")
                    .filter(_ -> value.isBlank());
        }
        List<String> rest = words.subList(1, words.size());
        String joined = String.join("_", rest);
        return Suggestion.nearest(MISTAKEN.getOrDefault(joined, joined), OWN)
                .map(own -> "_" + own)
                .or(() -> path(GatewayConfig.GROUP, rest))
                .map(meant -> "is ignored; did you mean " + PRODUCT + meant + "?"
                        + (meant.startsWith("__") ? " Two underscores separate the levels of a key" : ""));
    }

    /** The words as an override spells them, as far as the schema tells where its levels end. */
    private static Optional<String> path(Group group, List<String> words) {
        for (int length = words.size(); length > 0; length--) {
            String written = String.join("-", words.subList(0, length));
            List<String> rest = words.subList(length, words.size());
            Optional<String> key =
                    Suggestion.nearest(written, group.names()).filter(near -> Suggestion.isSlip(written, near));
            if (key.isPresent()) {
                String below = group.branches().stream()
                        .filter(branch -> branch.name().equals(key.get()) && branch.shape() == Group.Shape.ONE)
                        .findFirst()
                        .flatMap(branch -> path(branch.groups().getFirst(), rest))
                        .orElse(rest.isEmpty() ? "" : "__…");
                return Optional.of("__" + key.get().toUpperCase(Locale.ROOT).replace('-', '_') + below);
            }
        }
        return Optional.empty();
    }
}
