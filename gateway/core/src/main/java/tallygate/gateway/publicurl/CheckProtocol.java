package tallygate.gateway.publicurl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.Destination;
import tallygate.callback.outbound.OutboundAnswer;
import tallygate.callback.outbound.OutboundLimits;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.signature.Hmac;
import tallygate.signature.RawRequest;

/**
 * The request that the gateway sends to its own public URL to check that webhooks reach it, and the response. Both are
 * authenticated with the cluster's key. The request carries a token. The response has one MAC of the endpoint that got
 * it, and one of the body as it arrived, which reveal another site, a wrong endpoint or a changed body. Thread-safe.
 */
public final class CheckProtocol {
    /** A check is a fifth of this, and nearly every webhook is larger, so that its headers need not be searched. */
    private static final int BODY_BYTES_MAX = 512;

    private static final String HEADER = "Tallygate-Check";

    /** The spaces, the escape, the Chinese and the line feed do not survive a proxy that parses or recodes bodies. */
    private static final String BODY = "{ \"tallygate-check\" :  \"%s\", \"text\": \"\\u0041 回调\" }\n";

    private static final Pattern TOKEN_IN_BODY = Pattern.compile("\\{\\s*\"tallygate-check\"\\s*:\\s*\"([\\w.-]+)\"");
    private static final int NONCE_CHARS = 16;

    /** The limit leaves room for the page of another site. */
    private static final OutboundLimits LIMITS =
            new OutboundLimits(Duration.ofSeconds(5), Duration.ofSeconds(10), 1024 * 1024);

    private final Hmac key;

    public CheckProtocol(byte[] clusterKey) {
        this.key = Hmac.Hash.SHA256.keyed(clusterKey);
    }

    /**
     * The token that a request presents, valid or not. The body has a copy, since some proxies drop unknown headers.
     */
    public static Optional<String> tokenOf(RawRequest request) {
        if (request.body().length > BODY_BYTES_MAX) {
            return Optional.empty();
        }
        return request.headerValues(HEADER).stream().findFirst().or(() -> {
            Matcher token = TOKEN_IN_BODY.matcher(new String(request.body(), ISO_8859_1));
            return token.lookingAt() ? Optional.of(token.group(1)) : Optional.empty();
        });
    }

    /** The response's body; empty if this installation did not make the token. */
    public Optional<String> respond(String token, String endpoint, byte[] body) {
        String nonce = token.substring(0, Math.min(NONCE_CHARS, token.length()));
        return MessageDigest.isEqual(token(nonce).getBytes(UTF_8), token.getBytes(UTF_8))
                ? Optional.of(endpointMac(token, endpoint) + "." + mac("body", token, body))
                : Optional.empty();
    }

    String newToken(RandomGenerator random) {
        return token(HexFormat.of().toHexDigits(random.nextLong()));
    }

    private String token(String nonce) {
        return nonce + "." + mac("request", nonce, new byte[0]);
    }

    static OutboundRequest request(URI url, String token) {
        return OutboundRequest.post(new Destination.Configured(url), "application/json", BODY.formatted(token))
                .with(HEADER, token)
                .within(LIMITS);
    }

    /** Why the check failed; empty if it passed. */
    Optional<Sentence> failure(String token, PublicUrl url, OutboundAnswer answer) {
        return switch (answer) {
            case OutboundAnswer.NotSent(Sentence why, boolean _) -> Optional.of(why);
            case OutboundAnswer.Unknown(Sentence why, boolean _) -> Optional.of(why);
            case OutboundAnswer.Answered response when response.isSuccess() -> verify(token, url, response);
            case OutboundAnswer.Answered response -> Optional.of(refusal(response));
        };
    }

    private static Sentence refusal(OutboundAnswer.Answered response) {
        Sentence status = Sentence.of("outcome.url.status", Sentence.status(response.status()));
        return response.status() / 100 == 3
                ? Sentence.of("outcome.url.redirect", status).append(response.redirectNote())
                : status;
    }

    private Optional<Sentence> verify(String token, PublicUrl url, OutboundAnswer.Answered response) {
        String text = response.text();
        boolean isEndpoint = text.contains(endpointMac(token, url.endpoint()));
        boolean isBody = text.contains(mac("body", token, BODY.formatted(token).getBytes(UTF_8)));
        if (isEndpoint) {
            return isBody ? Optional.empty() : Optional.of(Sentence.of("outcome.url.changed-body"));
        }
        return Optional.of(
                isBody
                        ? Sentence.of("outcome.url.other-endpoint")
                        : Sentence.of("outcome.url.other-site", Sentence.status(response.status())));
    }

    private String endpointMac(String token, String endpoint) {
        return mac("endpoint", token, endpoint.getBytes(UTF_8));
    }

    private String mac(String purpose, String token, byte[] content) {
        byte[] prefix = ("tallygate url check\n" + purpose + "\n" + token + "\n").getBytes(UTF_8);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(key.of(prefix, content));
    }
}
