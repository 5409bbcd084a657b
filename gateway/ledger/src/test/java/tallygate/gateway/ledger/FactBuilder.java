package tallygate.gateway.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.ledger.Fact.Admission;
import tallygate.gateway.ledger.OrderReference.Tier;
import tallygate.gateway.ledger.Report.Basis;

/** Builds facts of the payment {@code p} in EUR. The event id is the effect unless it is set. */
final class FactBuilder {
    private String id;
    private Optional<EffectKey> effect = Optional.empty();
    private Optional<Money> amount = Optional.empty();
    private List<String> ids = List.of("p");
    private Basis basis = Basis.INCREMENT;
    private Optional<EffectKey> reverses = Optional.empty();
    private long uncaptured;
    private boolean isFinal;
    private String deliveredOrder = "";
    private OrderReference reference = OrderReference.NONE;
    private int second;
    private Mode mode = Mode.UNKNOWN;
    private Fact.Source source = Fact.Source.WEBHOOK;
    private Admission admission = Admission.ADMITTED;
    private Announcement announcement = Announcement.NOTHING;

    private FactBuilder(String id) {
        this.id = id;
    }

    static FactBuilder notice(String id) {
        return new FactBuilder(id);
    }

    static FactBuilder effect(String key) {
        var builder = new FactBuilder(key);
        builder.effect = Optional.of(EffectKey.parse(key));
        return builder;
    }

    static FactBuilder effect(String key, long minor) {
        return effect(key).amount(minor, "EUR");
    }

    FactBuilder amount(long minor, String currency) {
        amount = Optional.of(new Money(minor, currency));
        return this;
    }

    FactBuilder id(String value) {
        id = value;
        return this;
    }

    FactBuilder ids(String... values) {
        ids = List.of(values);
        return this;
    }

    FactBuilder basis(Basis value) {
        basis = value;
        return this;
    }

    FactBuilder reverses(String key) {
        reverses = Optional.of(EffectKey.parse(key));
        return this;
    }

    FactBuilder uncaptured(long minor) {
        uncaptured = minor;
        return this;
    }

    /** As an earlier version has delivered it. */
    FactBuilder delivered(String order) {
        isFinal = true;
        deliveredOrder = order;
        return source(Fact.Source.HISTORY);
    }

    FactBuilder order(String order) {
        return order(order, Tier.PAYMENT, 1);
    }

    FactBuilder order(String order, Tier tier, int rank) {
        reference = new OrderReference(order, tier, rank);
        return this;
    }

    FactBuilder at(int value) {
        second = value;
        return this;
    }

    FactBuilder mode(Mode value) {
        mode = value;
        return this;
    }

    FactBuilder source(Fact.Source value) {
        source = value;
        return this;
    }

    FactBuilder state(Admission.State state, String carrierEvent) {
        admission = new Admission(state, carrierEvent);
        return this;
    }

    FactBuilder announces(Announcement value) {
        announcement = value;
        return this;
    }

    Fact build() {
        return new Fact(
                id,
                "shop",
                ids,
                effect.map(key -> new Report(key, amount, basis, reverses, uncaptured, isFinal, deliveredOrder)),
                reference,
                Instant.EPOCH.plusSeconds(second),
                mode,
                source,
                admission,
                announcement);
    }
}
