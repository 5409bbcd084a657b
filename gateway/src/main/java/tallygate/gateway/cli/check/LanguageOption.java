package tallygate.gateway.cli.check;

import java.util.Optional;
import picocli.CommandLine.Option;
import tallygate.config.AlertsConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.text.Language;
import tallygate.gateway.cli.support.Terminal;

/**
 * The language of a report: {@code --lang}, then {@code TALLYGATE_LANG}, then Chinese if the locale or the alerts use
 * it.
 */
final class LanguageOption {
    @Option(names = "--lang", paramLabel = "LANG")
    private Optional<AlertsConfig.Language> chosen = Optional.empty();

    Language resolve(GatewayConfig config) {
        if (chosen.isPresent()) {
            return chosen.get() == AlertsConfig.Language.ZH ? Language.CHINESE : Language.ENGLISH;
        }
        return System.getenv("TALLYGATE_LANG") == null && config.alerts().language() == AlertsConfig.Language.ZH
                ? Language.CHINESE
                : Terminal.language();
    }
}
