package tallygate.gateway.payment;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Announcement;
import tallygate.callback.Customer;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;

/** Builds the events of payment {@code pay_1} for tests. The event id is also its type and transaction id. */
public final class EventFixture {
    @SuppressWarnings("TimeInStaticInitializer") // one recent base for all relative event times
    private static final Instant START = Instant.now().minusSeconds(3600);

    private final String id;
    private String currency = "EUR";
    private String order = "";
    private String transaction;
    private OptionalLong amount = OptionalLong.empty();
    private Optional<PaymentEvent.Effect> effect = Optional.empty();
    private List<String> ids = List.of("pay_1");
    private PaymentFacts.Basis basis = PaymentFacts.Basis.INCREMENT;
    private PaymentFacts.Mode mode = PaymentFacts.Mode.UNKNOWN;
    private String reverses = "";
    private String formerId = "";
    private String formerEffect = "";
    private long uncaptured;
    private String type;
    private int rank = PaymentFacts.FIRST_RANK;
    private boolean isUnbooked;
    private Instant time = START;

    private EventFixture(String id) {
        this.id = id;
        this.transaction = id;
        this.type = id;
    }

    public static EventFixture event(String id) {
        return new EventFixture(id);
    }

    public static EventFixture event(String id, String effect, long amount) {
        return event(id).effect(effect).amount(amount);
    }

    public EventFixture amount(long minor) {
        amount = OptionalLong.of(minor);
        return this;
    }

    public EventFixture currency(String code) {
        currency = code;
        return this;
    }

    public EventFixture effect(String key) {
        String[] parts = key.split(":", 2);
        effect = Optional.of(new PaymentEvent.Effect(parts[0], parts[1]));
        return this;
    }

    public EventFixture ids(String... values) {
        ids = List.of(values);
        return this;
    }

    public EventFixture order(String value) {
        order = value;
        return this;
    }

    public EventFixture transaction(String value) {
        transaction = value;
        return this;
    }

    public EventFixture basis(PaymentFacts.Basis value) {
        basis = value;
        return this;
    }

    public EventFixture mode(PaymentFacts.Mode value) {
        mode = value;
        return this;
    }

    public EventFixture reverses(String value) {
        reverses = value;
        return this;
    }

    public EventFixture formerId(String value) {
        formerId = value;
        return this;
    }

    public EventFixture formerEffect(String value) {
        formerEffect = value;
        return this;
    }

    public EventFixture uncaptured(long value) {
        uncaptured = value;
        return this;
    }

    public EventFixture type(String value) {
        type = value;
        return this;
    }

    public EventFixture rank(int value) {
        rank = value;
        return this;
    }

    public EventFixture unbooked() {
        isUnbooked = true;
        return this;
    }

    public EventFixture second(int value) {
        return at(START.plusSeconds(value));
    }

    public EventFixture at(Instant value) {
        time = value;
        return this;
    }

    public PaymentEvent build() {
        var facts = new PaymentFacts(
                ids.getFirst(),
                ids.subList(1, ids.size()),
                false,
                basis,
                reverses,
                uncaptured,
                mode,
                formerId,
                formerEffect,
                rank,
                isUnbooked ? Announcement.UNKNOWN : Announcement.NOTHING,
                Customer.NONE,
                Optional.empty());
        return new PaymentEvent(
                id,
                type,
                "payment",
                order,
                transaction,
                "",
                amount,
                amount.isPresent() ? currency : "",
                "",
                Optional.of(time),
                effect,
                new byte[32],
                ("{\"id\":\"" + id + "\"}").getBytes(StandardCharsets.UTF_8),
                "",
                facts);
    }
}
