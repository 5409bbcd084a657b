package tallygate.callback.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.outbound.ClientOptions;

class BodyExpressionTest {
    private static Delivery delivery(String content) {
        return Deliveries.of(1, Deliveries.callback("POST", "/callbacks/shop", List.of(), content), content);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '^', textBlock = """
        {try: attempt, n: payload.n, v: `2`, kind: 'paid'} ; {"n":9007199254740993} ; {"try":1,"n":9007199254740993,"v":2,"kind":"paid"}
        payload.lines[?price > `5`].price ; {"lines":[{"price":72.00},{"price":1}]} ; [72.00]
        {order: payload.out_trade_no} ; out_trade_no=A+7&total=1 ; {"order":"A 7"}
        {fee: to_number(payload.total_fee)} ; <xml><total_fee>90</total_fee></xml> ; {"fee":90}
        merge(payload, {b: to_string(payload.a)}) ; {"a":1} ; {"a":1,"b":"1"}
        """)
    void reshapesJsonFormsAndXml(String expression, String content, String body) {
        assertThat(BodyExpression.compile(expression).apply(delivery(content)))
                .asString(UTF_8)
                .isEqualTo(body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{a: ", "lenght(bizId)"})
    void refusesMistakesWhenCompiling(String expression) {
        assertThatThrownBy(() -> BodyExpression.compile(expression)).hasMessageContaining("not a valid JMESPath");
    }

    @Test
    void refusesAResultThatGrowsWithoutBound() {
        assertThatThrownBy(() ->
                        BodyExpression.compile("[@,@]" + "|[@,@]".repeat(40)).apply(delivery("{}")))
                .hasMessageContaining("more than");
    }

    @ParameterizedTest
    @CsvSource({"payload.missing, gave null", "abs(eventId), failed"})
    void aFailingExpressionSendsNothingAndNamesTheCause(String expression, String cause) throws InterruptedException {
        Receiver receiver = new Receiver(_ -> Receiver.Answer.of(200));
        var config = new HttpConfig(
                receiver.url("/"),
                new HttpConfig.Format.Envelope(),
                HttpConfig.Timeouts.of(Duration.ofSeconds(5)),
                List.of(),
                HttpConfig.Answers.DEFAULT,
                ClientOptions.DEFAULT,
                Optional.of(BodyExpression.compile(expression)));
        try (Handler handler =
                Handlers.of(config, new HandlerTools(InstantSource.system(), System::nanoTime, new Random(1)))) {
            assertThat(handler.handle(delivery("{}")))
                    .isInstanceOfSatisfying(
                            Outcome.Permanent.class,
                            failure -> assertThat(failure.error()).contains(cause));
            assertThat(receiver.got()).isEmpty();
        } finally {
            receiver.stop();
        }
    }
}
