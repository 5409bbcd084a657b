package tallygate.callback.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.handler.SelectExpression.Result;

class SelectExpressionTest {
    private static Result test(String expression, String content) {
        return SelectExpression.compile(expression)
                .test(Deliveries.of(1, Deliveries.callback("POST", "/callbacks/shop", List.of(), content), content));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '^', textBlock = """
        payload.site == 'a'                       ; {"site":"a"}              ; TRUE
        payload.site == 'a'                       ; {"site":"b"}              ; FALSE
        payload.site == 'a'                       ; {}                        ; UNKNOWN_FALSE
        payload.site != 'b'                       ; {}                        ; UNKNOWN_TRUE
        payload.site != 'b'                       ; {"site":""}               ; UNKNOWN_TRUE
        !(payload.site == 'b')                    ; {"site":null}             ; UNKNOWN_TRUE
        starts_with(payload.order, 'A-')          ; {}                        ; UNKNOWN_FALSE
        starts_with(payload.order, 'A-')          ; order=A-7                 ; TRUE
        contains(['a', 'b'], payload.attach)      ; <xml><attach>b</attach></xml> ; TRUE
        payload.site == 'a' || payload.shop == 'a'; {"shop":"a"}              ; TRUE
        payload.site == 'a' || payload.shop == 'a'; {"shop":"b"}              ; UNKNOWN_FALSE
        payload.site == 'a' && payload.n > `5`    ; {"n":5}                   ; FALSE
        payload.site == 'a' && payload.n > `5`    ; {"n":6}                   ; UNKNOWN_FALSE
        not_null(payload.site, payload.shop) == 'a'; {"shop":"b"}             ; FALSE
        payload.lines[?sku == 'x']                ; {"lines":[{"sku":"y"}]}   ; FALSE
        payload.lines[?sku == 'x']                ; {"lines":[{"sku":"x"}]}   ; TRUE
        """)
    void aTestOfAMissingFieldIsUnknown(String expression, String content, Result expected) {
        assertThat(test(expression, content)).isEqualTo(expected);
    }

    @Test
    void aValueOfTheWrongTypeFails() {
        assertThatThrownBy(() -> test("starts_with(payload.order, 'A')", "{\"order\":7}"))
                .hasMessageContaining("the select expression failed");
    }

    @Test
    void refusesMistakesWhenCompiling() {
        assertThatThrownBy(() -> SelectExpression.compile("payload.site = 'a'"))
                .hasMessageContaining("select is not a valid JMESPath");
    }
}
