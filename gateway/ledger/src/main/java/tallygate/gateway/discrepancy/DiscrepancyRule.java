package tallygate.gateway.discrepancy;

import tallygate.callback.Sentence;

/** Says whether the finding of an open discrepancy still holds. {@link DiscrepancyReview} asks it. */
@FunctionalInterface
public interface DiscrepancyRule {
    sealed interface Verdict {
        Verdict HOLDS = new Holds();
        Verdict UNKNOWN = new Unknown();

        record Holds() implements Verdict {}

        /** The evidence has expired, or cannot be read. */
        record Unknown() implements Verdict {}

        /** @param how becomes the discrepancy's resolution */
        record Gone(Sentence how) implements Verdict {}

        static Verdict goneIf(boolean isGone, String how) {
            return isGone ? new Gone(Sentence.of(how)) : HOLDS;
        }
    }

    /** @throws IllegalArgumentException if its payment is damaged, which counts as unknown */
    Verdict check(DiscrepancyRow open);
}
