package tallygate.gateway.operations;

import tallygate.gateway.discrepancy.Sentence;

/** Use {@link Sentence}. This goes with its last caller. */
public final class LocalizedText {
    private LocalizedText() {}

    public static Sentence of(String key, Object... arguments) {
        return Sentence.of(key, arguments);
    }

    public static Sentence verbatim(String text) {
        return Sentence.verbatim(text);
    }
}
