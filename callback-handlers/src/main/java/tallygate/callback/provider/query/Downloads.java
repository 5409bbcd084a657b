package tallygate.callback.provider.query;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundAnswer;
import tallygate.callback.outbound.OutboundLimits;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StatementSource.Fetched;
import tallygate.callback.provider.read.UnreadableException;

/** Streams a file download from a provider. */
final class Downloads {
    /** Sized for a large month-end statement on a slow connection. */
    private static final OutboundLimits LIMITS =
            new OutboundLimits(Duration.ofSeconds(5), Duration.ofMinutes(10), 64 * 1024);

    private Downloads() {}

    /** @return empty on success */
    static Optional<Fetched> into(Path file, OutboundRequest request, long bytesMax, QueryTools tools)
            throws IOException, InterruptedException {
        try (OutputStream to = new BufferedOutputStream(Files.newOutputStream(file), 1 << 16)) {
            return switch (tools.outbound().download(request.within(LIMITS), to, bytesMax)) {
                case OutboundAnswer.Answered answer when answer.isSuccess() -> Optional.empty();
                case OutboundAnswer.Answered answer ->
                    Optional.of(new Fetched.Failed(
                            Sentence.of("outcome.query.download-status", Sentence.status(answer.status())),
                            answer.status() == 401 || answer.status() == 403,
                            Optional.empty()));
                case OutboundAnswer.NotSent(Sentence why, boolean isForbidden) ->
                    Optional.of(new Fetched.Failed(why, isForbidden, Optional.empty()));
                case OutboundAnswer.Unknown(Sentence why, boolean _) -> Optional.of(Fetched.Failed.later(why));
            };
        }
    }

    /** Reads a response that may hold the address of a file. */
    interface Reading {
        Fetched of(ApiResult.Response response) throws UnreadableException, IOException, InterruptedException;
    }

    /** @param providerName the provider's name, for error messages */
    static Fetched read(ApiResult result, String providerName, Reading reading)
            throws IOException, InterruptedException {
        return switch (result) {
            case ApiResult.Failure failure -> failed(failure);
            case ApiResult.Response response -> {
                try {
                    yield reading.of(response);
                } catch (UnreadableException e) {
                    yield Fetched.Failed.later(Sentence.of(
                            "outcome.query.named-unreadable", providerName, Sentence.status(response.status())));
                }
            }
        };
    }

    static Fetched.Failed failed(ApiResult.Failure failure) {
        return new Fetched.Failed(failure.why(), failure.needsOperator(), failure.notBefore());
    }
}
