package tallygate.gateway.database;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Numbers as a table that any server has: MariaDB's sequences are unknown to MySQL. */
public final class Numbers {
    private static final String DIGITS = IntStream.range(0, 10)
            .mapToObj(n -> n == 0 ? "SELECT 0 AS n" : "SELECT " + n)
            .collect(Collectors.joining(" UNION ALL ", "(", ")"));

    private Numbers() {}

    /** For a FROM clause, with an alias behind it: one column, {@code seq}. */
    public static String of(long first, long last) {
        StringBuilder number = new StringBuilder().append(first);
        List<String> digits = new ArrayList<>();
        for (long size = 1; size == 1 || size <= last - first; size *= 10) {
            String digit = "d" + digits.size();
            number.append(" + ").append(size).append(" * ").append(digit).append(".n");
            digits.add(DIGITS + " " + digit);
        }
        return "(SELECT " + number + " AS seq FROM " + String.join(" JOIN ", digits) + " WHERE " + number + " <= "
                + last + ")";
    }
}
