package tallygate.callback.provider.recipe;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.provider.read.UnreadableException;

/**
 * A compiled template that builds signed content or an event field from a request.
 *
 * <code>{body|sha256|hex}</code> is a source with filters. <code>{({ts}.{body})|md5}</code> filters a whole group.
 * <code>[[&amp;id={query:id}]]</code> is a segment, which is dropped if a value in it is empty. <code>{{</code> is a
 * literal brace.
 *
 * @param expressions the source expressions that it reads, such as {@code header:X}
 * @param written the template's source text, for the manual; empty for a nested template
 */
record Template(List<Part> parts, Set<String> expressions, String written) {
    Template {
        parts = List.copyOf(parts);
        expressions = Set.copyOf(expressions);
    }

    sealed interface Part {
        record Literal(byte[] bytes) implements Part {}

        record Value(Source source, List<Filter> filters) implements Part {
            public Value {
                filters = List.copyOf(filters);
            }
        }

        record Group(Template inside, List<Filter> filters) implements Part {
            public Group {
                filters = List.copyOf(filters);
            }
        }

        record Segment(Template inside) implements Part {}
    }

    /** @throws IllegalArgumentException when the text is not a template */
    static Template parse(String text) {
        return new TemplateParser(text).whole();
    }

    boolean uses(String sourceName) {
        return expressions.contains(sourceName);
    }

    /** Renders the parts in order, without copying the body. */
    byte[][] render(Scope scope) throws UnreadableException {
        List<byte[]> out = new ArrayList<>(parts.size());
        renderInto(out, scope);
        return out.toArray(byte[][]::new);
    }

    /** Adds the pieces; false when a value outside of segments is empty. */
    private boolean renderInto(List<byte[]> out, Scope scope) throws UnreadableException {
        boolean isComplete = true;
        for (Part part : parts) {
            switch (part) {
                case Part.Literal literal -> out.add(literal.bytes());
                case Part.Value value -> {
                    byte[] bytes = value.source().bytes(scope);
                    isComplete &= bytes.length > 0;
                    out.add(filtered(bytes, value.filters()));
                }
                case Part.Group group -> {
                    List<byte[]> inside = new ArrayList<>();
                    isComplete &= group.inside().renderInto(inside, scope);
                    out.add(filtered(joined(inside), group.filters()));
                }
                case Part.Segment segment -> {
                    List<byte[]> inside = new ArrayList<>();
                    if (segment.inside().renderInto(inside, scope)) {
                        out.addAll(inside);
                    }
                }
            }
        }
        return isComplete;
    }

    String text(Scope scope) throws UnreadableException {
        if (parts.isEmpty()) {
            return "";
        }
        if (parts.size() == 1
                && parts.getFirst() instanceof Part.Value value
                && value.filters().isEmpty()) {
            return value.source().text(scope);
        }
        List<byte[]> out = new ArrayList<>(parts.size());
        renderInto(out, scope);
        return string(out);
    }

    /** The text, or empty when a value outside of segments is empty. */
    Optional<String> renderIfComplete(Scope scope) throws UnreadableException {
        if (parts.size() == 1
                && parts.getFirst() instanceof Part.Value value
                && value.filters().isEmpty()) {
            String text = value.source().text(scope);
            return text.isEmpty() ? Optional.empty() : Optional.of(text);
        }
        List<byte[]> out = new ArrayList<>(parts.size());
        return renderInto(out, scope) ? Optional.of(string(out)).filter(t -> !t.isEmpty()) : Optional.empty();
    }

    /** The JSON pointer, if the template consists of exactly one. */
    Optional<Sources.Pointer> solePointer() {
        return parts.size() == 1
                        && parts.getFirst() instanceof Part.Value value
                        && value.filters().isEmpty()
                        && value.source() instanceof Sources.Pointer pointer
                ? Optional.of(pointer)
                : Optional.empty();
    }

    private static byte[] filtered(byte[] bytes, List<Filter> filters) {
        byte[] value = bytes;
        for (Filter filter : filters) {
            value = filter.apply(value);
        }
        return value;
    }

    private static String string(List<byte[]> pieces) {
        return new String(joined(pieces), StandardCharsets.UTF_8);
    }

    static byte[] joined(List<byte[]> pieces) {
        if (pieces.size() == 1) {
            return pieces.getFirst();
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] piece : pieces) {
            out.writeBytes(piece);
        }
        return out.toByteArray();
    }
}
