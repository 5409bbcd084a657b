package tallygate.gateway.mysql.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CodesTest {
    @Test
    void namesBecomeNumbersAndOtherBracesStay() {
        assertThat(Codes.expand("SET payload = '{}' WHERE status = {task.failed} AND wait_reason = {wait.held}"))
                .isEqualTo("SET payload = '{}' WHERE status = 3 AND wait_reason = 5");
    }

    @Test
    void anUnknownNameIsRefused() {
        assertThatThrownBy(() -> Codes.expand("status = {task.faild}")).hasMessage("unknown code {task.faild}");
    }

    /** Names are replaced when a statement is prepared, so a typo in a rare statement would otherwise go unnoticed. */
    @Test
    void everyNameInTheStoresIsKnown() throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/tallygate/gateway/mysql"))) {
            sources = files.filter(file -> Files.isRegularFile(file) && !file.endsWith("Codes.java"))
                    .toList();
        }
        assertThat(sources).isNotEmpty();
        for (Path source : sources) {
            assertThat(Codes.expand(Files.readString(source)))
                    .as(source.toString())
                    .doesNotContain("{task.");
        }
    }
}
