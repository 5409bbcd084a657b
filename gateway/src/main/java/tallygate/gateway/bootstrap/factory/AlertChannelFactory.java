package tallygate.gateway.bootstrap.factory;

import java.net.URI;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import tallygate.callback.outbound.Outbound;
import tallygate.config.AlertChannelConfig;
import tallygate.config.AlertsConfig;
import tallygate.config.text.Language;
import tallygate.config.value.Secret;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertChannel;
import tallygate.gateway.alert.AlertText;
import tallygate.gateway.alert.ChatKind;
import tallygate.gateway.alert.HttpAlertChannel;
import tallygate.gateway.alert.MailAlertChannel;
import tallygate.gateway.node.ProcessInfo;

/** Builds the configured alert channels. */
public final class AlertChannelFactory {
    private AlertChannelFactory() {}

    public static List<AlertChannel> channels(AlertsConfig config, Outbound outbound, Clock clock) {
        var text = new AlertText(
                ProcessInfo.nodeName(),
                config.consoleUrl(),
                config.language() == AlertsConfig.Language.ZH ? Language.CHINESE : Language.ENGLISH,
                ZoneId.systemDefault());
        return config.channels().stream()
                .map(channel -> channel(channel, text, outbound, clock))
                .toList();
    }

    private static AlertChannel channel(AlertChannelConfig channel, AlertText text, Outbound outbound, Clock clock) {
        Alert.Severity minSeverity = Alert.Severity.valueOf(channel.severity().name());
        URI url = URI.create(channel.url().reveal());
        if (channel.kind() == AlertChannelConfig.Kind.EMAIL) {
            var channelSettings = new MailAlertChannel.Settings(
                    channel.name(),
                    minSeverity,
                    url,
                    channel.from().orElseThrow(),
                    channel.to(),
                    channel.tls() == AlertChannelConfig.MailTls.VERIFIED);
            return new MailAlertChannel(channelSettings, text, clock);
        }
        String secret = channel.secret().map(Secret::reveal).orElse("");
        return new HttpAlertChannel(
                new HttpAlertChannel.Settings(channel.name(), minSeverity, url, secret, channel.mention()),
                chat(channel.kind()),
                text,
                outbound,
                clock);
    }

    private static Optional<ChatKind> chat(AlertChannelConfig.Kind kind) {
        return switch (kind) {
            case WEBHOOK, EMAIL -> Optional.empty();
            case SLACK -> Optional.of(ChatKind.SLACK);
            case DINGTALK -> Optional.of(ChatKind.DINGTALK);
            case FEISHU -> Optional.of(ChatKind.FEISHU);
            case WECOM -> Optional.of(ChatKind.WECOM);
        };
    }
}
