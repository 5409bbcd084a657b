package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.http.codec.Body;
import tallygate.gateway.http.codec.Budget;
import tallygate.gateway.http.codec.ChunkedBody;
import tallygate.gateway.http.codec.FixedBody;
import tallygate.gateway.http.codec.HeadScanner;
import tallygate.gateway.http.codec.RequestDecoder;
import tallygate.gateway.http.codec.RequestHead;
import tallygate.gateway.http.codec.RequestLimits;
import tallygate.gateway.http.codec.Scan;

/** Reads requests from bytes with the listener's own parts and no socket. */
final class OfflineRequestReader {
    /** @param headers as {@code name: value} */
    record Read(String method, String target, List<String> headers, String body) {}

    private final RequestLimits limits = RequestLimits.defaults();
    private final Budget budget = new Budget();
    private final RequestDecoder decoder = new RequestDecoder();

    /** The requests up to the first refusal, or to the end of the bytes. */
    List<Read> read(byte[] bytes) {
        List<Read> requests = new ArrayList<>();
        ByteBuf in = Unpooled.wrappedBuffer(bytes);
        while (in.isReadable()
                && new HeadScanner().scan(in, limits) instanceof Scan.Found found
                && decoder.readHead(in, found) instanceof RequestHead head) {
            Body body = head.framing().chunked()
                    ? new ChunkedBody(decoder, limits, budget)
                    : new FixedBody(
                            decoder, (int) Math.min(head.framing().length(), limits.bodyBytes()), budget, 1 << 30);
            if (body.read(in) != Body.State.COMPLETE) {
                return requests;
            }
            List<String> headers = head.headers().stream()
                    .map(h -> h.name() + ": " + h.value())
                    .toList();
            String text = new String(body.gathered().exact(), StandardCharsets.ISO_8859_1);
            requests.add(new Read(head.method(), head.target(), headers, text));
        }
        return requests;
    }
}
