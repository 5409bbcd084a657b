package tallygate.callback.provider.code;

import java.time.Duration;
import java.util.function.Function;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.read.WechatSigning;
import tallygate.signature.AeadCipher;
import tallygate.signature.AesGcm;
import tallygate.signature.PublicKeyAlgorithm;

/**
 * The differences between WeChat Pay API v3, its SM variant and Douyin Pay. All sign in headers and encrypt a resource
 * in a JSON body.
 *
 * @param headerPrefix of the four signature headers
 * @param signatureType the expected value of the optional type header
 * @param algorithm of the signature over {@code timestamp\nnonce\nbody\n}
 * @param resourceAlgorithm the algorithm name in the encrypted resource
 * @param cipher creates the resource cipher from the API key
 */
record WechatPayV3Variant(
        String headerPrefix,
        String signatureType,
        PublicKeyAlgorithm algorithm,
        String resourceAlgorithm,
        Function<byte[], AeadCipher> cipher) {
    /** The official Go SDK rejects a skew of 300 s or more in either direction; the Java SDK does not check. */
    static final Duration WINDOW = Duration.ofSeconds(300);

    static final WechatPayV3Variant WECHAT_RSA = new WechatPayV3Variant(
            "Wechatpay", "WECHATPAY2-SHA256-RSA2048", PublicKeyAlgorithm.RSA_SHA256, "AEAD_AES_256_GCM", AesGcm::new);

    static final WechatPayV3Variant WECHAT_SM = new WechatPayV3Variant(
            "Wechatpay",
            "WECHATPAY2-SM2-WITH-SM3",
            PublicKeyAlgorithm.SM2_SM3,
            "AEAD_SM4_GCM",
            WechatSigning::sm4Cipher);

    static final WechatPayV3Variant DOUYIN =
            new WechatPayV3Variant("Douyinpay", "", PublicKeyAlgorithm.RSA_SHA256, "AEAD-AES-256-GCM", AesGcm::new);

    /** Douyin Pay's own SDK accepts a callback of any age, so its retries may carry the first timestamp. */
    boolean checksTime(EndpointOptions options) {
        return !headerPrefix.equals(DOUYIN.headerPrefix) || options.tolerance().isPresent();
    }

    String header(String suffix) {
        return headerPrefix + "-" + suffix;
    }
}
