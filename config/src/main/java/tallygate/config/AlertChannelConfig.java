package tallygate.config;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;
import tallygate.config.value.UnfitException;

/**
 * A destination for alerts.
 *
 * @param url the bot, webhook or mail server; secret because it contains a token or password
 * @param secret signs messages, if the service supports it
 * @param from the email sender
 * @param to the email recipients
 * @param tls for a mail server without a password
 * @param mention whom a chat bot mentions in a critical message
 */
public record AlertChannelConfig(
        String name,
        Kind kind,
        Secret url,
        Optional<Secret> secret,
        Severity severity,
        Optional<String> from,
        List<String> to,
        MailTls tls,
        List<Mention> mention) {
    /** The type of service. */
    public enum Kind {
        WEBHOOK,
        SLACK,
        DINGTALK,
        FEISHU,
        WECOM,
        EMAIL
    }

    /** The lowest severity that the channel receives. */
    public enum Severity {
        NOTICE,
        WARNING,
        CRITICAL
    }

    /** What a connection to a mail server without a password needs. */
    public enum MailTls {
        VERIFIED,
        /** Accepts any certificate, or plain text. */
        OPTIONAL
    }

    private static final Key<String> NAME = Key.of("alert-channel.name", Kinds.name());
    private static final Key<Kind> KIND = Key.of("alert-channel.kind", Kinds.choice(Kind.class));
    private static final Key<Secret> URL =
            Key.of("alert-channel.url", BrokerUrl.kind(List.of("https", "http", "smtp", "smtps")));
    private static final Key<Secret> SECRET = Key.optional("alert-channel.secret", Kinds.secret());
    private static final Key<Severity> SEVERITY =
            Key.of("alert-channel.severity", Kinds.choice(Severity.class)).or("warning");
    private static final Key<String> FROM = Key.optional("alert-channel.from", Kinds.line(200));
    private static final Key<List<String>> TO = Key.optional("alert-channel.to", Kinds.list(Kinds.line(200), 1, 50));

    private static final Key<MailTls> TLS = Key.optional("alert-channel.tls", Kinds.choice(MailTls.class));
    private static final Key<List<String>> MENTION =
            Key.optional("alert-channel.mention", Kinds.oneOrMore(Kinds.line(64), 20));

    static final Group GROUP = Group.of(
            "alerts.channels[]", "alert-channel.section", NAME, KIND, URL, SECRET, SEVERITY, FROM, TO, TLS, MENTION);

    public AlertChannelConfig {
        to = List.copyOf(to);
        mention = List.copyOf(mention);
        boolean isMail = kind == Kind.EMAIL;
        new Rules()
                .must(
                        isMail == url.reveal().startsWith("smtp"),
                        isMail
                                ? "must begin with smtp:// or smtps:// for kind email"
                                : "must begin with https:// or http://",
                        "url",
                        "kind")
                .must(
                        !isMail || (from.isPresent() && !to.isEmpty()),
                        "kind email needs from and to",
                        "kind",
                        "from",
                        "to")
                .throwIfBroken();
    }

    static Optional<AlertChannelConfig> from(Section section) {
        Optional<String> name = section.required(NAME);
        Optional<Kind> kind = section.required(KIND);
        Optional<Secret> url = section.required(URL);
        Optional<Secret> secret = section.optional(SECRET);
        Severity severity = section.value(SEVERITY);
        Optional<String> from = section.optional(FROM);
        List<String> to = section.optional(TO).orElse(List.of());
        MailTls tls = section.optional(TLS).orElse(MailTls.OPTIONAL);
        url.ifPresent(given -> NetworkTrust.checkMail(section, URI.create(given.reveal())));
        List<String> people = section.optional(MENTION).orElse(List.of());
        kind.ifPresent(service -> warnAboutUnusableKeys(section, service, secret));
        return section.make(
                () -> name.flatMap(n -> kind.flatMap(k -> url.map(u ->
                        new AlertChannelConfig(n, k, u, secret, severity, from, to, tls, Mention.parse(k, people))))),
                Optional::empty);
    }

    private static void warnAboutUnusableKeys(Section section, Kind kind, Optional<Secret> secret) {
        if (kind != Kind.EMAIL) {
            section.warnUnused("unless kind is email", "from", "to", "tls");
        }
        if (kind == Kind.EMAIL || kind == Kind.SLACK || kind == Kind.WECOM) {
            section.warnUnused("unless kind is webhook, dingtalk or feishu", "secret");
        }
        if (kind == Kind.WEBHOOK && secret.isPresent()) {
            try {
                WebhookSecret.parse(secret.get().reveal());
            } catch (UnfitException _) {
                section.warning(
                        "secret",
                        "should be whsec_ and the base64 of 16 to 128 bytes; alerts that cannot be signed are not"
                                + " sent");
            }
        }
    }
}
