package tallygate.callback.outbound;

import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import tallygate.callback.Cause;
import tallygate.callback.ExplainedIOException;
import tallygate.callback.Sentence;
import tallygate.signature.Header;

/** One request and its response as far as it has arrived, within limits of time and size. */
final class HttpExchange {
    private static final int MAX_INTERIM_RESPONSES = 16;

    private final HttpMethod method;
    private final HttpCalls.Limits limits;
    private final Deadline deadline;
    private final Optional<BodySink> download;
    private final CompletableFuture<CallResult> result = new CompletableFuture<>();
    private final ByteArrayOutputStream buffered = new ByteArrayOutputStream();
    private final List<Header> headers = new ArrayList<>();
    private BodySink body;
    private int status;
    private int interimResponses;
    private boolean isKeepAlive;
    private boolean hasResponse;

    /** The end of a whole call by a monotonic clock. */
    record Deadline(LongSupplier nanos, long startNanos, Duration total) {
        long remainingNanos() {
            return total.toNanos() - (nanos.getAsLong() - startNanos);
        }
    }

    /** @param download takes the body of a 2xx response instead of memory */
    HttpExchange(HttpMethod method, HttpCalls.Limits limits, Deadline deadline, Optional<BodySink> download) {
        this.method = method;
        this.limits = limits;
        this.deadline = deadline;
        this.download = download;
        this.body = new BodySink(buffered, limits.bodyBytesMax());
    }

    void accept(HttpObject part) throws IOException {
        if (part.decoderResult().isFailure()) {
            throw new ExplainedIOException(Sentence.of("outcome.not-http"));
        }
        if (part instanceof HttpResponse head) {
            acceptHead(head);
        }
        if (part instanceof HttpContent content && status >= 200) {
            body.write(content.content());
            hasResponse = body.isOver() || content instanceof LastHttpContent;
        }
    }

    private void acceptHead(HttpResponse head) throws IOException {
        status = head.status().code();
        if (status == 101) {
            throw new ExplainedIOException(Sentence.of("outcome.switched"));
        }
        if (status < 200) {
            interimResponses++;
            if (interimResponses > MAX_INTERIM_RESPONSES) {
                throw new ExplainedIOException(Sentence.of("outcome.interim", MAX_INTERIM_RESPONSES));
            }
            return;
        }
        head.headers().forEach(header -> headers.add(new Header(header.getKey(), header.getValue())));
        isKeepAlive = HttpUtil.isKeepAlive(head);
        if (status < 300) {
            body = download.orElse(body);
        }
    }

    boolean opensTunnel() {
        return method.equals(HttpMethod.CONNECT);
    }

    boolean expectsNoBody() {
        return opensTunnel() || method.equals(HttpMethod.HEAD);
    }

    /** True once the response is complete or its body has passed the limit. */
    boolean hasResponse() {
        return hasResponse;
    }

    boolean allowsReuse() {
        return opensTunnel() || (isKeepAlive && !body.isOver());
    }

    CallResult.Answered response() {
        return new CallResult.Answered(status, headers, buffered.toByteArray(), body.isOver());
    }

    long nanosUntilTimeout() {
        return Math.min(deadline.remainingNanos(), limits.silence().toNanos());
    }

    Sentence timeoutMessage() {
        return Sentence.of("saga-error.no-answer", TimeoutText.of(deadline.total()))
                .causedBy(Cause.TIMEOUT);
    }

    void complete(CallResult outcome) {
        result.complete(outcome);
    }

    CompletableFuture<CallResult> result() {
        return result;
    }

    CallResult await() throws InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("an exchange only completes normally", e);
        }
    }
}
