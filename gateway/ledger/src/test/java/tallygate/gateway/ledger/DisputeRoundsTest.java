package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisputeRoundsTest {
    /** T takes and R returns, in the order of time. Lower case was stored by 0.12.0, a star marks a voided event, and a hash one that repeats a movement from before the opening. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        T T R R   | 0
        T R T T   | -100
        T R* T    | -100
        T R T* R  | 0
        T* R T    | -100
        t r t     | 0
        r t       | 0
        t r T     | -100
        t r t R   | 0
        r T       | -100
        t r t T R | 0
        T R T#    | -100
        T R T# R  | 0
        T# R T#   | 0
        T# T#     | 0
        """)
    void onlyAnAdmittedEventOfThisVersionStartsARound(String history, long net) {
        List<Fact> facts = new ArrayList<>();
        for (String step : history.split(" ")) {
            FactBuilder fact = step.matches("[Tt].?")
                    ? effect("charged-back:d", 100)
                    : effect("chargeback-reversed:d", 100).reverses("charged-back:d");
            fact.id("e" + facts.size()).at(facts.size());
            if (Character.isUpperCase(step.charAt(0))) {
                fact.basis(Report.Basis.LATEST_STATE);
            }
            if (step.endsWith("#")) {
                fact.source(Fact.Source.OPENING);
            }
            facts.add(step.endsWith("*") ? fact.build().with(Fact.Admission.MOVEMENT_VOIDED) : fact.build());
        }

        for (Fact changed : DisputeRounds.renumbered(facts)) {
            facts.replaceAll(fact -> fact.eventId().equals(changed.eventId()) ? changed : fact);
        }

        assertThat(DisputeRounds.renumbered(facts)).isEmpty();
        assertThat(EntryRules.enter(Balance.of(facts), List.of()).stream()
                        .mapToLong(entry -> entry.amount().minor())
                        .sum())
                .isEqualTo(net);
    }

    @ParameterizedTest
    @CsvSource({"*, 1", "c1, 0"})
    void aChargebackWithANewIdEndsOnlyTheRoundOfAReversalThatNamesAny(String reversed, int newRounds) {
        List<Fact> facts = Stream.of(
                        effect("charged-back:c1", 100).at(1),
                        effect("chargeback-reversed:d", 100)
                                .reverses("charged-back:" + reversed)
                                .at(2),
                        effect("charged-back:c2", 100).at(3),
                        effect("chargeback-reversed:d", 100)
                                .id("again")
                                .reverses("charged-back:" + reversed)
                                .at(4))
                .map(fact -> fact.basis(Report.Basis.LATEST_STATE).build())
                .toList();

        assertThat(DisputeRounds.renumbered(facts))
                .extracting(fact ->
                        fact.eventId() + " " + fact.report().orElseThrow().effect())
                .isEqualTo(Collections.nCopies(newRounds, "again chargeback-reversed:d:round-2"));
    }
}
