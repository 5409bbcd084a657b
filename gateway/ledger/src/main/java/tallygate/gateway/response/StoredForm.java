package tallygate.gateway.response;

import tallygate.callback.Sentence;

/**
 * A form that a route or step has responded with.
 *
 * @param number from 1, in the order in which the responder's forms were seen
 * @param isFirst it was the responder's first form, and no operator has called it a success
 * @param source of its discrepancy: the account of its first delivery, or the saga's type
 */
public record StoredForm(
        Responder responder, int number, String form, Verdict verdict, boolean isFirst, String source) {
    /** Stands for all forms of a responder beyond the first {@link #FORMS_MAX}. */
    public static final String OTHERS = "*";

    public static final int FORMS_MAX = 10;

    /** The ordinals are stored. */
    public enum Verdict {
        /** Counts as done, and is reported. */
        DOUBTED,
        SUCCESS,
        /** Is retried. */
        FAILURE
    }

    /** Of its discrepancy. Version 0.11.0 used the responder's name alone. */
    public String reference() {
        return responder.name() + "#" + number;
    }

    /** Whether it is a success, or the first form and still doubted. */
    public boolean mayBeSuccess() {
        return verdict == Verdict.SUCCESS || (isFirst && verdict == Verdict.DOUBTED);
    }

    /** Whether it is a success only by having been the first. */
    public boolean isUnconfirmed() {
        return isFirst && verdict == Verdict.SUCCESS;
    }

    public boolean isOthers() {
        return form.equals(OTHERS);
    }

    public Sentence shown() {
        return isOthers() ? Sentence.of("form.others") : Sentence.verbatim(form);
    }
}
