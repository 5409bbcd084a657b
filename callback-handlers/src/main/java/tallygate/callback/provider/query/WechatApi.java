package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.WechatSigning;
import tallygate.signature.SignatureMaker;
import tallygate.signature.SignatureVerifier;
import tallygate.signature.WireText;

/**
 * Client for WeChat Pay API v3. It signs requests with the merchant's key and accepts only responses that WeChat Pay
 * signed (wechatpay-java, core; pay.weixin.qq.com, API v3 signing).
 */
final class WechatApi {
    private static final Duration WINDOW = Duration.ofMinutes(5);
    private static final String NONCE_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    private static final int NONCE_LENGTH = 32;
    private static final Set<String> REFUSAL_CODES = Set.of("SIGN_ERROR", "NO_AUTH", "NOAUTH");
    private static final int REASON_LENGTH_MAX = 120;

    /** @param serial of the merchant's own API certificate, as the merchant platform shows it */
    record Merchant(String id, String serial, SignatureMaker key) {
        @Override
        public String toString() {
            return "Merchant[" + id + "]";
        }
    }

    private final Api api;
    private final String scheme;
    private final Merchant merchant;
    private final Map<String, SignatureVerifier> platform;
    private volatile Consumer<String> unknownKeyListener = _ -> {};

    /**
     * @param scheme {@code WECHATPAY2-SHA256-RSA2048}, or {@code WECHATPAY2-SM2-WITH-SM3}
     * @param platform WeChat Pay's keys by serial or public key id
     */
    WechatApi(Api api, String scheme, Merchant merchant, Map<String, SignatureVerifier> platform) {
        platform = Map.copyOf(platform);
        this.api = api;
        this.scheme = scheme;
        this.merchant = merchant;
        this.platform = platform;
    }

    Api api() {
        return api;
    }

    Merchant merchant() {
        return merchant;
    }

    Map<String, SignatureVerifier> platform() {
        return platform;
    }

    void onUnknownKey(Consumer<String> listener) {
        unknownKeyListener = listener;
    }

    /** @param resource path and query exactly as they are sent */
    OutboundRequest get(String resource, QueryTools tools) {
        String timestamp = Long.toString(tools.clock().instant().getEpochSecond());
        String nonce = nonce(tools.dice());
        OutboundRequest request = api.get(resource)
                .with("Authorization", authorization("GET", api.signedPath(resource), timestamp, nonce, ""))
                .with("Accept", "application/json");
        // Tells WeChat Pay which of its keys to sign with while a merchant changes from certificates to the public key.
        return publicKeyId().map(id -> request.with("Wechatpay-Serial", id)).orElse(request);
    }

    String authorization(String method, String signedPath, String timestamp, String nonce, String body) {
        String text = method + "\n" + signedPath + "\n" + timestamp + "\n" + nonce + "\n" + body + "\n";
        byte[] signature = merchant.key().sign(text.getBytes(StandardCharsets.UTF_8));
        return scheme + " mchid=\"" + merchant.id() + "\",nonce_str=\"" + nonce + "\",timestamp=\"" + timestamp
                + "\",serial_no=\"" + merchant.serial() + "\",signature=\"" + WireText.BASE64.encode(signature) + "\"";
    }

    private Optional<String> publicKeyId() {
        return platform.keySet().stream()
                .filter(id -> id.startsWith("PUB_KEY_ID_"))
                .sorted()
                .findFirst();
    }

    private static String nonce(RandomGenerator random) {
        return random.ints(NONCE_LENGTH, 0, NONCE_LETTERS.length())
                .mapToObj(index -> String.valueOf(NONCE_LETTERS.charAt(index)))
                .collect(Collectors.joining());
    }

    /** @return the verification error; empty if the response has a valid, recent signature */
    Optional<Sentence> verificationError(ApiResult.Response response, Instant now) {
        if (isUnsignedError(response)) {
            return Optional.of(Sentence.of(
                    "outcome.query.unsigned-status", Sentence.status(response.status()), errorCode(response)));
        }
        String serial = WechatSigning.normalizeKeyId(response.header("Wechatpay-Serial"));
        SignatureVerifier verifier = platform.get(serial);
        if (verifier == null) {
            unknownKeyListener.accept(response.header("Wechatpay-Serial"));
            return Optional.of(Sentence.of("outcome.query.unknown-key"));
        }
        return verificationError(response, now, verifier);
    }

    static Optional<Sentence> verificationError(ApiResult.Response response, Instant now, SignatureVerifier verifier) {
        String timestamp = response.header("Wechatpay-Timestamp");
        String nonce = response.header("Wechatpay-Nonce");
        Optional<byte[]> signature = WireText.BASE64.decode(response.header("Wechatpay-Signature"));
        if (!timestamp.matches("[0-9]{1,11}") || nonce.isEmpty() || signature.isEmpty()) {
            return Optional.of(Sentence.of("outcome.query.unsigned"));
        }
        Duration skew = Duration.between(Instant.ofEpochSecond(Long.parseLong(timestamp)), now)
                .abs();
        if (skew.compareTo(WINDOW) > 0) {
            return Optional.of(Sentence.of("outcome.query.skew", skew.toSeconds()));
        }
        return verifier.verify(WechatSigning.signedText(timestamp, nonce, response.body()), signature.get())
                ? Optional.empty()
                : Optional.of(Sentence.of("outcome.query.bad-signature"));
    }

    /**
     * WeChat Pay's reason for a 401 or 403, in parentheses. Only its message tells a wrong serial from a wrong key.
     * Empty for any other body, since other providers quote the credentials there.
     */
    static String refusalReason(byte[] body) {
        try {
            JsonValue error = JsonReader.read(body);
            String code = error.scalarAt("/code");
            String reason = (code + " " + error.scalarAt("/message"))
                    .replaceAll("[\\p{C}\\p{Z}]+", " ")
                    .strip();
            return REFUSAL_CODES.contains(code)
                    ? " (" + reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX)) + ")"
                    : "";
        } catch (UnreadableException _) {
            return "";
        }
    }

    /** WeChat Pay does not sign every error; its SDKs verify successful responses only. */
    static boolean isUnsignedError(ApiResult.Response response) {
        return !response.isSuccess() && response.header("Wechatpay-Signature").isEmpty();
    }

    private static Sentence errorCode(ApiResult.Response response) {
        try {
            return Sentence.verbatim(ApiJson.errorCode(response.json().scalarAt("/code")));
        } catch (UnreadableException _) {
            return Sentence.of("outcome.query.no-code");
        }
    }
}
