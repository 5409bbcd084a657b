package tallygate.callback.handler;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.Outcome;
import tallygate.callback.outbound.CallResult;

/** An error that comes with status 200 is no delivery. */
class ErrorBodyTest {
    private static Outcome outcome(byte[] body, boolean isCut) {
        return new ResponseClassifier(HttpConfig.Answers.DEFAULT, InstantSource.system())
                .ofEnvelope(
                        new CallResult.Answered(200, List.of(), body, isCut),
                        new HttpConfig.Format.Envelope().success());
    }

    private static Outcome outcome(String body) {
        return outcome(body.getBytes(StandardCharsets.UTF_8), false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"code":500,"msg":"secret"}                                      | 500
        {"msg":null,"code":500}                                          | 500
        {"code":"400","message":"secret"}                                | 400
        {"status":599,"error":{"text":"secret"}}                         | 599
        {"data":{"code":200},"list":[1],"Code":503,"Message":"secret"}   | 503
        {"code":0,"status":502,"errorMsg":"secret"}                      | 502
        {"title":"secret","status":422,"detail":"secret"}                | 422
        \uFEFF {"code":500,"code":500,"errors":["secret"]}               | 500
        """)
    void anErrorCodeBesideAMessageIsUnknownAndNotQuoted(String body, String code) {
        assertThat(outcome(body))
                .isInstanceOfSatisfying(
                        Outcome.Unknown.class,
                        unknown -> assertThat(unknown.error().english())
                                .endsWith("reports error " + code)
                                .doesNotContain("secret"));
    }

    /** The first is the failure response in WeChat Pay's documentation. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"code":"FAIL","message":"失败"} | FAIL
        {"data":{},"code":"error"}       | error
        ERROR                            | ERROR
        "Failure"                        | Failure
        {"code":"SYSTEM_ERROR"}          | SYSTEM_ERROR
        {"code":"order_not_found_error"} | order_not_found_error
        {"code":"OUT_TRADE_NO_ERROR"}    | OUT_TRADE_NO_ERROR
        SYSTEMERROR                      | SYSTEMERROR
        """)
    void aWordForFailureIsUnknown(String body, String word) {
        assertThat(outcome(body + "\r\n"))
                .isInstanceOfSatisfying(
                        Outcome.Unknown.class,
                        unknown -> assertThat(unknown.error().english()).endsWith("reports error " + word));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ok",
                "no error",
                "NoError",
                "{\"code\":\"NO_ERROR\",\"message\":\"\"}",
                "{\"code\":\"ERR_NO_ERROR\"}",
                "{\"status\":\"PAY_ERROR\"}",
                "{\"status\":\"failed\"}",
                "{\"code\":\"SUCCESS\",\"data\":{\"code\":\"FAIL\"}}",
                "{\"code\":200}",
                "{\"code\":0,\"msg\":\"ok\"}",
                "{\"status\":\"paid\",\"message\":\"ok\"}",
                "{\"code\":399,\"msg\":\"x\"}",
                "{\"code\":600,\"msg\":\"x\"}",
                "{\"code\":5000,\"msg\":\"x\"}",
                "{\"code\":[500],\"msg\":\"x\"}",
                "{\"amount\":500,\"msg\":\"x\"}",
                "{\"success\":true,\"duplicate\":false,\"day\":\"2026-01-05\"}",
                "{\"errcode\":0,\"balance\":-500}",
                "{\"msg\":\"ok\",\"data\":{\"code\":500,\"msg\":\"x\"}}",
                "{\"errcode\":200}",
                "{\"errno\":\"0000\"}",
                "{\"code\":\"10000\",\"error\":null}",
                "{\"code\":20000,\"error\":{}}",
                "{\"error\":\"\"}",
                "{\"error\":0}",
                "{\"error\":false}",
                "{\"error\":\"ok\"}",
                "{\"error\":\"No error\"}",
                "{\"error\":[]}",
                "{\"note\":\"Fatal error: none\"}",
                "[{\"code\":500,\"msg\":\"x\"}]",
                "{\"code\":"
            })
    void anythingElseIsDone(String body) {
        assertThat(outcome(body)).isEqualTo(new Outcome.Done("HTTP 200"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"code":401,"msg":"private"}  | error 401: a login or CSRF check blocks the path
        <html>private</html>          | an HTML page, such as a login
        private                       | does not match success-when
        """)
    void aBodyThatSuccessWhenRefusesIsNamedByItsCause(String body, String cause) {
        var classifier = new ResponseClassifier(HttpConfig.Answers.DEFAULT, InstantSource.system());
        var answer = new CallResult.Answered(200, List.of(), body.getBytes(StandardCharsets.UTF_8), false);
        var onlyEmpty = new HttpConfig.SuccessWhen(Set.of(200), Optional.of(""), false, false);

        assertThat(List.of(
                        classifier.ofEnvelope(answer, onlyEmpty),
                        classifier.ofOriginal(answer, onlyEmpty, Optional.empty())))
                .allSatisfy(outcome -> assertThat(outcome)
                        .isInstanceOfSatisfying(
                                Outcome.Unknown.class,
                                unknown -> assertThat(unknown.error().english())
                                        .contains(cause)
                                        .doesNotContain("private")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"code":500}                         | code 500
        {"code":500,"data":{"msg":"secret"}} | code 500
        {"code":-1,"msg":"secret"}           | code -1
        {"errmsg":"secret","errcode":"-40"}  | errcode -40
        {"list":[1],"success":false}         | success false
        {"Status":404}                       | Status 404
        {"code":50001,"msg":"secret"}        | code 50001
        {"errcode":1,"errmsg":"secret"}      | errcode 1
        {"status":"error"}                   | status error
        {"result":"FAIL"}                    | result FAIL
        {"error":"secret"}                   | error
        {"id":7,"error":{"text":"secret"}}   | error
        {"error":true}                       | error
        false                                | false
        <br /><b>Fatal error</b>:  secret    | Fatal error
        Fatal error: Uncaught secret         | Fatal error
        """)
    void aBodyThatOnlySuggestsAnErrorIsDoneButDoubted(String body, String sign) {
        assertThat(outcome(body)).isEqualTo(new Outcome.Done("HTTP 200", sign, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html><b>Fatal error</b>: x</html>", "<!DOCTYPE html>Fatal error: x"})
    void aDoubtDoesNotSaveAPageThatTheRouteRetries(String body) {
        var classifier = new ResponseClassifier(HttpConfig.Answers.DEFAULT, InstantSource.system());
        var answer = new CallResult.Answered(200, List.of(), body.getBytes(StandardCharsets.UTF_8), false);
        var retriesPages = new HttpConfig.SuccessWhen(Set.of(200), Optional.empty(), true, true);

        assertThat(classifier.ofEnvelope(answer, retriesPages)).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void anErrorIsSeenInAnotherCharsetAndBeforeTheSizeLimit() {
        assertThat(outcome("{\"msg\":\"系统异常\",\"code\":500}".getBytes(Charset.forName("GBK")), false))
                .isInstanceOf(Outcome.Unknown.class);
        assertThat(outcome("{\"code\":500,\"msg\":\"at com.shop.".getBytes(StandardCharsets.UTF_8), true))
                .isInstanceOf(Outcome.Unknown.class);
    }
}
