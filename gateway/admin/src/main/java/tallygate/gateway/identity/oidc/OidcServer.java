package tallygate.gateway.identity.oidc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.nimbusds.jose.jwk.JWKSet;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tallygate.callback.outbound.Destination;
import tallygate.callback.outbound.Outbound;
import tallygate.callback.outbound.OutboundAnswer;
import tallygate.callback.outbound.OutboundLimits;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.outbound.ServerAddress;
import tallygate.config.OidcConfig;
import tallygate.config.value.Secret;
import tallygate.gateway.json.PlainJson;

/**
 * Client for the identity provider's discovery document, keys and token endpoint, behind the SSRF guard. Metadata is
 * cached for 10 minutes; an unknown key id triggers a refresh at most every 10 seconds.
 */
final class OidcServer {
    private static final Duration CACHE_TTL = Duration.ofMinutes(10);
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(10);
    private static final OutboundLimits LIMITS =
            new OutboundLimits(Duration.ofSeconds(3), Duration.ofSeconds(8), 256 * 1024);
    private static final ObjectReader JSON =
            PlainJson.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final OidcConfig settings;
    private final Outbound outbound;
    private final InstantSource clock;
    private @Nullable Cached<Metadata> metadata;
    private @Nullable Cached<JWKSet> keys;

    OidcServer(OidcConfig settings, Outbound outbound, InstantSource clock) {
        this.settings = settings;
        this.outbound = outbound;
        this.clock = clock;
    }

    private record Cached<T>(T value, Instant since) {
        boolean isYoungerThan(Duration age, Instant now) {
            return now.isBefore(since.plus(age));
        }
    }

    /**
     * The discovery document.
     *
     * @param sendsIssuer the provider sends {@code iss} in responses, so one without it is rejected (RFC 9207)
     */
    record Metadata(URI authorize, URI token, URI keys, boolean sendsIssuer) {}

    synchronized Metadata metadata() throws OidcRejection, InterruptedException {
        Cached<Metadata> known = metadata;
        if (known == null || !known.isYoungerThan(CACHE_TTL, clock.instant())) {
            known = new Cached<>(fetchMetadata(), clock.instant());
            metadata = known;
        }
        return known.value();
    }

    private Metadata fetchMetadata() throws OidcRejection, InterruptedException {
        JsonNode document = json(send(OutboundRequest.get(new Destination.Configured(settings.discoveryUrl()))));
        if (!document.path("issuer").asText().equals(settings.issuer().toString())) {
            throw new OidcRejection(
                    "issuer",
                    "the discovery document names the issuer "
                            + document.path("issuer").asText() + ", expected " + settings.issuer());
        }
        return new Metadata(
                url(document, "authorization_endpoint"),
                url(document, "token_endpoint"),
                url(document, "jwks_uri"),
                document.path("authorization_response_iss_parameter_supported").asBoolean());
    }

    private static URI url(JsonNode document, String name) throws OidcRejection {
        try {
            URI url = new URI(document.path(name).asText());
            if (!ServerAddress.of(url).host().isEmpty()
                    && ("https".equals(url.getScheme()) || "http".equals(url.getScheme()))) {
                return url;
            }
        } catch (java.net.URISyntaxException | IllegalArgumentException e) {
            throw new OidcRejection("description", "the provider's " + name + " is not a URL");
        }
        throw new OidcRejection("description", "the provider's " + name + " is not a URL");
    }

    /** The issuer's host and port are trusted as configured. Any other host must be public and use TLS. */
    private Destination destination(URI url) {
        boolean isOwn = Objects.equals(url.getScheme(), settings.issuer().getScheme())
                && Objects.equals(url.getRawAuthority(), settings.issuer().getRawAuthority());
        return isOwn ? new Destination.Configured(url) : new Destination.Foreign(url);
    }

    /** @throws OidcRejection unless the token's signature is the provider's */
    void verifySignature(IdToken token) throws OidcRejection, InterruptedException {
        JWKSet held = keys(CACHE_TTL);
        token.verifySignature(token.lacksKeyIn(held) ? keys(REFRESH_INTERVAL) : held);
    }

    private synchronized JWKSet keys(Duration ageMax) throws OidcRejection, InterruptedException {
        Cached<JWKSet> known = keys;
        if (known == null || !known.isYoungerThan(ageMax, clock.instant())) {
            String text = send(OutboundRequest.get(destination(metadata().keys())));
            try {
                known = new Cached<>(JWKSet.parse(text).toPublicJWKSet(), clock.instant());
            } catch (ParseException | IllegalArgumentException e) {
                throw new OidcRejection("keys", "the provider's keys cannot be read");
            }
            keys = known;
        }
        return known.value();
    }

    /**
     * Exchanges an authorization code.
     *
     * @return the ID token
     */
    String redeem(String code, String verifier) throws OidcRejection, InterruptedException {
        Map<String, String> form = new LinkedHashMap<>();
        form.put("grant_type", "authorization_code");
        form.put("code", code);
        form.put("redirect_uri", settings.redirectUri().toString());
        form.put("code_verifier", verifier);
        String secret = settings.clientSecret().map(Secret::reveal).orElse("");
        if (secret.isEmpty()) {
            form.put("client_id", settings.clientId());
        }
        OutboundRequest request = OutboundRequest.post(
                        destination(metadata().token()), "application/x-www-form-urlencoded", form(form))
                .with("Accept", "application/json");
        if (!secret.isEmpty()) {
            String pair = encoded(settings.clientId()) + ":" + encoded(secret);
            String basic = Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
            request = request.with("Authorization", "Basic " + basic);
        }
        JsonNode document;
        try {
            document = json(send(request));
        } catch (OidcRejection e) {
            // The provider's description may quote the request.
            String why = String.valueOf(e.getMessage()).replace(code, "[code]");
            throw new OidcRejection(e.check(), secret.isEmpty() ? why : why.replace(secret, "[secret]"));
        }
        if (!document.path("token_type").asText().equalsIgnoreCase("Bearer")
                || !document.path("id_token").isTextual()) {
            throw new OidcRejection("code", "the provider gave no ID token for the code");
        }
        return document.path("id_token").asText();
    }

    private String send(OutboundRequest request) throws OidcRejection, InterruptedException {
        return switch (outbound.send(request.within(LIMITS))) {
            case OutboundAnswer.Answered answered when answered.status() == 200 -> answered.text();
            case OutboundAnswer.Answered answered ->
                throw new OidcRejection(
                        "provider", "the provider responded " + answered.status() + error(answered.text()));
            case OutboundAnswer.NotSent notSent ->
                throw new OidcRejection("provider-away", notSent.why().english());
            case OutboundAnswer.Unknown unknown ->
                throw new OidcRejection("provider-away", unknown.why().english());
        };
    }

    /** The error of RFC 6749 section 5.2, if the body has one. */
    private static String error(String body) {
        try {
            JsonNode document = json(body);
            String code = document.path("error").asText();
            boolean isClient = code.equals("invalid_client") || code.equals("unauthorized_client");
            return (" " + code + (isClient ? " (check client-id and client-secret) " : " ")
                            + document.path("error_description").asText())
                    .stripTrailing();
        } catch (OidcRejection _) {
            return "";
        }
    }

    private static JsonNode json(String text) throws OidcRejection {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new OidcRejection("provider", "the provider's response is not JSON");
        }
    }

    static String form(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + encoded(field.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
