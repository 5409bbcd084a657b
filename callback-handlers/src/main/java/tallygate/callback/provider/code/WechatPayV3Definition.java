package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.read.WechatSigning;
import tallygate.signature.AeadCipher;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.PublicKeyAlgorithm;

/**
 * The settings of WeChat Pay API v3, of its variant with Chinese cryptography (SM2, SM4), and of Douyin Pay.
 *
 * @param apiKeySetting the name of the setting that holds the decryption key
 * @param takesCertificates whether the provider's keys may also be given as certificates
 */
record WechatPayV3Definition(
        String name, String title, WechatPayV3Variant variant, String apiKeySetting, boolean takesCertificates)
        implements ProviderDefinition {
    static final WechatPayV3Definition WECHAT = new WechatPayV3Definition(
            "wechatpay-v3", "WeChat Pay API v3", WechatPayV3Variant.WECHAT_RSA, "api-v3-key", true);
    static final WechatPayV3Definition WECHAT_SM = new WechatPayV3Definition(
            "wechatpay-v3-sm", "WeChat Pay API v3 (SM2, SM4)", WechatPayV3Variant.WECHAT_SM, "api-v3-key", true);
    static final WechatPayV3Definition DOUYIN =
            new WechatPayV3Definition("douyinpay", "Douyin Pay", WechatPayV3Variant.DOUYIN, "api-key", false);

    static final Responses RESPONSES = Responses.of(
            "application/json", "{\"code\":\"SUCCESS\",\"message\":\"成功\"}", "{\"code\":\"FAIL\",\"message\":\"失败\"}");

    private static final String PUBLIC_KEYS = "public-keys";
    private static final String CERTIFICATES = "certificates";
    private static final String V2_KEY = "api-v2-key";

    @Override
    public List<CredentialKey> keys() {
        List<CredentialKey> keys = new ArrayList<>();
        keys.add(CredentialKey.required(
                apiKeySetting,
                Kind.SECRET,
                "the key of 32 characters that the merchant set at the provider for decryption"));
        keys.add(CredentialKey.optional(
                PUBLIC_KEYS, Kind.PUBLIC_KEYS_BY_ID, "the provider's public keys by their id (PUB_KEY_ID_…)"));
        if (takesCertificates) {
            keys.add(CredentialKey.optional(
                    CERTIFICATES, Kind.CERTIFICATES_BY_ID, "the provider's platform certificates by serial number"));
        }
        if (variant.equals(WechatPayV3Variant.WECHAT_RSA)) {
            keys.add(CredentialKey.optional(
                    V2_KEY,
                    Kind.SECRETS,
                    "the APIv2 key: a refund made in the merchant console is notified in v2's XML"));
        }
        keys.add(CredentialKey.optional(
                KeyReader.TEST_PRIVATE_KEY, Kind.TEST_PRIVATE_KEY, "signs test callbacks; never use a production key"));
        return keys;
    }

    @Override
    public boolean isUnsigned() {
        return false;
    }

    @Override
    public Binding bind(Credentials credentials, EndpointOptions options) {
        KeyReader reader = new KeyReader(credentials);
        Map<String, KnownKey> keys = new LinkedHashMap<>();
        reader.publicKeysById(PUBLIC_KEYS, variant.algorithm())
                .forEach((id, key) -> keys.put(WechatSigning.normalizeKeyId(id), key));
        reader.certificatesById(CERTIFICATES)
                .forEach((id, certificate) ->
                        certified(reader, id, certificate).ifPresent(key -> keys.put(key.id(), key)));
        if (!reader.isSet(PUBLIC_KEYS)
                && !reader.isSet(CERTIFICATES)
                && !(takesCertificates && reader.downloadsCertificates())) {
            reader.problem(
                    PUBLIC_KEYS,
                    takesCertificates
                            ? "is missing: set public-keys, certificates (both during migration), or"
                                    + " certificate-download: on"
                            : "is missing: the provider's public key by its serial");
        }
        Optional<AeadCipher> cipher = cipher(reader);
        Optional<WechatPayV2> version2 = Optional.of(reader.secrets(V2_KEY))
                .filter(secrets -> !secrets.isEmpty())
                .map(secrets -> WechatPayV2.withKeys(secrets, options));
        Optional<TestKey> testKey = reader.testKey(keys.values(), variant.algorithm());
        return reader.bind(() -> {
            Optional<CallbackMaker> maker = testKey.map(key -> key.generator(
                            new WechatPayV3Generator(variant, key.id(), cipher.orElseThrow(), options)::generate)
                    .signingTime(variant.checksTime(options)));
            var scheme = new WechatPayV3Scheme(variant, keys, cipher.orElseThrow(), version2, options);
            CodedProvider provider = CodedProvider.of(scheme, RESPONSES, reader).generating(maker);
            return variant.algorithm() == PublicKeyAlgorithm.SM2_SM3 ? provider.slow() : provider;
        });
    }

    private Optional<AeadCipher> cipher(KeyReader reader) {
        byte[] key = reader.text(apiKeySetting).getBytes(StandardCharsets.UTF_8);
        return reader.read(apiKeySetting, () -> variant.cipher().apply(key));
    }

    private Optional<KnownKey> certified(KeyReader reader, String id, ProviderCertificate certificate) {
        String slot = CERTIFICATES + "[" + id + "]";
        if (!WechatSigning.normalizeKeyId(id).equals(certificate.serial())) {
            reader.problem(slot, "the certificate has serial " + certificate.serial());
            return Optional.empty();
        }
        // A merchant's own certificate is issued to its merchant id.
        boolean isMerchantCertificate = certificate.commonName().matches("[0-9]{8,12}");
        if (isMerchantCertificate && variant.equals(WechatPayV3Variant.WECHAT_RSA)) {
            reader.problem(
                    slot,
                    "this is the merchant's own API certificate (" + certificate.commonName()
                            + "): use the provider's platform certificate instead");
            return Optional.empty();
        }
        return reader.certifiedKey(slot, certificate.serial(), certificate, variant.algorithm());
    }
}
