package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.Times;
import tallygate.signature.RawRequest;
import tallygate.signature.SignatureMaker;
import tallygate.signature.WireText;

/** Generates signed Alipay notifications. */
record AlipayGenerator(boolean keepsSignType, EndpointOptions options) {
    RawRequest generate(SampleEvent event, String url, Instant at, SignatureMaker maker) {
        Map<String, String> fields = fields(event, at);
        Map<String, String> signed = new TreeMap<>(fields);
        if (!keepsSignType) {
            signed.remove("sign_type");
        }
        fields.put("sign", WireText.BASE64.encode(maker.sign(Forms.pairs(signed).getBytes(StandardCharsets.UTF_8))));
        return TestRequests.form(url, fields);
    }

    private Map<String, String> fields(SampleEvent event, Instant at) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("notify_id", event.eventId());
        fields.put("notify_type", event.typeOr("trade_status_sync"));
        fields.put("notify_time", Times.text(at, Times.DASHED_SECONDS, Times.CHINA));
        fields.put("charset", "utf-8");
        fields.put("version", "1.0");
        fields.put("sign_type", "RSA2");
        fields.put("app_id", options.appId().orElse("2021000000000001"));
        fields.put("seller_id", options.merchantId().orElse("2088000000000001"));
        fields.put("out_trade_no", event.orderId());
        fields.put("trade_no", event.transactionId());
        fields.put("trade_status", "TRADE_SUCCESS");
        fields.put("subject", "测试 A+B & 100%");
        fields.put(
                "total_amount",
                Amounts.in(AmountUnit.MAJOR).text(event.amountMinor().orElse(0), "CNY"));
        fields.putAll(TestRequests.overrides(event));
        return fields;
    }
}
