package tallygate.gateway.admin.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentRequestTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCurlCommandStartsWithAWarningThatTheShellIgnores(boolean isSigned) {
        SentRequest request = SentRequest.of("1", "POST", "https://shop.example/", List.of(), "{}", isSigned);

        assertThat(request.curl()).containsPattern("\\A: 'Change the URL to a test system[^']* book it twice[.]'\n");
    }
}
