package tallygate.gateway.stepped;

import java.math.BigInteger;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.StubReceiver.Request;
import tallygate.imitation.AlipayMessages;
import tallygate.signature.AeadCipher;
import tallygate.signature.AesGcm;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Sm4Gcm;

/** The API of WeChat Pay or Alipay, which signs its responses. Each day has one sale of 10.00, named after the day. */
public final class SigningApi {
    private static final String API_KEY = "0123456789abcdef0123456789ABCDEF";
    private static final String NONCE = "4bkDeF9zRq1c";
    private static final BouncyCastleProvider CRYPTO = new BouncyCastleProvider();

    /** How the endpoint gets the provider's keys. */
    public enum KeyMode {
        PUBLIC_KEY,
        CERTIFICATE,
        DOWNLOAD,
        FIRST_CERTIFICATE_AND_DOWNLOAD
    }

    private record Key(String id, KeyPair pair, String certificate) {}

    private final boolean isAlipay;
    private final boolean isSm;
    private final KeyMode mode;
    private final List<Key> keys = new CopyOnWriteArrayList<>();
    private final Key merchant;

    public SigningApi(String provider, KeyMode mode) throws Exception {
        this.isAlipay = provider.equals("alipay");
        this.isSm = provider.endsWith("-sm");
        this.mode = mode;
        this.merchant = newKey("7132D72A");
        rotate();
    }

    /** The newest key signs. */
    public void rotate() throws Exception {
        keys.add(newKey("5157F09E0" + keys.size()));
    }

    private String algorithm() {
        return isSm ? "SM3withSM2" : "SHA256withRSA";
    }

