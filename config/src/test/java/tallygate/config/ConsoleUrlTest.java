package tallygate.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleUrlTest {
    @ParameterizedTest
    @CsvSource({
        "https://example.com/tallygate/, 1",
        "https://example.com/t, 1",
        "https://console.example.com/, 0",
        "http://shop_gateway_1:8081, 0"
    })
    void warnsOfASubPath(String url, int warnings) {
        var loaded =
                (Loading.Loaded) GatewayConfig.parse("alerts: { console-url: '" + url + "' }", Path.of("/"), Map.of());

        assertThat(loaded.warnings())
                .filteredOn(warning -> warning.toString().contains("only at the root"))
                .hasSize(warnings);
    }
}
