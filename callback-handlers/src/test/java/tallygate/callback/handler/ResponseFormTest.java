package tallygate.callback.handler;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Forms are stored, so each expected value here is also a promise to later versions. */
class ResponseFormTest {
    private static ResponseForm of(String body) {
        return ResponseForm.of(body.getBytes(StandardCharsets.UTF_8), List.of("cart", "2027010400017", "0", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ` `                                                          | empty
        {}                                                           | JSON
        {"id":17,"msg":"saved","data":{"code":5,"list":[{"ok":0}]}}  | JSON
        \uFEFF{"code":0,"time":1799098442}                           | JSON code=0
        {"code":"0"}                                                 | JSON code=0
        {"success":true,"data":[[]],"code":200}                      | JSON code=200 success=true
        {"code":1007002000,"msg":"订单不存在"}                       | JSON code=1007002000
        {"code":"A0230"}                                             | JSON code=A0230
        {"resultCode":"ORDER_MISSING","ret":-3}                      | JSON resultCode=ORDER_MISSING ret=-3
        {"code":"SHIP-7XK2"}                                         | JSON code=#
        {"code":"2027010400017"}                                     | JSON code=#
        {"result":48213}                                             | JSON result=#
        {"result":0}                                                 | JSON result=0
        {"result":"cart"}                                            | JSON result=#
        {"result":{"id":1},"status":null,"error":null,"errors":[]}   | JSON
        {"error":"no order 17"}                                      | JSON error=…
        {"errors":[{"field":"a"}],"ok":false}                        | JSON errors=… ok=false
        {"code":7,"data":"cut of                                     | JSON code=7
        [{"code":1}]                                                 | JSON array
        []                                                           | JSON array
        [accepted]                                                   | text "[accepted]"
        Order A-17 paid at 2027-01-04T21:14:02.123Z                  | text "Order # paid at #"
        Booked cart on Mon, 04 Jan 2027 9:14 PM                      | text "Booked # on #"
        Receipt sent to ann@example.com.                             | text "Receipt sent to #."
        订单2027010400018处理完成                                    | text "订单#处理完成"
        "done"                                                       | text "done"
        48213                                                        | text "#"
        0                                                            | text "0"
        -1                                                           | text "-#"
        <xml><return_code><![CDATA[FAIL]]></return_code><a/></xml>   | XML return_code=FAIL
        <?xml version="1.0"?><r><d><code>9</code></d><e/><code>0</code></r> | XML code=0
        <!DOCTYPE html><title>Thanks, Ann</title>                    | HTML
        <br /><b>Warning</b>: x in a.php                             | HTML
        <br /><b>Fatal error</b>: x in a.php                         | PHP fatal error
        """)
    void keepsOnlyWhatStatesAResult(String body, String form) {
        assertThat(of(body).text()).isEqualTo(form);
        assertThat(of(body).saysSuccess()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ` `                            | USUAL
        null                           | USUAL
        {"id":17}                      | USUAL
        {"code":0,"msg":"saved"}       | USUAL
        {"errcode":0}                  | USUAL
        {"code":"NO_ERROR"}            | USUAL
        {"status":200,"success":true}  | USUAL
        <p>Thanks</p>                  | USUAL
        {"code":1}                     | UNKNOWN
        {"code":1002003001}            | UNKNOWN
        {"status":0}                   | UNKNOWN
        {"result":0}                   | UNKNOWN
        {"code":200,"subCode":7}       | UNKNOWN
        {"code":0,"success":false}     | UNKNOWN
        0                              | UNKNOWN
        Please sign in                 | UNKNOWN
        <html><title>Sign in</title>   | UNKNOWN
        """)
    void knowsOnlyTheUsualSuccesses(String body, ResponseForm.Meaning meaning) {
        assertThat(of(body).meaning()).isEqualTo(meaning);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ok",
                "OK 17\r\n",
                "\"Success\"",
                "true",
                "{\"received\":true,\"id\":7}",
                "{\"code\":\"SUCCESS\",\"message\":\"成功\"}",
                "<xml><return_code><![CDATA[SUCCESS]]></return_code><return_msg><![CDATA[OK]]></return_msg></xml>"
            })
    void saysOnlySuccess(String body) {
        assertThat(of(body).saysSuccess()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"not ok", "{\"success\":true,\"code\":7}", "{\"ok\":true,\"error\":\"x\"}", "{\"msg\":\"ok\"}"})
    void saysMoreOrLessThanSuccess(String body) {
        assertThat(of(body).saysSuccess()).isFalse();
    }

    @Test
    void readsGbkButNoOtherBytes() {
        assertThat(ResponseForm.of("失败".getBytes(Charset.forName("GBK")), List.of())
                        .text())
                .isEqualTo("text \"失败\"");
        assertThat(ResponseForm.of(new byte[] {0x1f, (byte) 0x8b, 8, 0}, List.of())
                        .text())
                .isEqualTo("binary");
    }

    @Test
    void aLongBodyHasAShortForm() {
        assertThat(of("word ".repeat(20)).text()).isEqualTo("long text");
        assertThat(of("1 ".repeat(32_000)).text()).isEqualTo("long text");
        assertThat(of("<a>".repeat(20_000)).text()).isEqualTo("XML");
        assertThat(of("{\"a\":".repeat(12_000)).text()).isEqualTo("JSON");
        assertThat(of("{\"code\":\"%s\",\"status\":\"%1$s\",\"state\":\"%1$s\"}".formatted("x".repeat(60)))
                        .text())
                .hasSize(160);
    }
}
