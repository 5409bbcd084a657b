package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.Finding.Cause;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.WechatSigning;
import tallygate.signature.AeadCipher;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * Verifies and decrypts notifications in the WeChat Pay API v3 format (pay.weixin.qq.com, signature and callback
 * decryption rules).
 *
 * @param keys by normalised id
 * @param version2 verifies the XML of API v2, if the endpoint has that key
 */
record WechatPayV3Scheme(
        WechatPayV3Variant variant,
        Map<String, KnownKey> keys,
        AeadCipher cipher,
        Optional<WechatPayV2> version2,
        EndpointOptions options)
        implements Scheme, Resigner {
    /** WeChat Pay's own test of whether a merchant checks signatures: such a notification must be rejected. */
    static final String PROBE = "WECHATPAY/SIGNTEST/";

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        if (isXml(request) && variant.equals(WechatPayV3Variant.WECHAT_RSA)) {
            return version2.orElseThrow(() -> new VerificationException(
                            Reason.SIGNATURE_MISSING,
                            "this is XML of API v2, as for a refund in the merchant console; set api-v2-key"))
                    .verify(request, at);
        }
        String keyId = verifySignature(request, at);
        JsonValue notification = JsonReader.read(request.body());
        byte[] content = decrypt(notification);
        return new VerificationResult.Genuine(
                WechatPayV3Events.read(notification, content, options),
                new String(content, StandardCharsets.UTF_8),
                keyId,
                WechatPayV3Definition.RESPONSES.success());
    }

    @Override
    public List<PaymentEvent> readClaimed(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        return isXml(request) && version2.isPresent()
                ? version2.get().readClaimed(request, at)
                : readRejected(request, at);
    }

    @Override
    public List<PaymentEvent> readRejected(RawRequest request, Instant at)
            throws VerificationException, UnreadableException {
        if (isXml(request)) {
            return version2.isPresent() ? version2.get().readRejected(request, at) : List.of();
        }
        // A probe from an address that is not admitted was rejected for that.
        if (request.headerValues(variant.header("Signature")).stream().anyMatch(value -> value.contains(PROBE))) {
            return List.of();
        }
        JsonValue notification = JsonReader.read(request.body());
        byte[] content;
        try {
            content = decrypt(notification);
        } catch (VerificationException _) {
            verifySignature(request, Optional.of(at));
            return WechatPayV3Events.readEnvelope(notification);
        }
        // The id and the type are not encrypted, so only its effect identifies an event.
        return WechatPayV3Events.read(notification, content, EndpointOptions.named(options.endpoint())).stream()
                .filter(event -> event.effect().isPresent())
                .toList();
    }

    private boolean isXml(RawRequest request) {
        return request.headerValues(variant.header("Signature")).isEmpty()
                && request.body().length > 0
                && request.body()[0] == '<';
    }

    private String verifySignature(RawRequest request, Optional<Instant> at) throws VerificationException {
        String signature = Require.header(request, variant.header("Signature"), Reason.SIGNATURE_MISSING);
        if (signature.contains(PROBE)) {
            throw new VerificationException(Reason.PROBE, "the provider's probe with a deliberately invalid signature");
        }
        String timestamp = Require.header(request, variant.header("Timestamp"), Reason.TIMESTAMP_MISSING);
        String nonce = Require.header(request, variant.header("Nonce"), Reason.SIGNATURE_MISSING);
        checkType(Require.optionalHeader(request, variant.header("Signature-Type")));
        KnownKey key = key(request);
        byte[] bytes = Require.decoded(WireText.BASE64, signature, "the signature");
        byte[] signed = WechatSigning.signedText(timestamp, nonce, request.body());
        Require.signatureMatches(
                key.verifies(signed, bytes),
                "key " + Require.sanitized(key.id()) + " did not sign these " + signed.length + " bytes");
        Instant signedAt = Moments.epochSeconds(timestamp)
                .orElseThrow(() -> new VerificationException(
                        Reason.TIMESTAMP_MISSING,
                        "the timestamp '" + Require.sanitized(timestamp) + "' is not a number"));
        if (variant.checksTime(options)) {
            new ReplayWindow(options.tolerance().orElse(WechatPayV3Variant.WINDOW)).check(signedAt, at);
        }
        return key.id();
    }

    @Override
    public Optional<SignedTime> signedTime(RawRequest request) {
        Optional<Duration> limit = Optional.of(WechatPayV3Variant.WINDOW).filter(_ -> variant.checksTime(options));
        return request.headerValues(variant.header("Timestamp")).stream()
                .findFirst()
                .flatMap(Moments::epochSeconds)
                .map(at -> new SignedTime(at, limit, true));
    }

    @Override
    public Optional<RawRequest> resign(RawRequest request, Instant now, Keys signing) {
        try {
            if (signing.own().isEmpty() || !signing.trusted().contains(verifySignature(request, Optional.empty()))) {
                return Optional.empty();
            }
        } catch (VerificationException _) {
            return Optional.empty();
        }
        OwnKey own = signing.own().get();
        String timestamp = Long.toString(now.getEpochSecond());
        String nonce = request.headerValues(variant.header("Nonce")).getFirst();
        byte[] signature =
                variant.algorithm().maker(own.key()).sign(WechatSigning.signedText(timestamp, nonce, request.body()));
        return Optional.of(request.withHeader(variant.header("Timestamp"), timestamp)
                .withHeader(variant.header("Serial"), own.id())
                .withHeader(variant.header("Signature"), WireText.BASE64.encode(signature)));
    }

    private void checkType(Optional<String> type) throws VerificationException {
        if (type.isEmpty() || variant.signatureType().isEmpty() || type.get().equals(variant.signatureType())) {
            return;
        }
        // An RSA signature cannot come from an SM2 key.
        boolean isRsaForSm = type.get().equals(WechatPayV3Variant.WECHAT_RSA.signatureType());
        throw new VerificationException(
                isRsaForSm ? Reason.SIGNATURE_MISMATCH : Reason.ALGORITHM_NOT_ALLOWED,
                "the signature type is '" + Require.sanitized(type.get()) + "', this endpoint accepts "
                        + variant.signatureType());
    }

    private KnownKey key(RawRequest request) throws VerificationException {
        String serial = Require.header(request, variant.header("Serial"), Reason.KEY_UNKNOWN);
        KnownKey key = keys.get(WechatSigning.normalizeKeyId(serial));
        if (key == null) {
            throw new VerificationException(
                    Reason.KEY_UNKNOWN, "no key with id '" + Require.sanitized(serial) + "' is configured");
        }
        return key;
    }

    private byte[] decrypt(JsonValue notification) throws VerificationException {
        JsonValue resource = notification.member("resource");
        String algorithm = resource.scalarAt("/algorithm");
        // Douyin Pay spells the name with hyphens, third-party libraries with underscores.
        if (!algorithm.equals(variant.resourceAlgorithm())
                && !algorithm.replace('_', '-').equals(variant.resourceAlgorithm())) {
            throw new VerificationException(
                    algorithm.isEmpty() ? Reason.DECRYPT_FAILED : Reason.ALGORITHM_NOT_ALLOWED,
                    "the resource is encrypted with '" + Require.sanitized(algorithm) + "', this endpoint accepts "
                            + variant.resourceAlgorithm());
        }
        return WireText.BASE64
                .decode(resource.scalarAt("/ciphertext"))
                .flatMap(text -> cipher.decrypt(
                        resource.scalarAt("/nonce").getBytes(StandardCharsets.UTF_8),
                        resource.scalarAt("/associated_data").getBytes(StandardCharsets.UTF_8),
                        text))
                .orElseThrow(() -> new VerificationException(
                        Reason.DECRYPT_FAILED,
                        "the API key cannot decrypt the resource; check that it matches the key set at the provider"));
    }

    @Override
    public List<Finding> explain(RawRequest request, Optional<Instant> at) {
        List<String> headers = Stream.of("Signature", "Timestamp", "Nonce", "Serial")
                .map(variant::header)
                .toList();
        List<Finding> findings = Scheme.headerFindings(request, headers);
        return findings.isEmpty() ? explainSignature(request).stream().toList() : findings;
    }

    private Optional<Finding> explainSignature(RawRequest request) {
        Optional<byte[]> signature = WireText.BASE64.decode(
                request.headerValues(variant.header("Signature")).getFirst());
        byte[] signed = WechatSigning.signedText(
                request.headerValues(variant.header("Timestamp")).getFirst(),
                request.headerValues(variant.header("Nonce")).getFirst(),
                request.body());
        String serial = request.headerValues(variant.header("Serial")).getFirst();
        return signature
                .flatMap(bytes -> KnownKey.matching(List.copyOf(keys.values()), signed, bytes))
                .filter(key -> !key.id().equals(WechatSigning.normalizeKeyId(serial)))
                .map(key -> new Finding(
                        Cause.WRONG_KEY,
                        "signed by the key configured as " + key.id() + ", but the notification names '"
                                + Require.sanitized(serial) + "'"));
    }
}
