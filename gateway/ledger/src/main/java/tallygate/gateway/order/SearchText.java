package tallygate.gateway.order;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.callback.provider.read.Amounts;
import tallygate.gateway.ledger.Money;
import tallygate.signature.LetterCase;

/**
 * What a text matches in an entry. The empty text matches every entry.
 *
 * @param orderPart in the form of {@link #orderTerm}
 * @param amount in the form of {@link #amountTerm}, if the text is an amount
 */
record SearchText(String orderPart, Optional<String> amount) {
    /** A code or sign beside an amount, as in {@code EUR −24.90} or {@code 24,90 €}. */
    private static final Pattern CURRENCY =
            Pattern.compile("^(?:[A-Za-z]{3}\\h+|[A-Z]{0,2}\\p{Sc}\\h*)?[−-]?|\\h*[\\p{Sc}元円]$|\\h+[A-Za-z]{3}$");

    /** A comma counts as the decimal point before one or two digits, and otherwise separates thousands. */
    static SearchText of(String text) {
        String number = CURRENCY.matcher(text).replaceAll("");
        String plain = number.matches("\\d{1,3}(\\.\\d{3})+,\\d{1,2}") ? number.replace(".", "") : number;
        plain = plain.replaceFirst(",(?=\\d{1,2}$)", ".").replace(",", "");
        return new SearchText(
                orderTerm(text),
                plain.matches("\\d{1,15}(\\.\\d{1,4})?") ? Optional.of(term(new BigDecimal(plain))) : Optional.empty());
    }

    static String orderTerm(String order) {
        return LetterCase.lower(order);
    }

    /** In major units, without sign and trailing zeros. */
    static String amountTerm(Money amount) {
        int decimals = Amounts.isoDecimals(amount.currency()).orElse(0);
        return term(BigDecimal.valueOf(amount.minor(), decimals).abs());
    }

    private static String term(BigDecimal amount) {
        return amount.stripTrailingZeros().toPlainString();
    }

    boolean matches(String order, Money money) {
        return orderTerm(order).contains(orderPart)
                || (amount.isPresent() && amount.get().equals(amountTerm(money)));
    }
}
