package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Kind;
import tallygate.config.key.Kinds;
import tallygate.config.source.Node;
import tallygate.config.source.Origin;
import tallygate.config.source.Problems;
import tallygate.config.value.DurationText;

/** A list of retry delays, or the name of the built-in one. The name stands for its list, also in comparisons. */
record ScheduleKind(Kind<List<Duration>> list) implements Kind<List<Duration>> {
    private static final String NAME = "four-days";

    /**
     * A quiet receiver has no other traffic that would reveal its recovery, so the first quarter of an hour is tried
     * every minute. The whole takes about 100 hours, so that a receiver that breaks on Friday evening can be repaired
     * on Monday.
     */
    static final List<Duration> FOUR_DAYS = Stream.of(
                    ("1s 4s 16s " + "1m ".repeat(15) + "5m ".repeat(9) + "30m 2h 4h 8h" + " 12h".repeat(7)).split(" "))
            .map(DurationText::parse)
            .toList();

    @Override
    public Optional<List<Duration>> read(Node node, String path, Problems problems) {
        if (node instanceof Node.Scalar scalar) {
            if (scalar.text().equals(NAME)) {
                return Optional.of(FOUR_DAYS);
            }
            // Only an environment variable can hold a list as text.
            if (!(scalar.origin() instanceof Origin.Variable)) {
                problems.add(
                        path,
                        node.origin(),
                        "is not a list or a known name; allowed: " + allowed().english());
                return Optional.empty();
            }
        }
        return list.read(node, path, problems);
    }

    @Override
    public String show(List<Duration> delays) {
        return list.show(delays);
    }

    @Override
    public BilingualText allowed() {
        return BilingualText.of("schedule-kind.allowed.format", NAME, list.allowed());
    }

    @Override
    public Map<String, Object> schema() {
        return Map.of("anyOf", List.of(Kinds.choice(List.of(NAME)).schema(), list.schema()));
    }
}
