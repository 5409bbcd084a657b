package tallygate.gateway.saga.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.config.source.Paths;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.Step;

class DefinitionTextTest {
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

    /** Version 0.6.0 ignores the member {@code definition}, and refuses other names than these. */
    @Test
    void anOlderNodeReadsANewerDefinitionAsOneThatItCannotStartOrClaim() throws Exception {
        for (SagaDefinition newer : List.of(
                saga("orderCreate", call("ship")),
                saga("order", call("ship.Goods")),
                saga("checkout", Step.awaitingPayment(1, "pay", 1, Duration.ofMinutes(30), "/payload/total", "CNY")))) {
            String stored = DefinitionText.write(newer);
            SagaDefinition asOlder = DefinitionText.read(((ObjectNode) PlainJson.MAPPER.readTree(stored))
                    .without("definition")
                    .toString());

            assertThat(DefinitionText.read(stored)).isEqualTo(newer);
            assertThat(List.of(asOlder.name(), asOlder.step(1).name()))
                    .allMatch(name -> name.matches("[a-z0-9][a-z0-9_-]{0,63}"));
            assertThat(asOlder.name()).isNotEqualTo(newer.name());
            assertThat(asOlder.step(1).operations().participant()).doesNotMatch(Paths.NAME);
        }
    }

    /** Another text would count as a changed version, and be refused while sagas of that version are open. */
    @Test
    void anOlderDefinitionGetsNoNewMember() {
        assertThat(DefinitionText.write(saga("order", call("ship")))).doesNotContain("definition", "paymentWait");
    }
}
