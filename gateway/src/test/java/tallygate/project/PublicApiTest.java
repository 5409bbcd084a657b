package tallygate.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Pins the classes that users compile against. {@code public-api.txt} is javap's output for the released jars. */
@Tag("ci")
class PublicApiTest {
    private static final String CLASS_PATH = Stream.of(
                    "signature",
                    "callback-handlers",
                    "callback-handlers/guard",
                    "callback-handlers/receiver",
                    "callback-handlers/spring-boot-starter",
                    "loadtest")
            .map(module -> Repository.root().resolve(module + "/target/classes").toString())
            .collect(Collectors.joining(File.pathSeparator));

    static Stream<String> releasedClasses() throws IOException {
        try (InputStream in = Objects.requireNonNull(PublicApiTest.class.getResourceAsStream("public-api.txt"))) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(?<=})\\R"));
        }
    }

    @ParameterizedTest
    @MethodSource("releasedClasses")
    void keepsReleasedMembersAndAddsNoAbstractMethod(String declaration) {
        List<String> released = declaration.lines().toList();
        String name = released.getFirst().replaceFirst(".*?(tallygate\\S+).*", "$1");
        var current = new StringWriter();
        var out = new PrintWriter(current);
        ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-protected", "-cp", CLASS_PATH, name);

        assertThat(current.toString().lines())
                .containsAll(released)
                .filteredOn(line -> line.contains(" abstract "))
                .isSubsetOf(released);
    }
}
