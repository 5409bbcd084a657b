package tallygate.callback.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.json.JsonMapper;

class ResultWriterTest {
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Hold(String holdId, Optional<String> note, LocalDate until, Duration lasts) {}

    private static final Hold HOLD = new Hold("H-7", Optional.of("n"), LocalDate.of(2027, 1, 8), Duration.ofMinutes(5));

    @Test
    void jackson3WritesItsOwnTreesAndPartsOfTheInput() throws Exception {
        var mapper = new JsonMapper();
        var beans = new DefaultListableBeanFactory();
        beans.registerSingleton("mapper", mapper);

        assertThat(ResultWriter.of(beans)
                        .write(List.of(mapper.readTree("{\"a\":1}"), new ObjectMapper().readTree("{\"b\":2}"), HOLD)))
                .isEqualTo("""
                    [{"a":1},{"b":2},{"hold_id":"H-7","note":"n","until":"2027-01-08","lasts":"PT5M"}]\
                    """);
    }

    @Test
    void springBoot3sMapperWritesTimesInIso8601() {
        try (var application = new AnnotationConfigApplicationContext(JacksonAutoConfiguration.class)) {
            assertThat(ResultWriter.of(application).write(HOLD)).isEqualTo("""
                {"holdId":"H-7","note":"n","until":"2027-01-08","lasts":"PT5M"}\
                """);
        }
    }
}
