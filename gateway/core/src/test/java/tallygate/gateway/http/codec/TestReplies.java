package tallygate.gateway.http.codec;

import java.nio.charset.StandardCharsets;
import java.util.List;

public final class TestReplies {
    private TestReplies() {}

    public static HttpReply text(int status, String text) {
        return new HttpReply(status, List.of(), "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }
}
