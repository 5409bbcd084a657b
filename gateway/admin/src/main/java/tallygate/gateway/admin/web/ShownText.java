package tallygate.gateway.admin.web;

import java.util.function.UnaryOperator;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;

/** Turns a sentence into the text that a page or an API response shows. */
public final class ShownText {
    /** Puts the shop's own words back into an error. It is unbound where a response may be stored for a repeat. */
    static final ScopedValue<UnaryOperator<Sentence>> REASONS = ScopedValue.newInstance();

    private ShownText() {}

    public static String of(Sentence sentence, Language language) {
        return REASONS.orElse(UnaryOperator.identity()).apply(sentence).in(language);
    }
}
