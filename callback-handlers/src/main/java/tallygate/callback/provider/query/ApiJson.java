package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/** Reads required and untrusted parts of a provider's JSON responses. */
final class ApiJson {
    private ApiJson() {}

    /** The elements of a required array. */
    static List<JsonValue> list(JsonValue object, String name) throws UnreadableException {
        JsonValue list = object.members().get(name);
        if (!(list instanceof JsonValue.Items)) {
            throw missing(name);
        }
        return list.elements();
    }

    /** The values at a pointer in each element of an array; the empty pointer gives the elements themselves. */
    static Set<String> texts(JsonValue list, String pointer) {
        return list.elements().stream()
                .map(element -> pointer.isEmpty() ? element.scalar() : element.scalarAt(pointer))
                .collect(Collectors.toSet());
    }

    static UnreadableException missing(String name) {
        return UnreadableException.notThisForm(Sentence.of("outcome.query.no-field", name));
    }

    /** An error code from an unverified response, if it is safe to log. */
    static String errorCode(String code) {
        return code.matches("[\\w.-]{0,64}") ? code : "?";
    }

    /** An entry of an event list, with the event itself as the body that its callback would carry. */
    static EventList.ListedEvent listedEvent(JsonValue event, String idField, String typeField, String timeField)
            throws UnreadableException {
        return new EventList.ListedEvent(
                event.member(idField).scalar(),
                event.member(typeField).scalar(),
                Moments.iso(event.member(timeField).scalar()).orElseThrow(() -> missing(timeField)),
                JsonWriter.write(event).getBytes(StandardCharsets.UTF_8));
    }
}