    private Key newKey(String serial) throws Exception {
        var generator = isSm ? KeyPairGenerator.getInstance("EC", CRYPTO) : KeyPairGenerator.getInstance("RSA");
        generator.initialize(
                isSm
                        ? new ECGenParameterSpec("sm2p256v1")
                        : new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4));
        KeyPair pair = generator.generateKeyPair();
        var name = new X500Principal("CN=" + serial);
        byte[] der = new JcaX509v3CertificateBuilder(
                        name,
                        new BigInteger(serial, 16),
                        Date.from(Instant.EPOCH),
                        Date.from(Instant.now().plus(Duration.ofDays(365))),
                        name,
                        pair.getPublic())
                .build(new JcaContentSignerBuilder(algorithm())
                        .setProvider(CRYPTO)
                        .build(pair.getPrivate()))
                .getEncoded();
        return new Key(
                mode == KeyMode.PUBLIC_KEY ? "PUB_KEY_ID_011" + keys.size() : serial,
                pair,
                "-----BEGIN CERTIFICATE-----\n" + base64(der) + "\n-----END CERTIFICATE-----\n");
    }

    /** The endpoint's settings, with every key that the merchant has had to configure so far. */
    public String settings() {
        String privateKey = base64(merchant.pair().getPrivate().getEncoded());
        String listed = (mode == KeyMode.FIRST_CERTIFICATE_AND_DOWNLOAD ? keys.subList(0, 1) : keys)
                .stream()
                        .map(key -> (isAlipay ? "" : quoted(key.id()) + ": ")
                                + quoted(
                                        mode == KeyMode.PUBLIC_KEY
                                                ? base64(key.pair().getPublic().getEncoded())
                                                : key.certificate()))
                        .collect(Collectors.joining(", "));
        if (isAlipay) {
            return "app-id: '" + AlipayMessages.APP + "', app-private-key: '" + privateKey + "', "
                    + (mode == KeyMode.PUBLIC_KEY
                            ? "public-key: [" + listed + "]"
                            : "certificate: [%1$s], root-certificate: [%1$s], app-certificate: %2$s"
                                    .formatted(listed, quoted(merchant.certificate())));
        }
        return "merchant-id: '1900000109', merchant-serial: 7132D72A, api-v3-key: %s, merchant-private-key: '%s', "
                        .formatted(API_KEY, privateKey)
                + switch (mode) {
                    case PUBLIC_KEY -> "public-keys: {" + listed + "}";
                    case CERTIFICATE -> "certificates: {" + listed + "}";
                    case DOWNLOAD -> "certificate-download: 'on'";
                    case FIRST_CERTIFICATE_AND_DOWNLOAD -> "certificate-download: 'on', certificates: {" + listed + "}";
                };
    }

    String format() {
        return isAlipay ? "alipay" : "wechat";
    }

    String bill(String day) {
        return isAlipay ? """
            #支付宝业务明细查询
            #业务明细列表
            支付宝交易号,商户订单号,业务类型,完成时间,订单金额（元）,商家实收（元）,退款批次号/请求号
            T%1$s,A%1$s,交易,%1$s 10:00:00,10.00,10.00,
            #业务明细列表结束
            """.formatted(day) : """
                交易时间,商户号,微信订单号,商户订单号,交易状态,货币种类,应结订单金额,微信退款单号
                `%1$s 10:00:00,`1900000109,`T%1$s,`A%1$s,`SUCCESS,`CNY,`10.00,`0
                总交易单数,应结订单总金额
                `1,`10.00
                """.formatted(day);
    }

    Reply answer(Request request) {
        String asked = URLDecoder.decode(request.target() + "&" + request.body(), StandardCharsets.UTF_8);
        String day = asked.replaceFirst("(?s).*?(\\d{4}-\\d\\d-\\d\\d).*", "$1");
        String link = "http://" + request.headers().getFirst("Host") + "/v3/billdownload/file?day=" + day;
        if (asked.startsWith("/v3/billdownload")) {
            return isAlipay ? Reply.gbk(bill(day)) : new Reply(200, Map.of(), bill(day));
        }
        return isAlipay ? asAlipay(asked, day, link) : asWechatPay(request, day, link);
    }

    private Reply asAlipay(String form, String day, String link) {
        String method = form.replaceFirst("(?s).*&method=([^&]*).*", "$1");
        String node = method.equals("alipay.trade.query")
                ? """
                {"code":"10000","trade_no":"T%1$s","out_trade_no":"A%1$s","trade_status":"TRADE_SUCCESS","total_amount":"10.00","send_pay_date":"%1$s 10:00:00"}\
                """.formatted(day)
                : "{\"code\":\"10000\",\"bill_download_url\":\"" + link + "\"}";
        if (form.contains("signcustomer")) {
            node = "{\"code\":\"40004\",\"sub_code\":\"isp.bill_not_exist\"}";
        }
        return Reply.json(alipay().response(method, node));
    }

    public AlipayMessages alipay() {
        return new AlipayMessages(keys.getLast().pair());
    }

    private Reply asWechatPay(Request request, String day, String link) {
        String body = switch (request.target().replaceFirst("\\?.*", "")) {
            case "/v3/certificates" ->
                keys.stream().map(this::sealed).collect(Collectors.joining(",", "{\"data\":[", "]}"));
            case "/v3/bill/fundflowbill" -> "{\"code\":\"STATEMENT_CREATING\"}";
            case "/v3/bill/tradebill" ->
                "{\"hash_type\":\"SHA1\",\"hash_value\":\"%s\",\"download_url\":\"%s\"}"
                        .formatted(HexFormat.of().formatHex(HashAlgorithm.SHA1.of(bill(day))), link);
            default -> """
                {"mchid":"1900000109","transaction_id":"T%1$s","out_trade_no":"A%1$s","trade_state":"SUCCESS",
                 "success_time":"%1$sT10:00:00+08:00","amount":{"total":1000,"currency":"CNY"}}
                """.formatted(day);
        };
        // The gateway and the commands have different clocks.
        String time = request.headers().getFirst("Authorization").replaceFirst(".*timestamp=\"(\\d+).*", "$1");
        return new Reply(200, wechatHeaders(time, body), body);
    }

    /** Those of a response or a notification. */
    public Map<String, String> wechatHeaders(String time, String body) {
        return Map.of(
                "Wechatpay-Serial",
                keys.getLast().id(),
                "Wechatpay-Timestamp",
                time,
                "Wechatpay-Nonce",
                NONCE,
                "Wechatpay-Signature",
                sign(time + "\n" + NONCE + "\n" + body + "\n"));
    }

    /** The encrypted resource of a WeChat Pay notification. */
    public String wechatResource(String type, String json) {
        return """
            {"original_type":"%1$s","algorithm":"%2$s","associated_data":"%1$s","nonce":"%3$s","ciphertext":"%4$s"}\
            """.formatted(
                        type,
                        isSm ? "AEAD_SM4_GCM" : "AEAD_AES_256_GCM",
                        NONCE,
                        base64(cipher().encrypt(utf8(NONCE), utf8(type), utf8(json))));
    }

    private AeadCipher cipher() {
        return isSm ? new Sm4Gcm(Arrays.copyOf(HashAlgorithm.SM3.of(API_KEY), 16)) : new AesGcm(utf8(API_KEY));
    }

    private String sealed(Key key) {
        return """
            {"serial_no":"%s","encrypt_certificate":{"nonce":"%s","associated_data":"certificate","ciphertext":"%s"}}
            """.formatted(
                key.id(), NONCE, base64(cipher().encrypt(utf8(NONCE), utf8("certificate"), utf8(key.certificate()))));
    }

    public String sign(String text) {
        try {
            var signer = Signature.getInstance(algorithm(), CRYPTO);
            signer.initSign(keys.getLast().pair().getPrivate());
            signer.update(utf8(text));
            return base64(signer.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String quoted(String text) {
        return '"' + text.replace("\n", "\\n") + '"';
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
