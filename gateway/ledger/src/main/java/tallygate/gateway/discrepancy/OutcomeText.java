package tallygate.gateway.discrepancy;

import tallygate.callback.Sentence;
import tallygate.gateway.text.OutcomeWordings;

/** A stored error, outcome or note as a sentence in any language. For display only; see {@link OutcomeWordings}. */
public final class OutcomeText {
    private OutcomeText() {}

    public static Sentence read(String stored) {
        return OutcomeWordings.read(
                stored, Sentence::verbatim, (key, arguments) -> Sentence.of(key, arguments.toArray()));
    }
}
