package tallygate.callback;

import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Wraps the part of an error that is in the shop's own words, such as "sold out". Those words may name a customer, and
 * errors are copied into logs, alerts and reports. So a gateway with an encryption key stores the words apart, and
 * {@link #replaceWords} leaves only a number in the error, by which {@link #restoreWords} finds them again.
 */
public final class ShopReason {
    private static final String WORDS = "outcome.shop-reason";
    private static final String NUMBER = "outcome.shop-reason-encrypted";
    private static final Pattern HALVES = Pattern.compile("([0-9]{1,10})\\.([0-9]{1,10})");
    private static final int CHARS_MAX = 200;

    private ShopReason() {}

    public static Sentence of(String words) {
        return words.isEmpty() ? Sentence.EMPTY : Sentence.of(WORDS, words);
    }

    /** The first 200 characters. */
    public static Sentence shortened(String words) {
        return of(words.substring(0, Math.min(CHARS_MAX, words.length())));
    }

    /** @param store stores the words, and returns their number, which is not negative */
    public static Sentence replaceWords(Sentence error, ToLongFunction<String> store) {
        return error.mapParts(WORDS, part -> {
            long number = store.applyAsLong(part.english());
            // In two halves, since 19 digits in a row might be masked as a card number.
            return Sentence.of(NUMBER, (int) (number >>> 32) + "." + Integer.toUnsignedString((int) number));
        });
    }

    public static boolean isEncryptedIn(Sentence error) {
        return !error.mapParts(NUMBER, _ -> Sentence.EMPTY).equals(error);
    }

    /** @param find gives the words of a number */
    public static Sentence restoreWords(Sentence error, LongFunction<Optional<String>> find) {
        return error.mapParts(NUMBER, part -> {
            Matcher halves = HALVES.matcher(part.arguments().getFirst().text());
            if (!halves.matches()) {
                return part; // a group of errors has no number
            }
            return find.apply(Long.parseLong(halves.group(1)) << 32 | Long.parseLong(halves.group(2)))
                    .map(ShopReason::of)
                    .orElse(Sentence.of("outcome.shop-reason-gone"));
        });
    }
}
