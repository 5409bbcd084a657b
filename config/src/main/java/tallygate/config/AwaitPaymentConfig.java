package tallygate.config;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.UnfitException;

/**
 * A saga step that waits for the order's payment.
 *
 * @param amount minor units, or a JSON pointer to them
 * @param currency an ISO 4217 code, or a JSON pointer to one
 */
public record AwaitPaymentConfig(Duration within, String amount, String currency) {
    private static final Key<Duration> WITHIN = Key.of("await-payment.within", Kinds.duration("1s", "90d"));
    private static final Key<String> AMOUNT = pointerOr("amount", "[0-9]{1,18}");
    private static final Key<String> CURRENCY = pointerOr("currency", "[A-Za-z]{3}");

    static final Group GROUP =
            Group.of("sagas.definitions.NAME.steps.await-payment", "await-payment.section", WITHIN, AMOUNT, CURRENCY);

    private static Key<String> pointerOr(String name, String literal) {
        Function<String, String> parser = text -> {
            if (!text.matches(literal + "|/(payload|steps)/.{1,490}")) {
                throw new UnfitException("is neither a value nor a pointer into /payload or /steps");
            }
            return text;
        };
        return Key.of(
                "await-payment." + name,
                Kinds.text(parser, text -> text, BilingualText.of("await-payment." + name + ".format"), "^.+$"));
    }

    static Optional<AwaitPaymentConfig> from(Section section) {
        Optional<Duration> within = section.required(WITHIN);
        Optional<String> amount = section.required(AMOUNT);
        Optional<String> currency = section.required(CURRENCY);
        return within.isPresent() && amount.isPresent() && currency.isPresent()
                ? Optional.of(new AwaitPaymentConfig(within.get(), amount.get(), currency.get()))
                : Optional.empty();
    }
}
