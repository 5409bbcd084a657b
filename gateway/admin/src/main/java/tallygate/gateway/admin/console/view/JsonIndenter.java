package tallygate.gateway.admin.console.view;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;
import tallygate.gateway.json.PlainJson;

/** Indents a JSON payload for display. Other views and other text are returned unchanged. */
public final class JsonIndenter {
    private static final ObjectReader READER =
            PlainJson.MAPPER.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** Deeper levels are not indented further, so that the result stays in proportion to the payload. */
    private static final int LEVELS_MAX = 12;

    private static final ObjectWriter WRITER =
            PlainJson.MAPPER.writer(new DefaultPrettyPrinter().withObjectIndenter(new DefaultPrettyPrinter.Indenter() {
                @Override
                public void writeIndentation(JsonGenerator out, int level) throws IOException {
                    DefaultIndenter.SYSTEM_LINEFEED_INSTANCE.writeIndentation(out, Math.min(level, LEVELS_MAX));
                }

                @Override
                public boolean isInline() {
                    return false;
                }
            }));

    private JsonIndenter() {}

    public static String of(String text, String view) {
        boolean isJson = view.equals("content") && (text.startsWith("{") || text.startsWith("["));
        if (!isJson) {
            return text;
        }
        try {
            return WRITER.writeValueAsString(READER.readTree(text));
        } catch (JsonProcessingException | NumberFormatException e) {
            return text;
        }
    }
}
