package tallygate.config.source;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.events.StreamStartEvent;

/** Turns parser events into a tree, with limits on depth and on the size after aliases are counted in full. */
final class TreeBuilder {
    private static final int DEPTH_MAX = 32;
    private static final int MAX_NODES = 200_000;

    private final Iterator<Event> events;
    private final Problems problems;
    private final Map<Anchor, Sized> anchors = new HashMap<>();

    TreeBuilder(Iterator<Event> events, Problems problems) {
        this.events = events;
        this.problems = problems;
    }

    /** Aborts parsing. */
    static final class InvalidDocumentException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient Problem problem;

        InvalidDocumentException(Problem problem) {
            super(problem.toString());
            this.problem = problem;
        }

        Problem problem() {
            return problem;
        }
    }

    /** A node and its size after alias expansion. */
    private record Sized(Node node, long nodeCount) {}

    Node document() {
        Event event = events.next();
        while (event instanceof StreamStartEvent || event instanceof DocumentStartEvent) {
            event = events.next();
        }
        if (event instanceof StreamEndEvent) {
            throw invalid("", event, "the file is empty; set at least one key");
        }
        Sized root = node("", event, 0);
        event = events.next();
        while (event instanceof DocumentEndEvent) {
            event = events.next();
        }
        if (!(event instanceof StreamEndEvent)) {
            throw invalid("", event, "a second document begins here; a file holds one document");
        }
        return root.node();
    }

    private Sized node(String path, Event event, int depth) {
        if (depth > DEPTH_MAX) {
            throw invalid(path, event, "is nested deeper than " + DEPTH_MAX + " levels");
        }
        if (event instanceof AliasEvent alias) {
            return aliased(path, alias);
        }
        tagOf(event).ifPresent(tag -> problems.add(path, line(event), "has the tag " + tag + "; remove it"));
        Sized built = switch (event) {
            case ScalarEvent scalar ->
                new Sized(new Node.Scalar(scalar.getValue(), scalar.getValue(), !scalar.isPlain(), line(scalar)), 1);
            case MappingStartEvent start -> mapping(path, start, depth);
            case CollectionStartEvent start -> sequence(path, start, depth);
            default -> throw invalid(path, event, "is not a value");
        };

        if (event instanceof NodeEvent anchored) {
            anchored.getAnchor().ifPresent(anchor -> anchors.put(anchor, built));
        }
        return built;
    }

    private Sized aliased(String path, AliasEvent alias) {
        Sized target = anchors.get(alias.getAlias());
        if (target == null) {
            throw invalid(path, alias, "names the anchor " + alias.getAlias() + ", which is not defined above");
        }
        return target;
    }

    private Sized sequence(String path, Event start, int depth) {
        List<Node> items = new ArrayList<>();
        long nodeCount = 1;
        for (Event event = events.next(); !(event instanceof SequenceEndEvent); event = events.next()) {
            String place = path + "[" + items.size() + "]";
            Sized item = node(place, event, depth + 1);
            problems.move(place, Paths.item(path, items.size(), item.node()));
            items.add(item.node());
            nodeCount = bounded(path, start, nodeCount + item.nodeCount());
        }
        return new Sized(new Node.Sequence(items, line(start)), nodeCount);
    }

    private Sized mapping(String path, Event start, int depth) {
        Map<String, Node.Member> members = new LinkedHashMap<>();
        long nodeCount = 1;
        for (Event event = events.next(); !(event instanceof MappingEndEvent); event = events.next()) {
            if (!(event instanceof ScalarEvent key)) {
                throw invalid(path, event, "a key must be a string");
            }
            String below = Paths.member(path, key.getValue());
            Sized value = node(below, events.next(), depth + 1);
            nodeCount = bounded(path, start, nodeCount + value.nodeCount());
            var first = members.putIfAbsent(key.getValue(), new Node.Member(line(key), value.node()));
            if (first != null) {
                problems.add(
                        below, line(key), "is written twice, first on " + first.keyOrigin() + "; remove one of them");
            }
        }
        return new Sized(new Node.Mapping(members, line(start)), nodeCount);
    }

    private static long bounded(String path, Event start, long nodeCount) {
        if (nodeCount > MAX_NODES) {
            throw invalid(path, start, "has more than " + MAX_NODES + " nodes after alias expansion");
        }
        return nodeCount;
    }

    private static Optional<String> tagOf(Event event) {
        return switch (event) {
            case ScalarEvent scalar -> scalar.getTag();
            case CollectionStartEvent start -> start.getTag();
            default -> Optional.empty();
        };
    }

    private static InvalidDocumentException invalid(String path, Event event, String text) {
        return new InvalidDocumentException(new Problem(path, line(event), text));
    }

    private static Origin line(Event event) {
        return event.getStartMark()
                .<Origin>map(mark -> new Origin.Line(mark.getLine() + 1))
                .orElse(Origin.NOWHERE);
    }
}
