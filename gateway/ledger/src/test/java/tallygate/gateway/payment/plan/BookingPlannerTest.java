package tallygate.gateway.payment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.payment.BookingScript;

/** Plays the tables in the resource folder {@code booking}. docs/contributing/testing.md explains their notation. */
public class BookingPlannerTest {
    static List<Named<List<String>>> tables() throws IOException {
        return read("events", "corrections", "verdicts", "suspects", "plugins", "upgrades");
    }

    public static List<Named<List<String>>> read(String... files) throws IOException {
        List<Named<List<String>>> tables = new ArrayList<>();
        for (String file : files) {
            try (InputStream in = BookingPlannerTest.class.getResourceAsStream(
                    "/tallygate/gateway/payment/booking/" + file + ".txt")) {
                for (String table : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(\r?\n){2,}")) {
                    List<String> lines = table.lines().toList();
                    tables.add(Named.of(lines.getFirst(), lines));
                }
            }
        }
        return tables;
    }

    @ParameterizedTest
    @MethodSource("tables")
    void eachOperationHasItsResult(List<String> table) {
        play(table, new BookingScript(true));
        play(table, new BookingScript(false));
    }

    private static void play(List<String> table, BookingScript script) {
        for (String line : table.subList(1, table.size())) {
            String[] cells = line.split("\\|", 2);
            String operation = cells[0].strip();
            assertThat(script.run(operation))
                    .as("%s: %s", table.getFirst(), operation)
                    .isEqualTo(cells[1].strip());
        }
    }
}
