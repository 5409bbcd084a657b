package tallygate.callback.provider.query;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/** Caches OAuth 2 access tokens and renews them before expiry. Never printed. */
final class AccessTokenCache {
    private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(1);
    private static final long SECONDS_MAX = Duration.ofDays(1).toSeconds();

    private final Function<Instant, OutboundRequest> request;
    private final ReentrantLock lock = new ReentrantLock();
    private String token = "";
    private Instant renewAt = Instant.MIN;

    /** @param request the client-credentials call (RFC 6749, 4.4) */
    AccessTokenCache(OutboundRequest request) {
        this(_ -> request);
    }

    /** @param request builds the token request for the current time */
    AccessTokenCache(Function<Instant, OutboundRequest> request) {
        this.request = request;
    }

    sealed interface Grant {
        record Token(String text) implements Grant {
            @Override
            public String toString() {
                return "Token[***]";
            }
        }

        record None(ApiResult.Failure why) implements Grant {}
    }

    Grant current(QueryTools tools) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (tools.clock().instant().isBefore(renewAt)) {
                return new Grant.Token(token);
            }
            return switch (ApiResult.send(request.apply(tools.clock().instant()), tools)) {
                case ApiResult.Failure failure -> new Grant.None(failure);
                case ApiResult.Response response -> parseGrant(response, tools);
            };
        } finally {
            lock.unlock();
        }
    }

    private Grant parseGrant(ApiResult.Response response, QueryTools tools) {
        try {
            JsonValue answer = response.json();
            String found = answer.scalarAt("/access_token");
            String seconds = answer.scalarAt("/expires_in");
            if (response.isSuccess() && !found.isEmpty() && seconds.matches("[0-9]{1,9}")) {
                token = found;
                long lifetimeSeconds = Math.min(Long.parseLong(seconds), SECONDS_MAX);
                renewAt = tools.clock().instant().plusSeconds(lifetimeSeconds).minus(RENEWAL_MARGIN);
                return new Grant.Token(token);
            }
        } catch (UnreadableException e) {
            // Reported below as a missing token.
        }
        boolean needsOperator = response.status() >= 400;
        return new Grant.None(new ApiResult.Failure(
                Sentence.of(
                        "outcome.query.no-token",
                        Sentence.of("outcome.query.status", Sentence.status(response.status()))),
                needsOperator,
                Optional.empty()));
    }

    /** Discards a token that the provider rejected. */
    void invalidate() {
        lock.lock();
        try {
            renewAt = Instant.MIN;
        } finally {
            lock.unlock();
        }
    }
}
