package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tallygate.callback.Sentence;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.WechatSigning;
import tallygate.signature.AeadCipher;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.SignatureVerifier;
import tallygate.signature.UnusableKeyException;
import tallygate.signature.WireText;

/**
 * Downloads WeChat Pay's platform certificates ({@code GET /v3/certificates}); several are valid during rotation. Each
 * is encrypted with the API v3 key, and the response must be signed by a known or included certificate. The first
 * download therefore relies on the API v3 key, as in the official SDK.
 */
final class WechatCertificates implements CertificateSource {
    /** The official SDK refreshes hourly. New certificates are published a day before use. */
    private static final Duration REFRESH_INTERVAL = Duration.ofHours(1);

    private final WechatApi wechat;
    private final PublicKeyAlgorithm algorithm;
    private final AeadCipher cipher;
    private final String resource;

    WechatCertificates(WechatApi wechat, PublicKeyAlgorithm algorithm, AeadCipher cipher, String resource) {
        this.wechat = wechat;
        this.algorithm = algorithm;
        this.cipher = cipher;
        this.resource = resource;
    }

    @Override
    public String slot() {
        return "certificates";
    }

    @Override
    public Optional<Duration> every() {
        return Optional.of(REFRESH_INTERVAL);
    }

    @Override
    public Optional<String> named(RawRequest refused) {
        List<String> serials = refused.headerValues("Wechatpay-Serial");
        return serials.size() == 1 ? serial(serials.getFirst()) : Optional.empty();
    }

    @Override
    public void onUnknownCertificate(Consumer<String> listener) {
        wechat.onUnknownKey(id -> serial(id).ifPresent(listener));
    }

    /** Empty for the id of a public key, which cannot be downloaded. */
    private static Optional<String> serial(String keyId) {
        return keyId.matches("[0-9A-Fa-f]{8,64}") ? Optional.of(WechatSigning.normalizeKeyId(keyId)) : Optional.empty();
    }

    @Override
    public Fetched fetch(String name, QueryTools tools) throws InterruptedException {
        return switch (ApiResult.send(wechat.get(resource, tools), tools)) {
            case ApiResult.Failure failure -> new Fetched.Failed(failure.why(), failure.needsOperator());
            case ApiResult.Response response
            when !response.isSuccess() ->
                new Fetched.Failed(
                        Sentence.of("outcome.query.wechat-no-certificates", Sentence.status(response.status())), true);
            case ApiResult.Response response -> {
                try {
                    yield verified(response, tools.clock().instant());
                } catch (UnreadableException | UnusableKeyException e) {
                    yield new Fetched.Failed(Sentence.of("outcome.query.certificates", e), true);
                }
            }
        };
    }

    private Fetched verified(ApiResult.Response response, Instant now) throws UnreadableException {
        Map<String, String> pems = new HashMap<>();
        Map<String, SignatureVerifier> knownAndIncluded = new HashMap<>(wechat.platform());
        for (JsonValue item : ApiJson.list(response.json(), "data")) {
            String pem = decrypt(item);
            ProviderCertificate certificate = ProviderCertificate.read(pem);
            if (!certificate.serial().equals(WechatSigning.normalizeKeyId(item.scalarAt("/serial_no")))) {
                throw UnreadableException.notThisForm(Sentence.of("outcome.query.serial"));
            }
            if (now.isBefore(certificate.notAfter())) {
                pems.put(certificate.serial(), pem);
                knownAndIncluded.put(certificate.serial(), algorithm.verifier(certificate.key(algorithm.family())));
            }
        }
        SignatureVerifier signer =
                knownAndIncluded.get(WechatSigning.normalizeKeyId(response.header("Wechatpay-Serial")));
        Optional<Sentence> error = signer == null
                ? Optional.of(Sentence.of("outcome.query.foreign-key"))
                : WechatApi.verificationError(response, now, signer);
        return error.<Fetched>map(
                        why -> new Fetched.Failed(Sentence.of("outcome.query.wechat-certificates", why), true))
                .orElseGet(() -> new Fetched.Certificates(List.copyOf(pems.values())));
    }

    private String decrypt(JsonValue item) throws UnreadableException {
        byte[] ciphertext = WireText.BASE64
                .decode(item.scalarAt("/encrypt_certificate/ciphertext"))
                .orElseThrow(() -> ApiJson.missing("ciphertext"));
        byte[] nonce = item.scalarAt("/encrypt_certificate/nonce").getBytes(StandardCharsets.UTF_8);
        byte[] associated =
                item.scalarAt("/encrypt_certificate/associated_data").getBytes(StandardCharsets.UTF_8);
        return cipher.decrypt(nonce, associated, ciphertext)
                .map(pem -> new String(pem, StandardCharsets.UTF_8))
                .orElseThrow(() -> UnreadableException.notThisForm(Sentence.of("outcome.query.v3-key")));
    }
}
