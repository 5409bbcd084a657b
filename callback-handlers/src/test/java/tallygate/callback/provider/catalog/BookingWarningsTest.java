package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.Credentials;

class BookingWarningsTest {
    @Test
    void everyWarningNamesItsKeyInChineseToo() {
        Providers providers = Providers.builtIn();
        assertThat(providers.names().stream()
                        .flatMap(name -> providers.named(name).stream())
                        .flatMap(provider ->
                                BookingSettings.check(provider, new Credentials(Map.of()), new ArrayList<>()).stream()))
                .anyMatch(warning -> warning.startsWith("app-id is not set"))
                .allSatisfy(warning -> assertThat(BookingSettings.translate(warning, Locale.SIMPLIFIED_CHINESE))
                        .startsWith("未设置 " + warning.substring(0, warning.indexOf(' '))));
    }
}
