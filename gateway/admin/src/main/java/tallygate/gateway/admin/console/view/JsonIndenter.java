package tallygate.gateway.admin.console.view;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import tallygate.gateway.json.PlainJson;

/** Indents a JSON payload for display. Other views and other text are returned unchanged. */
public final class JsonIndenter {
    private static final ObjectReader READER =
            PlainJson.MAPPER.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private JsonIndenter() {}

    public static String of(String text, String view) {
        boolean isJson = view.equals("content") && (text.startsWith("{") || text.startsWith("["));
        if (!isJson) {
            return text;
        }
        try {
            return PlainJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(READER.readTree(text));
        } catch (JsonProcessingException e) {
            return text;
        }
    }
}
