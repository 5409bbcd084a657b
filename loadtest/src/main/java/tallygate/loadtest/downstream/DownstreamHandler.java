package tallygate.loadtest.downstream;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import tallygate.loadtest.measure.Json;

/**
 * Handles one connection. Any {@code POST} is a delivery, {@code PUT /behaviour?answer=…} changes the behaviour, and
 * {@code GET /sums} and {@code GET /events} return the counts.
 */
final class DownstreamHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final JsonFactory JSON = new JsonFactory();

    private final EffectBook book;
    private final AtomicReference<Behaviour> behaviour;

    DownstreamHandler(EffectBook book, AtomicReference<Behaviour> behaviour) {
        this.book = book;
        this.behaviour = behaviour;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) throws IOException {
        String path = new QueryStringDecoder(request.uri()).path();
        if (request.method().equals(HttpMethod.POST)) {
            delivery(context, request);
        } else if (request.method().equals(HttpMethod.PUT) && path.equals("/behaviour")) {
            switchBehaviour(context, request);
        } else if (path.equals("/sums")) {
            respond(context, 200, Duration.ZERO, Json.line(book.sums()));
        } else if (path.equals("/events")) {
            respond(context, 200, Duration.ZERO, Json.line(book.appliedByEvent()));
        } else {
            respond(context, 404, Duration.ZERO, "");
        }
    }

    private void switchBehaviour(ChannelHandlerContext context, FullHttpRequest request) {
        List<String> answers =
                new QueryStringDecoder(request.uri()).parameters().getOrDefault("answer", List.of());
        try {
            behaviour.set(Behaviour.of(answers.isEmpty() ? "" : answers.getFirst()));
            respond(context, 200, Duration.ZERO, "");
        } catch (RuntimeException e) {
            respond(context, 400, Duration.ZERO, Json.line(Map.of("error", "no such behaviour: " + answers)));
        }
    }

    private void delivery(ChannelHandlerContext context, FullHttpRequest request) throws IOException {
        String key = request.headers().get("Idempotency-Key", "");
        Envelope envelope = envelope(request.content());
        book.came(key, envelope.eventId());
        switch (behaviour.get()) {
            case Behaviour.Applies _ -> {
                book.applied(key, envelope.deltaMinor());
                respond(context, 200, Duration.ZERO, "");
            }
            case Behaviour.AppliesAndFails failing -> {
                book.applied(key, envelope.deltaMinor());
                respond(context, failing.status(), Duration.ZERO, "");
            }
            case Behaviour.AnswersLate late -> {
                book.applied(key, envelope.deltaMinor());
                context.executor()
                        .schedule(
                                () -> respond(context, 200, Duration.ZERO, ""),
                                late.delay().toMillis(),
                                TimeUnit.MILLISECONDS);
            }
            case Behaviour.Refuses refusing -> respond(context, refusing.status(), refusing.retryAfter(), "");
            case Behaviour.Hangs _ -> {}
        }
    }

    private record Envelope(String eventId, long deltaMinor) {}

    /** Empty and 0 if the body is no envelope. Reading stops at the payload, which comes last. */
    private static Envelope envelope(ByteBuf body) throws IOException {
        String eventId = "";
        long deltaMinor = 0;
        try (InputStream in = new ByteBufInputStream(body.duplicate());
                JsonParser parser = JSON.createParser(in)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            while (isObject && parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                JsonToken value = parser.nextToken();
                if (name.equals("eventId") && value == JsonToken.VALUE_STRING) {
                    eventId = parser.getText();
                } else if (name.equals("effect") && value == JsonToken.START_OBJECT) {
                    deltaMinor = deltaMinor(parser);
                } else if (name.equals("payload") && !eventId.isEmpty()) {
                    break;
                }
                parser.skipChildren();
            }
            return new Envelope(eventId, deltaMinor);
        } catch (JacksonException _) {
            return new Envelope("", 0);
        }
    }

    private static long deltaMinor(JsonParser effect) throws IOException {
        long delta = 0;
        while (effect.nextToken() == JsonToken.FIELD_NAME) {
            effect.nextToken();
            delta = effect.currentName().equals("deltaMinor") ? effect.getLongValue() : delta;
            effect.skipChildren();
        }
        return delta;
    }

    private static void respond(ChannelHandlerContext context, int status, Duration retryAfter, String json) {
        ByteBuf body = json.isEmpty() ? Unpooled.EMPTY_BUFFER : ByteBufUtil.writeUtf8(context.alloc(), json);
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), body);
        response.headers().set(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(body.readableBytes()));
        if (!json.isEmpty()) {
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json");
        }
        if (!retryAfter.isZero()) {
            response.headers().set(HttpHeaderNames.RETRY_AFTER, Long.toString(retryAfter.toSeconds()));
        }
        context.writeAndFlush(response);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // A killed sender resets its connections. Its deliveries are already recorded.
        context.close();
    }
}
