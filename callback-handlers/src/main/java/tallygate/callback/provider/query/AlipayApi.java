package tallygate.callback.provider.query;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonSlice;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.config.text.Decoding;
import tallygate.signature.SignatureMaker;
import tallygate.signature.SignatureVerifier;
import tallygate.signature.WireText;

/**
 * Client for Alipay's open API, signed with RSA2 (alipay-sdk-java, AlipaySignature). A response signature covers the
 * raw bytes of its result node. {@code sign_type} is signed in requests but not in notifications.
 */
final class AlipayApi {
    /** Alipay's codes for a bad token, a missing or invalid parameter, an unmet condition and a missing permission. */
    static final Set<String> CREDENTIAL_ERRORS = Set.of("20001", "40001", "40002", "40003", "40006");

    /** The SDK signs it and sends it in the body, like the other parameters. */
    static final String AUTH_TOKEN = "app_auth_token";

    private static final String RATE_LIMITED = "40005";

    private final Api api;
    private final Map<String, String> common;
    private final SignatureMaker key;
    private final List<SignatureVerifier> verifiers;

    /**
     * @param common {@code app_id}, plus a service provider's token, and certificate serials in certificate mode
     * @param verifiers all valid Alipay keys
     */
    AlipayApi(Api api, Map<String, String> common, SignatureMaker key, List<SignatureVerifier> verifiers) {
        common = Map.copyOf(common);
        verifiers = List.copyOf(verifiers);
        this.api = api;
        this.common = common;
        this.key = key;
        this.verifiers = verifiers;
    }

    boolean hasAuthToken() {
        return common.containsKey(AUTH_TOKEN);
    }

    Api api() {
        return api;
    }

    /**
     * Builds a signed request.
     *
     * @param bizContent the method's arguments as JSON
     */
    OutboundRequest call(String method, String bizContent, QueryTools tools) {
        Map<String, String> parameters = new TreeMap<>(common);
        parameters.put("method", method);
        parameters.put("format", "json");
        parameters.put("charset", "UTF-8");
        parameters.put("sign_type", "RSA2");
        parameters.put("timestamp", Times.text(tools.clock().instant(), Times.DASHED_SECONDS, Times.CHINA));
        parameters.put("version", "1.0");
        parameters.put("biz_content", bizContent);
        parameters.put("sign", sign(parameters));
        // Alipay needs the charset in the URL to decode the body.
        String form = parameters.entrySet().stream()
                .filter(p -> !p.getKey().equals("charset"))
                .map(p -> p.getKey() + "=" + Api.encoded(p.getValue()))
                .collect(Collectors.joining("&"));
        return OutboundRequest.post(
                api.at("/gateway.do?charset=UTF-8"), "application/x-www-form-urlencoded;charset=utf-8", form);
    }

    private String sign(Map<String, String> sorted) {
        String text = sorted.entrySet().stream()
                .filter(p -> !p.getValue().isEmpty())
                .map(p -> p.getKey() + "=" + p.getValue())
                .collect(Collectors.joining("&"));
        return WireText.BASE64.encode(key.sign(text.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Returns the response's result node; empty if its signature is missing or invalid.
     *
     * @param node for example {@code alipay_trade_query_response}
     */
    Optional<byte[]> signedNode(ApiResult.Response response, String node) throws UnreadableException {
        // Run the strict parser first, to reject duplicate names.
        Charset declared = charset(response);
        // ISO 8859-1 keeps every byte, so that the signature also verifies if the text is not valid UTF-8.
        Charset charset = declared.equals(StandardCharsets.UTF_8) ? StandardCharsets.ISO_8859_1 : declared;
        byte[] utf8 = recode(response.body(), charset, StandardCharsets.UTF_8);
        String sign = JsonReader.read(utf8).scalarAt("/sign");
        Optional<byte[]> content = JsonSlice.member(utf8, node);
        Optional<byte[]> signature = WireText.BASE64.decode(sign);
        if (content.isEmpty() || signature.isEmpty()) {
            return Optional.empty();
        }
        byte[] signed = recode(content.get(), StandardCharsets.UTF_8, charset);
        boolean isVerified = verifiers.stream().anyMatch(v -> v.verify(signed, signature.get()));
        return isVerified ? Optional.of(recode(signed, declared, StandardCharsets.UTF_8)) : Optional.empty();
    }

    /** The error in a response whose signature is absent or wrong. It is for diagnosis only. */
    static ApiResult.Failure unverified(ApiResult.Response response, String node) throws UnreadableException {
        JsonValue json = JsonReader.read(recode(response.body(), charset(response), StandardCharsets.UTF_8));
        String code = json.firstScalar("/error_response/code", "/" + node + "/code");
        String detail = json.firstScalar("/error_response/sub_code", "/" + node + "/sub_code");
        return failure(
                Sentence.of(
                        "outcome.query.alipay-signature",
                        Sentence.status(response.status()),
                        ApiJson.errorCode(code) + " " + ApiJson.errorCode(detail)),
                code);
    }

    /** A rate limit is a request to wait, as HTTP 429 is. */
    static ApiResult.Failure failure(Sentence why, String code) {
        return new ApiResult.Failure(
                why,
                CREDENTIAL_ERRORS.contains(code),
                Optional.of(Duration.ZERO).filter(_ -> code.equals(RATE_LIMITED)));
    }

    /** Errors come in GBK even if UTF-8 was requested. */
    private static Charset charset(ApiResult.Response response) {
        return Decoding.charsetOf(response.header("Content-Type"));
    }

    private static byte[] recode(byte[] bytes, Charset from, Charset to) {
        return new String(bytes, from).getBytes(to);
    }
}
