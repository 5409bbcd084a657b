package tallygate.callback.provider.read;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * An XML element without attributes or namespaces, as payment notifications use them.
 *
 * @param text the character data directly inside it, CDATA and plain alike
 * @param children in document order
 */
public record XmlElement(String name, String text, List<XmlElement> children) {
    public XmlElement {
        children = List.copyOf(children);
    }

    /** The text of the first element at a slash-separated path; empty if there is none. */
    public String textAt(String path) {
        Optional<XmlElement> current = Optional.of(this);
        for (String step : path.split("/")) {
            current = current.flatMap(element -> element.child(step));
        }
        return current.map(XmlElement::text).orElse("");
    }

    /** The first child of that name. */
    public Optional<XmlElement> child(String childName) {
        return children.stream().filter(child -> child.name().equals(childName)).findFirst();
    }

    /** The children as a JSON object, or the text if there are none. Of repeated names the first counts. */
    public JsonValue toJson() {
        SequencedMap<String, JsonValue> members = new LinkedHashMap<>();
        children.forEach(child -> members.putIfAbsent(child.name(), child.toJson()));
        return members.isEmpty() ? new JsonValue.Text(text) : new JsonValue.Fields(members);
    }
}
