package tallygate.gateway.response;

import java.util.regex.Pattern;
import tallygate.callback.Sentence;

/**
 * One <em>form</em> of 2xx response that a route or saga step has given, with the verdict whether it means success. A
 * form is the body's shape without the values that vary: <code>{"code":0,"msg":"order 17 paid"}</code> has the form
 * {@code JSON code=0}. The first form normally counts as the success, and later ones are doubted until an operator
 * decides.
 *
 * @param responder the route or step
 * @param number from 1, in the order in which the responder's forms were seen
 * @param isFirst it was the responder's first form, and no operator has called it a success
 * @param source of its discrepancy: the account of its first delivery, or the saga's type
 */
public record StoredForm(
        Responder responder, int number, String form, Verdict verdict, boolean isFirst, String source) {
    /** Stands for all forms of a responder beyond the first {@link #FORMS_MAX}. */
    public static final String OTHERS = "*";

    public static final int FORMS_MAX = 10;

    /** A code, or a short word of any language. */
    private static final String WORD = "(?:[!-~…]{0,40}|\\S{1,4})";

    private static final Pattern WITHOUT_PHRASE =
            Pattern.compile("long text|PHP fatal error|JSON array|text \"%1$s\"|\\w+(?: [\\w.:-]++=%1$s)*+"
                    .formatted(WORD + "(?=[ \"]|$)"));

    /** The ordinals are stored. */
    public enum Verdict {
        /** Counts as done, and is reported. */
        DOUBTED,
        SUCCESS,
        /** Is retried. */
        FAILURE
    }

    /** The reference of the form's discrepancy. Version 0.11.0 used the responder's name alone. */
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

    /**
     * For texts that are stored, logged or sent. A phrase such as "cannot ship to Ann Lee" may name a customer, so the
     * form's number stands for it.
     */
    public Sentence quoted() {
        return isOthers() || WITHOUT_PHRASE.matcher(form).matches() ? shown() : Sentence.of("form.phrase", number);
    }
}
