package tallygate.gateway.http.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bodies in pieces: where the network cuts must make no difference. */
class ChunkedBodyTest {
    private static final String TEXT = "{\"note\":\"m\u00e2nec\u0103 \u652f\u4ed8 \ud83d\ude00\"}";
    private static final String CHUNKED = "Transfer-Encoding: chunked";
    private final Budget budget = new Budget();

    @Test
    @Tag("O-002")
    void decodesSameBodyForAnyFragmentation() {
        var random = new SplittableRandom(20_260_301);
        byte[] body = TEXT.getBytes(StandardCharsets.UTF_8);
        for (int round = 0; round < 500; round++) {
            byte[] wire = chunked(body, random);
            var chunks = new ChunkedBody(decoderAfter(CHUNKED), RequestLimits.defaults(), budget);
            ByteBuf buffer = Unpooled.buffer();
            Body.Progress progress = Body.State.MORE;
            int sent = 0;
            while (sent < wire.length) {
                assertThat(progress).isEqualTo(Body.State.MORE);
                int piece = Math.min(wire.length - sent, 1 + random.nextInt(4));
                buffer.writeBytes(wire, sent, piece);
                sent += piece;
                progress = chunks.read(buffer);
            }
            assertThat(progress).as("round %d", round).isEqualTo(Body.State.COMPLETE);
            assertThat(new String(chunks.gathered().exact(), StandardCharsets.UTF_8))
                    .isEqualTo(TEXT);
            chunks.gathered().release();
            buffer.release();
        }
        assertThat(budget.used()).isZero();
    }

    @Test
    void leavesBytesOfNextRequest() {
        ByteBuf buffer = Unpooled.copiedBuffer("2\r\nhi\r\n0\r\n\r\nGET /", StandardCharsets.US_ASCII);
        var chunks = new ChunkedBody(decoderAfter(CHUNKED), RequestLimits.defaults(), budget);
        assertThat(chunks.read(buffer)).isEqualTo(Body.State.COMPLETE);
        assertThat(buffer.toString(StandardCharsets.US_ASCII)).isEqualTo("GET /");
    }

    @Test
    void extensionsAndTrailersAreBounded() {
        var limits = RequestLimits.defaults();
        var extensions = new ChunkedBody(decoderAfter(CHUNKED), limits, budget);
        String chunk = "1;" + "x".repeat(200) + "\r\na\r\n";
        assertThat(extensions.read(Unpooled.copiedBuffer(chunk.repeat(50), StandardCharsets.US_ASCII)))
                .isEqualTo(HttpRejection.CHUNK);
        var trailers = new ChunkedBody(decoderAfter(CHUNKED), limits, budget);
        assertThat(trailers.read(
                        Unpooled.copiedBuffer("0\r\n" + "A: b\r\n".repeat(65) + "\r\n", StandardCharsets.US_ASCII)))
                .isEqualTo(HttpRejection.CHUNK);
        var large = new ChunkedBody(decoderAfter(CHUNKED), limits, budget);
        assertThat(large.read(Unpooled.copiedBuffer("0\r\nA: " + "b".repeat(9_000), StandardCharsets.US_ASCII)))
                .isEqualTo(HttpRejection.CHUNK);
    }

    @Test
    void aBodyOfKnownLengthEndsUpInAnArrayOfItsSize() {
        byte[] wire = "x".repeat(100_000).getBytes(StandardCharsets.US_ASCII);
        var body = new FixedBody(decoderAfter("Content-Length: " + wire.length), wire.length, budget, Long.MAX_VALUE);
        ByteBuf buffer = Unpooled.buffer();
        for (int sent = 0; sent < wire.length; sent += 1_000) {
            buffer.writeBytes(wire, sent, 1_000);
            body.read(buffer);
        }
        assertThat(body.gathered().exact()).isEqualTo(wire);
        assertThat(budget.used()).isEqualTo(wire.length);
        budget.release(wire.length);
    }

    @Test
    void stopsAllocatingWhenBudgetIsExhausted() {
        // A small body may take the budget to twice its limit.
        assertThat(budget.tryAcquire(190, 200)).isTrue();
        var body = new FixedBody(decoderAfter("Content-Length: 50"), 50, budget, 100);
        assertThat(body.read(Unpooled.copiedBuffer("x".repeat(50), StandardCharsets.US_ASCII)))
                .isEqualTo(HttpRejection.BODY_MEMORY);
        body.gathered().release();
        assertThat(budget.used()).isEqualTo(190);
    }

    private static RequestDecoder decoderAfter(String framing) {
        ByteBuf head = Unpooled.copiedBuffer(
                "POST / HTTP/1.1\r\nHost: a\r\n" + framing + "\r\n\r\n", StandardCharsets.US_ASCII);
        var decoder = new RequestDecoder();
        assertThat(decoder.readHead(head, new Scan.Found(head.readableBytes(), 2)))
                .isInstanceOf(RequestHead.class);
        return decoder;
    }

    private static byte[] chunked(byte[] body, SplittableRandom random) {
        var wire = new StringBuilder();
        int at = 0;
        while (at < body.length) {
            int size = Math.min(body.length - at, 1 + random.nextInt(3));
            wire.append(Integer.toHexString(size)).append("\r\n");
            wire.append(new String(body, at, size, StandardCharsets.ISO_8859_1)).append("\r\n");
            at += size;
        }
        return wire.append("0\r\n\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
