package tallygate.callback.provider.catalog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonPath;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlReader;

/**
 * The endpoint's {@code order-field}: where the order number is in an event's JSON, XML or form content.
 *
 * <p>A dotted name such as {@code metadata.cart} is searched at every depth, outermost first, because providers wrap
 * the same object differently in each event type and in API responses. A JSON pointer matches from the root only.
 */
record OrderField(JsonPath path, boolean isFromRoot) {
    static final String KEY = "order-field";

    static List<OrderField> read(Credentials credentials, List<Problem> problems) {
        List<OrderField> fields = new ArrayList<>();
        for (String name : credentials.texts(KEY)) {
            boolean isPointer = name.startsWith("/");
            JsonPath path = isPointer ? JsonPath.of(name) : new JsonPath(List.of(name.split("\\.", -1)));
            if (path.steps().contains("") || name.contains(":/")) {
                problems.add(new Problem(
                        KEY, "must be a field name such as metadata.cart, or a JSON pointer; was '" + name + "'"));
            }
            fields.add(new OrderField(path, isPointer));
        }
        return fields;
    }

    /**
     * This field relative to the object at the given pointer, for API responses that lack the webhook's wrapper. For
     * example, /data/object/metadata/cart below /data/object is /metadata/cart. Empty unless the field is a pointer
     * that leads through that object.
     */
    Optional<OrderField> below(String pointer) {
        List<String> outer =
                pointer.isEmpty() ? List.of() : JsonPath.of(pointer).steps();
        List<String> steps = path.steps();
        return isFromRoot
                        && !outer.isEmpty()
                        && steps.size() > outer.size()
                        && steps.subList(0, outer.size()).equals(outer)
                ? Optional.of(new OrderField(new JsonPath(steps.subList(outer.size(), steps.size())), true))
                : Optional.empty();
    }

    /** The value of the first of these fields that the event has; empty if it has none. */
    static String find(List<OrderField> fields, PaymentEvent event) {
        try {
            JsonValue content = parse(event.content());
            return fields.stream()
                    .map(field -> field.find(content, event.providerTxnId()))
                    .filter(order -> !order.isEmpty())
                    .findFirst()
                    .orElse("");
        } catch (UnreadableException _) {
            return "";
        }
    }

    private String find(JsonValue content, String transaction) {
        Deque<JsonValue> queue = new ArrayDeque<>(List.of(content));
        while (!queue.isEmpty()) {
            JsonValue node = queue.remove();
            // Adyen has member names with dots in them.
            JsonValue value = node.at(path).orElse(node.members().get(String.join(".", path.steps())));
            String order = value == null ? "" : value.scalar();
            if (isFromRoot || !order.isEmpty()) {
                return EventBuilder.clean(order);
            }
            queue.addAll(node.members().values());
            queue.addAll(elementsOf(node, transaction));
            if (node.scalar().startsWith("{")) {
                queue.add(JsonReader.readOrNothing(node.scalar()));
            }
        }
        return "";
    }

    /** A combined payment lists several orders; only the one with this event's transaction counts. */
    private static List<JsonValue> elementsOf(JsonValue list, String transaction) {
        List<JsonValue> own = list.elements().stream()
                .filter(item -> item.members().containsValue(new JsonValue.Text(transaction)))
                .toList();
        return own.isEmpty() ? list.elements() : own;
    }

    private static JsonValue parse(byte[] content) throws UnreadableException {
        String text = new String(content, StandardCharsets.UTF_8).stripLeading();
        if (text.startsWith("{") || text.startsWith("[")) {
            return JsonReader.read(content);
        }
        return text.startsWith("<")
                ? XmlReader.read(content).toJson()
                : FormFields.decode(content, StandardCharsets.UTF_8).toJson();
    }
}
