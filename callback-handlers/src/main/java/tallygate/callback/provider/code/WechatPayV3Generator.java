package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.WechatSigning;
import tallygate.signature.AeadCipher;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.SignatureMaker;
import tallygate.signature.WireText;

/** Generates notifications in the WeChat Pay API v3 format. */
record WechatPayV3Generator(WechatPayV3Variant variant, String keyId, AeadCipher cipher, EndpointOptions options) {
    private static final DateTimeFormatter CHINA_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssxxx", Locale.ROOT).withZone(ZoneOffset.ofHours(8));
    private static final int RESOURCE_NONCE_LENGTH = 12;
    private static final int NONCE_LENGTH = 32;

    RawRequest generate(SampleEvent event, String url, Instant at, SignatureMaker maker) {
        String body = body(event, at);
        String timestamp = Long.toString(at.getEpochSecond());
        String nonce = TestRequests.nonce(event, timestamp, NONCE_LENGTH);
        byte[] signature =
                maker.sign(WechatSigning.signedText(timestamp, nonce, body.getBytes(StandardCharsets.UTF_8)));
        return TestRequests.json(
                url,
                List.of(
                        new Header(variant.header("Timestamp"), timestamp),
                        new Header(variant.header("Nonce"), nonce),
                        new Header(variant.header("Serial"), keyId),
                        new Header(variant.header("Signature-Type"), variant.signatureType()),
                        new Header(variant.header("Signature"), WireText.BASE64.encode(signature))),
                body);
    }

    private String body(SampleEvent event, Instant at) {
        String type = event.typeOr("TRANSACTION.SUCCESS");
        String original = type.startsWith("REFUND.") ? "refund" : "transaction";
        String content = event.contentOr(original.equals("refund") ? refund(event) : payment(event));
        String nonce = TestRequests.nonce(event, content, RESOURCE_NONCE_LENGTH);
        byte[] ciphertext = cipher.encrypt(
                nonce.getBytes(StandardCharsets.UTF_8),
                original.getBytes(StandardCharsets.UTF_8),
                content.getBytes(StandardCharsets.UTF_8));
        return TestRequests.fillJson(
                """
                {"id":%s,"create_time":%s,"resource_type":"encrypt-resource","event_type":%s,"summary":"tallygate",\
                "resource":{"original_type":%s,"algorithm":%s,"ciphertext":%s,"associated_data":%4$s,"nonce":%s}}\
                """,
                event.eventId(),
                CHINA_TIME.format(at),
                type,
                original,
                variant.resourceAlgorithm(),
                WireText.BASE64.encode(ciphertext),
                nonce);
    }

    private String payment(SampleEvent event) {
        return TestRequests.fillJson(
                """
                {%s,"out_trade_no":%s,"transaction_id":%s,"trade_type":"JSAPI","trade_state":"SUCCESS",\
                "amount":{"total":%s,"payer_total":%<s,"currency":%s}}\
                """,
                merchant(),
                event.orderId(),
                event.transactionId(),
                event.amountMinor().orElse(0),
                event.currencyOr("CNY"));
    }

    private String refund(SampleEvent event) {
        return TestRequests.fillJson(
                """
                {%s,"out_trade_no":%s,"refund_id":%s,"out_refund_no":%s,"refund_status":"SUCCESS",\
                "amount":{"total":%s,"refund":%<s}}\
                """,
                merchant(),
                event.orderId(),
                event.transactionId(),
                "R" + event.orderId(),
                event.amountMinor().orElse(0));
    }

    private TestRequests.Raw merchant() {
        return new TestRequests.Raw(TestRequests.fillJson(
                "\"mchid\":%s,\"appid\":%s",
                options.merchantId().orElse("1900000001"), options.appId().orElse("wx0000000000000001")));
    }
}
