package tallygate.gateway.admin.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SentRequestTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCurlCommandStartsWithAWarningThatTheShellIgnores(boolean isSigned) {
        SentRequest request = SentRequest.of("1", "POST", "https://shop.example/", List.of(), "{}", isSigned);

        assertThat(request.curl()).containsPattern("\\A: 'Change the URL to a test system[^']* book it twice[.]'\n");
    }

    @ParameterizedTest
    @CsvSource({"'', false", "whsec_c2VjcmV0, true"})
    void aSignedCommandSendsOnlyWithASecret(String secret, boolean isSent) throws Exception {
        SentRequest request = SentRequest.of("1", "POST", "https://shop.example/", List.of(), "{}", true);
        var shell =
                new ProcessBuilder("sh", "-c", "curl() { echo sent; }\n" + request.curl()).redirectErrorStream(true);
        shell.environment().put("WEBHOOK_SECRET", secret);

        String output = new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output.endsWith("sent\n")).as(output).isEqualTo(isSent);
        assertThat(output.contains("WEBHOOK_SECRET")).as(output).isNotEqualTo(isSent);
        assertThat(output.lines()).hasSize(1);
    }
}
