package tallygate.config.key;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tallygate.config.source.Node;
import tallygate.config.source.Origin;
import tallygate.config.source.Paths;
import tallygate.config.source.Problems;

/**
 * Standard spellings of released keys. Both are accepted. The released name stays the internal one, so that nodes of
 * different versions compute the same configuration digest.
 */
public final class KeyAliases {
    private static final Map<String, String> STANDARD_BY_RELEASED = Map.ofEntries(
            Map.entry("answer-deadline", "response-deadline"),
            Map.entry("asks-most", "queries-max"),
            Map.entry("concurrency-least", "concurrency-min"),
            Map.entry("lease-patrol", "lease-check-interval"),
            Map.entry("most", "max"),
            Map.entry("one-in", "sample-one-in"),
            Map.entry("open-most", "open-max"),
            Map.entry("patrol-at", "report-at"),
            Map.entry("refused-alert-count", "rejected-alert-count"),
            Map.entry("refused-alert-time", "rejected-alert-time"),
            Map.entry("refused-per-second-of-endpoint", "rejected-per-second-per-endpoint"),
            Map.entry("refused-per-second-of-source", "rejected-per-second-per-source"));

    private KeyAliases() {}

    public static Optional<String> standardName(Key<?> key) {
        return Optional.ofNullable(STANDARD_BY_RELEASED.get(key.name()));
    }

    /** Renames standard spellings to released ones. An environment variable overrides the file in either spelling. */
    static Node.Mapping resolve(Group group, String path, Node.Mapping written, Problems problems) {
        Map<String, Node.Member> members = new LinkedHashMap<>(written.members());
        for (Key<?> key : group.keys()) {
            standardName(key)
                    .filter(members::containsKey)
                    .ifPresent(alias -> members.merge(key.name(), members.remove(alias), (released, standard) -> {
                        if (isOverride(released) == isOverride(standard)) {
                            problems.add(
                                    Paths.member(path, alias),
                                    standard.keyOrigin(),
                                    "is another spelling of " + key.name() + "; remove one of them");
                        }
                        return isOverride(released) ? released : standard;
                    }));
        }
        return new Node.Mapping(members, written.origin());
    }

    private static boolean isOverride(Node.Member member) {
        return member.keyOrigin() instanceof Origin.Variable;
    }
}
