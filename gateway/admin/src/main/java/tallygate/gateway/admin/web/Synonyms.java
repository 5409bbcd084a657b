package tallygate.gateway.admin.web;

import java.util.List;
import java.util.stream.Stream;

/** Routes were released with different names for the same thing. Each route takes all of them. */
final class Synonyms {
    static final List<String> PERIOD_END = List.of("to", "through", "until");

    private static final List<List<String>> GROUPS = List.of(
            List.of("orderId", "bizId", "order"), List.of("account", "source"), List.of("from", "since"), PERIOD_END);

    private Synonyms() {}

    /** The name itself, then its synonyms. */
    static List<String> of(String name) {
        return GROUPS.stream()
                .filter(group -> group.contains(name))
                .findFirst()
                .map(group -> Stream.concat(Stream.of(name), group.stream())
                        .distinct()
                        .toList())
                .orElseGet(() -> List.of(name));
    }

    /** Many clients add {@code order=desc} to every list. That names no order. */
    static boolean isSortOrder(String name, String text) {
        return name.equals("order") && text.matches("(?i)asc|desc");
    }

    /** {@code through} includes what it names, whereas a time ends a period exclusively. So it takes only a day. */
    static <T> T read(ValueType<T> type, String givenName, String text) {
        T value = type.read(givenName, text);
        if (givenName.equals("through") && value instanceof GivenTime time && !time.isDay()) {
            throw ProblemException.badRequest(givenName, "error.through-a-time");
        }
        return value;
    }
}
