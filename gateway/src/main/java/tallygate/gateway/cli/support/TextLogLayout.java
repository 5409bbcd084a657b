package tallygate.gateway.cli.support;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import tallygate.gateway.privacy.DisplayText;

/**
 * Log lines for a terminal. Control characters are escaped and continuation lines indented, so input cannot forge an
 * entry.
 */
public final class TextLogLayout extends LayoutBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Override
    public String doLayout(ILoggingEvent event) {
        var line = new StringBuilder(
                "%s %-5s %s".formatted(TIME.format(event.getInstant()), event.getLevel(), event.getFormattedMessage()));
        event.getMDCPropertyMap()
                .forEach(
                        (key, value) -> line.append(' ').append(key).append('=').append(value));
        if (event.getThrowableProxy() != null) {
            line.append('\n')
                    .append(ThrowableProxyUtil.asString(event.getThrowableProxy())
                            .stripTrailing());
        }
        return DisplayText.text(line.toString()).replace("\n", "\n    ") + "\n";
    }
}
