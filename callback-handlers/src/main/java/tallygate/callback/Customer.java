package tallygate.callback;

import java.util.List;
import java.util.stream.Stream;
import tallygate.signature.LetterCase;

/**
 * What an event says about who paid: the provider's customer ids and e-mail addresses. They are personal data, and
 * serve only to find the payment.
 *
 * @param terms distinct and {@linkplain #normalise normalised}
 */
public record Customer(List<String> terms) {
    public static final int TERMS_MAX = 6;
    public static final Customer NONE = new Customer(List.of());

    /** Leaves out blank terms, and those after the first {@link #TERMS_MAX}. */
    public Customer {
        terms = terms.stream()
                .map(Customer::normalise)
                .filter(term -> !term.isEmpty())
                .distinct()
                .limit(TERMS_MAX)
                .toList();
    }

    public static String normalise(String term) {
        return LetterCase.lower(term.strip());
    }

    public Customer plus(List<String> more) {
        return more.isEmpty()
                ? this
                : new Customer(Stream.concat(terms.stream(), more.stream()).toList());
    }

    /** Omits the terms. */
    @Override
    public String toString() {
        return "Customer[" + terms.size() + " terms]";
    }
}
