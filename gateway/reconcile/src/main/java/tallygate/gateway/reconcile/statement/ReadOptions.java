package tallygate.gateway.reconcile.statement;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The account's settings that affect how its files are read.
 *
 * @param zone of times that name none; empty for the format's default
 * @param orderFields the endpoints' {@code order-field}; empty for the provider's default
 * @param capture the Adyen endpoint's {@code capture}; empty if it is not set
 * @param nonPaymentKinds row types and archive members that the operator declares irrelevant; {@code *} matches any
 *     text
 * @param currency of reports that show only a symbol; may be empty
 * @param charset of uploaded files; empty to detect it
 */
public record ReadOptions(
        Optional<ZoneId> zone,
        Notation notation,
        List<String> orderFields,
        String capture,
        List<String> nonPaymentKinds,
        String currency,
        Optional<Charset> charset) {

    public static final ReadOptions DEFAULT =
            new ReadOptions(Optional.empty(), Notation.AUTO, List.of(), "", List.of(), "", Optional.empty());

    ReadOptions with(Optional<ZoneId> otherZone, Notation otherNotation) {
        return new ReadOptions(otherZone, otherNotation, orderFields, capture, nonPaymentKinds, currency, charset);
    }

    /** The last segment of each order field, which is what reports name their columns after. */
    public List<String> orderKeys(String... defaults) {
        return orderFields.isEmpty()
                ? List.of(defaults)
                : orderFields.stream()
                        .map(field -> field.replaceFirst(".*[./]", ""))
                        .toList();
    }

    public boolean isNonPayment(String kind) {
        return nonPaymentKinds.stream()
                .anyMatch(pattern -> Columns.normalize(kind)
                        .matches(Pattern.quote(Columns.normalize(pattern)).replace("*", "\\E.*\\Q")));
    }
}
