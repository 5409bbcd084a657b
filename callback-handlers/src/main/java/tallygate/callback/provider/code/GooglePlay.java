package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.CompactJws;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Header;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.SignatureMaker;
import tallygate.signature.WireText;

/**
 * Google Play's real-time developer notifications, pushed by Pub/Sub with an OpenID Connect token. The token
 * authenticates the sender but does not cover the body, so money is booked only from the Play Developer API.
 *
 * @param pushAccount the email address of the service account that the push subscription authenticates as
 * @param audience empty for the endpoint's URL, which is Pub/Sub's default
 */
record GooglePlay(
        List<KnownKey> keys, List<String> packageNames, String pushAccount, String audience, EndpointOptions options)
        implements Scheme {
    private static final PublicKeyAlgorithm ALGORITHM = PublicKeyAlgorithm.RSA_SHA256;
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final String ISSUER = "https://accounts.google.com";
    private static final Set<String> ISSUERS = Set.of(ISSUER, "accounts.google.com");
    private static final String BEARER = "Bearer ";
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
    private static final Duration TOKEN_LIFETIME = Duration.ofHours(1);

    static final ProviderDefinition DEFINITION = Definition.partlySigned(
            "google-play",
            "Google Play real-time developer notifications",
            List.of(
                    CredentialKey.required("package-name", Kind.PLAIN, "the app's package name, or a list of them"),
                    CredentialKey.required(
                            "push-account",
                            Kind.PLAIN,
                            "the email address of the service account that the push subscription authenticates as"),
                    CredentialKey.optional(
                            "audience", Kind.PLAIN, "the push subscription's audience; default: the endpoint's URL"),
                    CredentialKey.optional("public-key", Kind.PUBLIC_KEY, "a key of your own, for test callbacks only"),
                    CredentialKey.optional(
                            "certificate",
                            Kind.CERTIFICATE,
                            "Google's token certificates; they change often, so set certificate-download: on instead"),
                    KeyReader.TEST_KEY_SETTING),
            GooglePlay::bindKeys);

    private static Supplier<BoundProvider> bindKeys(KeyReader reader, EndpointOptions options) {
        List<KnownKey> keys = new ArrayList<>(reader.publicKeys("public-key", ALGORITHM));
        // Google replaces its certificates regularly, so they are not registered for expiry alerts.
        for (ProviderCertificate certificate : reader.certificates("certificate")) {
            reader.read("certificate", () -> KnownKey.unnamed(certificate.key(ALGORITHM.family()), ALGORITHM))
                    .ifPresent(keys::add);
        }
        if (keys.isEmpty() && !reader.downloadsCertificates()) {
            reader.problem("certificate-download", "must be on, so that Google's signing keys are known");
        }
        Optional<TestKey> testKey = reader.testKey(keys, ALGORITHM);
        var scheme = new GooglePlay(
                List.copyOf(keys),
                reader.texts("package-name"),
                reader.text("push-account"),
                reader.text("audience"),
                options);
        Optional<CallbackMaker> maker = testKey.map(
                key -> key.generator(scheme::generate).signingTime(true).withBodyTampering(_ -> Optional.empty()));
        return () -> CodedProvider.of(scheme, RESPONSES, reader).generating(maker);
    }

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        CompactJws token = token(request);
        KnownKey key = KnownKey.matching(keys, token.signingInput(), token.signature())
                .orElseThrow(() -> new VerificationException(
                        Reason.KEY_UNKNOWN, "none of " + keys.size() + " known keys of Google signed the token"));
        checkSender(token.payload(), audienceFor(request.url()));
        checkLifetime(token.payload(), at);

        JsonValue push = JsonReader.read(request.body());
        Require.present(push, "/message/messageId");
        byte[] content = Require.base64(push.scalarAt("/message/data"), "message.data");
        JsonValue notification = JsonReader.read(content);
        Require.present(notification, "/packageName");
        Require.identity("packageName", packageNames, notification.scalarAt("/packageName"));
        PaymentEvent event = GooglePlayEvents.read(push.scalarAt("/message/messageId"), notification, content);
        return new VerificationResult.Genuine(
                List.of(event), new String(content, StandardCharsets.UTF_8), key.id(), RESPONSES.success());
    }

    private static CompactJws token(RawRequest request) throws VerificationException {
        String header = Require.header(request, "Authorization", Reason.SIGNATURE_MISSING);
        if (!header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "header Authorization has no bearer token");
        }
        try {
            CompactJws token = CompactJws.parse(header.substring(BEARER.length()));
            if (!token.header().scalarAt("/alg").equals("RS256")) {
                throw new VerificationException(Reason.ALGORITHM_NOT_ALLOWED, "RS256 is required");
            }
            return token;
        } catch (UnreadableException _) {
            throw new VerificationException(Reason.SIGNATURE_MALFORMED, "the bearer token is not a JWT");
        }
    }

    private String audienceFor(String url) {
        return audience.isEmpty() ? options.publicUrl().orElse(url) : audience;
    }

    /**
     * Google signs a token for any of its customers and any audience, so the service account is what identifies ours.
     */
    private void checkSender(JsonValue claims, String expectedAudience) throws VerificationException {
        if (!ISSUERS.contains(claims.scalarAt("/iss"))
                || !claims.scalarAt("/email_verified").equals("true")
                || !claims.scalarAt("/email").equalsIgnoreCase(pushAccount)) {
            throw new VerificationException(
                    Reason.MERCHANT_MISMATCH,
                    "the token is for '" + Require.sanitized(claims.scalarAt("/email"))
                            + "', which is not push-account as verified by Google");
        }
        if (!claims.scalarAt("/aud").equals(expectedAudience)) {
            throw new VerificationException(
                    Reason.MERCHANT_MISMATCH,
                    "the token's audience is '" + Require.sanitized(claims.scalarAt("/aud"))
                            + "'; set audience or public-url to it");
        }
    }

    private void checkLifetime(JsonValue claims, Optional<Instant> at) throws VerificationException {
        Optional<Instant> issued = Moments.epochSeconds(claims.scalarAt("/iat"));
        Optional<Instant> expires = Moments.epochSeconds(claims.scalarAt("/exp"));
        if (issued.isEmpty() || expires.isEmpty()) {
            throw new VerificationException(Reason.TIMESTAMP_MISSING, "the token lacks iat or exp");
        }
        Duration skew = options.tolerance().orElse(CLOCK_SKEW);
        if (at.isPresent() && at.get().minus(skew).isAfter(expires.get())) {
            throw new VerificationException(
                    Reason.TIMESTAMP_EXPIRED,
                    "signed " + Duration.between(issued.get(), at.get()).toSeconds() + " s ago; the token expired at "
                            + expires.get());
        }
        if (at.isPresent() && at.get().plus(skew).isBefore(issued.get())) {
            throw new VerificationException(
                    Reason.TIMESTAMP_IN_FUTURE,
                    "signed " + Duration.between(at.get(), issued.get()).toSeconds() + " s ahead of this clock");
        }
    }

    private RawRequest generate(SampleEvent event, String url, Instant at, SignatureMaker signer) {
        String claims = TestRequests.fillJson(
                """
                {"iss":%s,"aud":%s,"email":%s,"email_verified":true,"iat":%s,"exp":%s}\
                """,
                ISSUER,
                audienceFor(url),
                pushAccount,
                at.getEpochSecond(),
                at.plus(TOKEN_LIFETIME).getEpochSecond());
        String unsigned = CompactJws.unsigned("{\"alg\":\"RS256\",\"typ\":\"JWT\"}", claims);
        String token = unsigned + "." + CompactJws.encode(signer.sign(unsigned.getBytes(StandardCharsets.US_ASCII)));
        String notification = event.contentOr(GooglePlayEvents.sample(event, packageNames.getFirst()));
        String data = WireText.BASE64.encode(notification.getBytes(StandardCharsets.UTF_8));
        String body = TestRequests.fillJson("{\"message\":{\"messageId\":%s,\"data\":%s}}", event.eventId(), data);
        return TestRequests.json(url, List.of(new Header("Authorization", BEARER + token)), body);
    }
}
