package tallygate.gateway.saga.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.Step;

class DefinitionTextTest {
    /** As version 0.12.0 wrote it. */
    private static final String STORED = """
        {"name":"needs-a-newer-node","version":1,"timeLimit":"PT1H","lock":"WAIT","steps":[{"name":"step-1","stage":1,\
        "pivot":true,"participant":"(needs 0.7.0)","action":"none","forward":["PT2S","PT5S","PT15S"],\
        "backward":["PT2S","PT5S","PT15S"],"timeout":"PT5S","floor":"PT0.5S","ceiling":"PT20S","factor":"4.0",\
        "input":{},"output":{}}],"definition":{"name":"checkout","version":1,"timeLimit":"PT1H","lock":"WAIT",\
        "steps":[{"name":"pay","stage":1,"pivot":false,"participant":"(gateway)","action":"await-payment",\
        "forward":["PT2S","PT5S","PT15S"],"backward":["PT2S","PT5S","PT15S"],"timeout":"PT5S","floor":"PT0.5S",\
        "ceiling":"PT20S","factor":"4.0","input":{"amount":"/payload/total","currency":"CNY"},"output":{},\
        "paymentWait":"PT30M"}]}}\
        """;

    private static SagaDefinition saga(String name, Step step) {
        return new SagaDefinition(name, 1, Duration.ofHours(1), SagaDefinition.Lock.WAIT, List.of(step));
    }

    private static Step call(String name) {
        return new Step(
                1,
                name,
                1,
                true,
                new Step.Operations("shop", "/ship", Optional.empty(), Optional.empty()),
                Step.Rules.STANDARD,
                Step.Mapping.WHOLE);
    }

    @Test
    void aDefinitionThatWasStoredInsideAPlaceholderIsUnchanged() {
        SagaDefinition checkout = checkout(Duration.ofMinutes(30));

        assertThat(DefinitionText.read(STORED)).isEqualTo(checkout);
        assertThat(DefinitionText.matches(STORED, checkout)).isTrue();
        assertThat(DefinitionText.matches(STORED, checkout(Duration.ofMinutes(31))))
                .isFalse();
        assertThat(DefinitionText.matches("{}", checkout)).isFalse();
    }

    @Test
    void aDefinitionIsWrittenPlainly() {
        for (SagaDefinition definition :
                List.of(saga("orderCreate", call("ship.Goods")), checkout(Duration.ofMinutes(30)))) {
            String stored = DefinitionText.write(definition);

            assertThat(stored).startsWith("{\"name\":\"" + definition.name());
            assertThat(DefinitionText.read(stored)).isEqualTo(definition);
        }
    }

    private static SagaDefinition checkout(Duration within) {
        return saga("checkout", Step.awaitingPayment(1, "pay", 1, within, "/payload/total", "CNY"));
    }
}
