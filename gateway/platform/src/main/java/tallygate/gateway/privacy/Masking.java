package tallygate.gateway.privacy;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.gateway.text.EmailAddresses;
import tallygate.signature.LetterCase;

/**
 * Masks payloads for display. Card numbers keep their first six and last four digits (PCI DSS 3.4.1), verification
 * values and secrets are removed, and personal fields keep at most two characters.
 */
public final class Masking {
    private static final Pattern DIGITS = Pattern.compile("(?<![0-9])[0-9](?:[ -]?[0-9]){12,18}(?![0-9])");
    /** The letter is tested first, because each test for a word boundary scans back over all combining marks. */
    private static final Pattern AUTHORIZATION =
            Pattern.compile("(?=B)\\b(Bearer|Basic) (?=[\\w.~+/-]{0,200}[0-9=_])[\\w.~+/=-]{8,}");

    /**
     * A JSON or XML document in base64, as Braintree, PhonePe and Redsys send it. The content view shows it decoded.
     */
    private static final Pattern ENCODED_DOCUMENT =
            Pattern.compile("(?<![\\w+/])(eyJ|ewo|PD94|PG5v)[\\w+/%=\\\\-]{100,}(?<!\\\\)");

    private static final Pattern CREDENTIAL = Pattern.compile(
            "(?i)(?:proxy-)?authorization|cookie|verif-hash|.*(?:token|secret|passw(?:or)?d|api-?key|auth-?key)");

    private Masking() {}

    /** For a page. */
    public static String text(String content) {
        String masked = FieldMasker.mask(content);
        masked = EmailAddresses.masked(masked);
        masked = AUTHORIZATION.matcher(masked).replaceAll("$1 •••");
        return cards(ENCODED_DOCUMENT.matcher(masked).replaceAll("$1••••"));
    }

    /** @param secretHeaders further headers that hold a secret, as the providers' definitions name them */
    public static String header(String name, String value, Set<String> secretHeaders) {
        boolean isSecret = secretHeaders.stream().anyMatch(name::equalsIgnoreCase);
        return isSecret && !CREDENTIAL.matcher(name).matches() ? "•••" : header(name, value);
    }

    /** Masks a header value. Of credentials, only the scheme remains. */
    public static String header(String name, String value) {
        if (!CREDENTIAL.matcher(name).matches()) {
            return value;
        }
        int scheme = LetterCase.lower(name).endsWith("authorization") ? value.indexOf(' ') : -1;
        return value.substring(0, scheme + 1) + "•••";
    }

    /** Masks card numbers only, for stored and logged text. */
    public static String cards(String text) {
        Matcher digits = DIGITS.matcher(text);
        return digits.replaceAll(found -> Matcher.quoteReplacement(card(found.group())));
    }

    private static String card(String written) {
        String digits = written.replaceAll("[ -]", "");
        if (!isCard(digits)) {
            return written;
        }
        return digits.substring(0, 6) + "•".repeat(digits.length() - 10) + digits.substring(digits.length() - 4);
    }

    /** Luhn's check, and a first digit that card numbers have: ids of orders rarely pass both. */
    private static boolean isCard(String digits) {
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(digits.length() - 1 - i) - '0';
            int counted = i % 2 == 0 ? digit : digit * 2;
            sum += counted > 9 ? counted - 9 : counted;
        }
        return sum % 10 == 0 && "23456".indexOf(digits.charAt(0)) >= 0;
    }
}
