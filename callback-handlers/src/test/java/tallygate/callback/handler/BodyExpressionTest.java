package tallygate.callback.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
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
        {ref: join('', ['ORD-', payload.a])} ; {"a":"7"} ; {"ref":"ORD-7"}
        sum([payload.a, payload.b]) ; {"a":1,"b":2} ; 3
        sort_by(payload.l, &n)[0] ; {"l":[{"n":2},{"n":1}]} ; {"n":1}
        """)
    void reshapesJsonFormsAndXml(String expression, String content, String body) {
        assertThat(BodyExpression.compile(expression).apply(delivery(content)))
                .asString(UTF_8)
                .isEqualTo(body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{a: ", "lenght(bizId)", "length(bizId, eventId)"})
    void refusesMistakesWhenCompiling(String expression) {
        assertThatThrownBy(() -> BodyExpression.compile(expression)).hasMessageContaining("not a valid JMESPath");
    }

    static Stream<String> runaways() {
        return Stream.of(
                "@" + "|[@,@]".repeat(40),
                "@" + "|[@,@][]".repeat(40),
                "@" + "|{a:@,b:@}".repeat(40) + "|to_string(@)",
                "@" + "|[@,@]".repeat(40) + "|@==@",
                "@" + "|to_string([@,@])".repeat(40),
                "eventId" + "|join(@,[@,@])".repeat(40),
                "join(eventId" + "|join(@,[@,@])".repeat(9) + ", eventId" + "|[@,@][]".repeat(16) + ")",
                "sum([payload.huge, `1`])");
    }

    @ParameterizedTest
    @MethodSource("runaways")
    void everyEvaluationHasABudget(String expression) {
        Delivery delivery = delivery("{\"huge\":1e99999999}");
        assertThatThrownBy(() -> BodyExpression.compile(expression).apply(delivery))
                .hasMessageContaining("budget");
        assertThatThrownBy(() -> SelectExpression.compile("to_string(" + expression + ") == 'a'")
                        .test(delivery))
                .hasMessageContaining("budget");
    }

    @Test
    void aLargePayloadFitsTheBudget() {
        String content = "{\"lines\":[" + "{\"n\":1},".repeat(20_000) + "{\"n\":1}]}";
        assertThat(BodyExpression.compile("{all: payload, n: sum(payload.lines[].n)}")
                        .apply(delivery(content)))
                .asString(UTF_8)
                .endsWith("\"n\":20001}");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 100_000})
    void refusesDeepNesting(int depth) {
        assertThatThrownBy(() -> BodyExpression.compile("!".repeat(depth) + "test"))
                .hasMessageContaining("nested");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '^', textBlock = """
        {order: bizID, cents: effect.deltaminor} ; [bizID, effect.deltaminor]
        payload.site != "games" ; [games]
        data.object.id || length(orderId) ; [data, orderId]
        effect | amount ; [effect.amount]
        {order: bizId, cents: effect.deltaMinor} | order ; []
        payload.lines[?price > `5`].sku | sort_by(@, &name) ; []
        payload.*.id ; []
        """)
    void namesTheFieldsThatNoEnvelopeHas(String expression, String fields) {
        assertThat(BodyExpression.compile(expression).unknownFields()).hasToString(fields);
    }

    @Test
    void knowsEveryFieldOfTheEnvelope() throws Exception {
        assertThat(EnvelopeJson.FIELDS)
                .containsAll(EnvelopeQueries.input(delivery("{}")).members().keySet());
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
                            failure -> assertThat(failure.error().english()).contains(cause));
            assertThat(receiver.got()).isEmpty();
        } finally {
            receiver.stop();
        }
    }
}
