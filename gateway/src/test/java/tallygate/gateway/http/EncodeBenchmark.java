package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.codec.Responses;

/** Encodes an acknowledgement with a body. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class EncodeBenchmark {
    private final EmbeddedChannel channel = new EmbeddedChannel(new HttpResponseEncoder());
    private final AsciiString date = new AsciiString("Mon, 30 Nov 2026 12:00:00 GMT");
    private final HttpReply reply = new HttpReply(
            200, List.of(), "application/json", "{\"code\":\"SUCCESS\"}".getBytes(StandardCharsets.US_ASCII));

    @Benchmark
    public int encode() {
        channel.writeOutbound(Responses.of(reply, Responses.ConnectionHeader.NONE, true, date));
        int length = 0;
        for (ByteBuf bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound()) {
            length += bytes.readableBytes();
            bytes.release();
        }
        return length;
    }
}
