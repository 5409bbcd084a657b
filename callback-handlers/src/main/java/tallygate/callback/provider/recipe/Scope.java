package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;

/**
 * One request as the templates of a provider's YAML definition see it, such as {@code header:X} or {@code json:/id}.
 * While the request is verified and read, callers set the signing scheme, the secret being tried, the batch item and
 * the event's fields here. Body, form and query are parsed lazily. Not thread-safe.
 */
final class Scope {
    private final RawRequest request;
    private final Endpoint endpoint;
    private final Map<String, String> event = new HashMap<>();

    private String secret = "";
    private ParsedSignature parsedSignature = ParsedSignature.NONE;
    private Optional<Source> timestamp = Optional.empty();
    private Optional<Canonical> canonical = Optional.empty();
    private Optional<Source> innerText = Optional.empty();
    private @Nullable JsonValue json;
    private @Nullable JsonValue item;
    private @Nullable JsonValue inner;
    private @Nullable FormFields form;
    private @Nullable FormFields query;

    Scope(RawRequest request, Endpoint endpoint) {
        this.request = request;
        this.endpoint = endpoint;
    }

    RawRequest request() {
        return request;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Empty if the header is absent or duplicated. Duplicates are rejected elsewhere. */
    String header(String name) {
        List<String> values = request.headerValues(name);
        return values.size() == 1 ? values.getFirst() : "";
    }

    JsonValue json() throws UnreadableException {
        if (json == null) {
            json = JsonReader.read(request.body());
        }
        return json;
    }

    /** The current batch item, otherwise the whole document. */
    JsonValue item() throws UnreadableException {
        return item == null ? json() : item;
    }

    void item(@Nullable JsonValue element) {
        item = element;
    }

    /** JSON embedded as a string in the body. */
    JsonValue inner() throws UnreadableException {
        if (inner == null) {
            inner = JsonReader.read(innerText.isPresent() ? innerText.get().text(this) : "");
        }
        return inner;
    }

    void innerFrom(Optional<Source> text) {
        innerText = text;
    }

    FormFields form() throws UnreadableException {
        if (form == null) {
            form = FormFields.decode(request.body(), StandardCharsets.UTF_8);
        }
        return form;
    }

    FormFields query() throws UnreadableException {
        if (query == null) {
            query = FormFields.decode(request.query(), StandardCharsets.UTF_8);
        }
        return query;
    }

    /** A field of the JSON or form body, or of the query if there is no body. */
    String field(String name) throws UnreadableException {
        if (request.body().length == 0) {
            return query().text(name);
        }
        return isJson() ? json().scalarAt("/" + name) : form().text(name);
    }

    /** All fields, from the same place as {@link #field}. */
    List<FormFields.Field> fields() throws UnreadableException {
        if (request.body().length == 0) {
            return query().fields();
        }
        return isJson() ? Canonical.members(json()) : form().fields();
    }

    private boolean isJson() {
        for (byte b : request.body()) {
            if (b > ' ') {
                return b == '{' || b == '[';
            }
        }
        return false;
    }

    /** The path and query that the provider called, taken from {@code public-url} if that is set. */
    String target() {
        return endpoint.options().publicUrl().map(Scope::targetOf).orElse(request.target());
    }

    String url() {
        return endpoint.options().publicUrl().orElse(request.url());
    }

    /** The path after the endpoint's name, for providers that append to the registered URL. */
    String rest() {
        String prefix = "/callbacks/" + endpoint.options().endpoint();
        String path = request.path();
        return path.startsWith(prefix) ? path.substring(prefix.length()) : path;
    }

    static String pathOf(String target) {
        int query = target.indexOf('?');
        return query < 0 ? target : target.substring(0, query);
    }

    private static String targetOf(String url) {
        int path = url.indexOf('/', url.indexOf("://") + "://".length());
        return path < 0 ? "/" : url.substring(path);
    }

    String key(String name) {
        return endpoint.settings().getOrDefault(name, "");
    }

    /** The secret that is being tried, for schemes whose signed content includes it. */
    String secret() {
        return secret;
    }

    void secret(String text) {
        secret = text;
    }

    ParsedSignature parsedSignature() {
        return parsedSignature;
    }

    void parsedSignature(ParsedSignature signature) {
        parsedSignature = signature;
    }

    String timestamp() throws UnreadableException {
        return timestamp.isPresent() ? timestamp.get().text(this) : "";
    }

    /** Takes the rules for the template values {@code ts} and {@code canonical} from this signing mode. */
    void useMode(Mode mode) {
        timestamp = mode.time().map(TimeRule::source);
        canonical = mode.canonical();
    }

    String canonical() throws UnreadableException {
        return canonical.isPresent() ? canonical.get().text(this) : "";
    }

    /** A field of the event that is being read, for {@code event:NAME}. */
    String event(String name) {
        return event.getOrDefault(name, "");
    }

    void event(String name, String value) {
        event.put(name, value);
    }
}
