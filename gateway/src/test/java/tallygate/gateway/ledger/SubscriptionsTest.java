package tallygate.gateway.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.ledger.FactBuilder.effect;
import static tallygate.gateway.ledger.FactBuilder.notice;

import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {
    private final Fact checkout = notice("checkout")
            .ids("in_1", "subscription:s", "subscription:start:s")
            .order("A")
            .build();
    private final Fact first = effect("paid:1", 500).ids("1", "in_1").build();
    private final Fact invoice =
            notice("invoice").ids("in_2", "2", "subscription:s").build();

    @Test
    void anOrderThatWasLookedUpMovesNoPeriodThatHasOne() {
        Fact paid = effect("paid:3", 500)
                .ids("3", "subscription:s", "subscription:start:s")
                .build();
        var lookedUp = new Fact(
                paid.eventId(),
                paid.account(),
                paid.ids(),
                paid.report(),
                new OrderReference("A", OrderReference.Tier.PAYMENT, Subscriptions.INHERITED_RANK),
                paid.time(),
                paid.mode(),
                paid.source(),
                paid.admission(),
                paid.announcement());
        List<Fact> facts = List.of(
                effect("paid:1", 500).ids("1", "subscription:s").build(),
                effect("refunded:r", 100).ids("1").order("B").build(),
                effect("paid:2", 500).ids("2", "subscription:s").build(),
                lookedUp);

        assertThat(Balance.of(facts).counted())
                .extracting(position -> position.effect() + " " + position.order())
                .containsExactlyInAnyOrder("paid:1 B", "refunded:r B", "paid:2 A", "paid:3 A");
    }

    @Test
    void onlyASubscriptionSplitsARecord() {
        Fact second = effect("paid:2", 500).ids("2").build();

        assertThat(Subscriptions.periods(List.of(first, second))).hasSize(1);
        assertThat(Subscriptions.periods(List.of(checkout, second, first, invoice)))
                .containsExactly(List.of(checkout, first), List.of(second, invoice));
    }

    @Test
    void aRenewalTakesTheCheckoutsOrderUnlessItNamesItsOwn() {
        List<Fact> facts = List.of(
                effect("paid:2", 500).ids("2").order("B").build(),
                invoice,
                checkout,
                first,
                effect("paid:3", 500).ids("3", "subscription:s").build());

        assertThat(Subscriptions.inheritedClaims(facts))
                .extracting(Fact::eventId)
                .containsExactly("checkout");
        assertThat(Balance.of(facts).counted())
                .extracting(position -> position.effect() + " " + position.order())
                .containsExactlyInAnyOrder("paid:1 A", "paid:2 B", "paid:3 A");
    }
}
