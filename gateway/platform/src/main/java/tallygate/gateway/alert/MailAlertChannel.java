package tallygate.gateway.alert;

import jakarta.mail.Address;
import jakarta.mail.Authenticator;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;

/** Alerts by e-mail. */
public final class MailAlertChannel implements AlertChannel {
    private static final Logger log = LoggerFactory.getLogger(MailAlertChannel.class);
    private static final String TIMEOUT_MILLIS = "10000";
    private static final int SUBMISSION_PORT = 587;
    private static final int TLS_PORT = 465;
    private static final Pattern REFUSAL_CODE = Pattern.compile("[45]\\d\\d\\b");
    private static final Pattern AUTHORITY = Pattern.compile("(?:(?<login>.*)@)?(?<host>.+?)(?::(?<port>\\d+))?");

    private final Settings settings;
    private final AlertText text;
    private final InstantSource clock;

    /** Those who have got {@link #lastMessage}, and are left out of its retry. */
    private final Set<Address> reached = new HashSet<>();

    private @Nullable UUID lastMessage;

    /**
     * @param server {@code smtp://user:password@host:587} (STARTTLS if offered, and required with a password) or
     *     {@code smtps://…:465}
     * @param requiresTls with a valid certificate, even without a password
     */
    public record Settings(
            String name, Alert.Severity minSeverity, URI server, String from, List<String> to, boolean requiresTls) {
        public Settings {
            to = List.copyOf(to);
        }

        @Override
        public String toString() {
            return "Settings[" + name + "]";
        }
    }

    public MailAlertChannel(Settings settings, AlertText text, InstantSource clock) {
        this.settings = settings;
        this.text = text;
        this.clock = clock;
    }

    @Override
    public String name() {
        return settings.name();
    }

    @Override
    public Alert.Severity minSeverity() {
        return settings.minSeverity();
    }

    @Override
    public synchronized SendResult send(AlertMessage message) {
        if (!message.id().equals(lastMessage)) {
            lastMessage = message.id();
            reached.clear();
        }
        try {
            Session session = session();
            MimeMessage mail = new MimeMessage(session);
            mail.setFrom(address(settings.from()));
            for (String to : settings.to()) {
                mail.addRecipient(Message.RecipientType.TO, address(to));
            }
            mail.setSubject(text.title(message), StandardCharsets.UTF_8.name());
            mail.setText(text.body(message), StandardCharsets.UTF_8.name());
            mail.setSentDate(Date.from(clock.instant()));
            mail.saveChanges();
            Address[] rest = Stream.of(mail.getAllRecipients())
                    .filter(to -> !reached.contains(to))
                    .toArray(Address[]::new);
            try (Transport transport = connect(session)) {
                transport.sendMessage(mail, rest);
            }
            reached.clear();
            return new SendResult.Delivered();
        } catch (MessagingException | UnsupportedEncodingException e) {
            if (e instanceof SendFailedException partial) {
                reached.addAll(listOf(partial.getValidSentAddresses()));
                // The server has refused the others for good.
                if (!reached.isEmpty()
                        && listOf(partial.getValidUnsentAddresses()).isEmpty()) {
                    log.warn(
                            "channel={} the mail server accepted only {} of {} recipients; check the channel's to",
                            settings.name(),
                            reached.size(),
                            settings.to().size());
                    reached.clear();
                    return new SendResult.Delivered();
                }
            }
            return new SendResult.Failed(Sentence.verbatim("mail delivery failed: " + describe(e)));
        }
    }

    /** The constructor for a whole address takes the name as encoded already. */
    private static InternetAddress address(String text) throws MessagingException, UnsupportedEncodingException {
        var parsed = new InternetAddress(text);
        return new InternetAddress(parsed.getAddress(), parsed.getPersonal(), StandardCharsets.UTF_8.name());
    }

    private static List<Address> listOf(Address @Nullable [] addresses) {
        return addresses == null ? List.of() : List.of(addresses);
    }

    /** An exception's message is the server's reply, which may contain addresses. Only its code is shown. */
    private static String describe(Exception failure) {
        return Stream.of(failure, failure.getCause())
                .filter(Objects::nonNull)
                .map(each -> {
                    Matcher reply = REFUSAL_CODE.matcher(String.valueOf(each.getMessage()));
                    return each.getClass().getSimpleName() + (reply.lookingAt() ? " " + reply.group() : "");
                })
                .collect(Collectors.joining(", "));
    }

    /** Where TLS is optional, a relay whose TLS is broken is tried again without it, as mail servers do. */
    private static Transport connect(Session session) throws MessagingException {
        Transport transport = session.getTransport("smtp");
        try {
            transport.connect();
            return transport;
        } catch (MessagingException e) {
            if (session.getProperty("mail.smtp.starttls.enable") == null
                    || session.getProperty("mail.smtp.starttls.required") != null) {
                throw e;
            }
            session.getProperties().remove("mail.smtp.starttls.enable");
            return connect(session);
        }
    }

    private Session session() {
        // URI.getHost() is null for names with an underscore, which Docker Compose allows.
        Matcher server = AUTHORITY.matcher(settings.server().getAuthority());
        if (!server.matches()) {
            throw new IllegalArgumentException("the mail URL has no host");
        }
        boolean isTls = "smtps".equals(settings.server().getScheme());
        int defaultPort = isTls ? TLS_PORT : SUBMISSION_PORT;
        int port = server.group("port") == null ? defaultPort : Integer.parseInt(server.group("port"));
        Properties properties = new Properties();
        // Implicit TLS is an option of the smtp provider.
        String prefix = "mail.smtp.";
        properties.setProperty(prefix + "ssl.enable", Boolean.toString(isTls));
        properties.setProperty(prefix + "socketFactory.fallback", "false");
        properties.setProperty(prefix + "host", server.group("host"));
        properties.setProperty(prefix + "port", Integer.toString(port));
        properties.setProperty(prefix + "connectiontimeout", TIMEOUT_MILLIS);
        properties.setProperty(prefix + "timeout", TIMEOUT_MILLIS);
        properties.setProperty(prefix + "writetimeout", TIMEOUT_MILLIS);
        properties.setProperty(prefix + "sendpartial", "true");
        properties.setProperty(prefix + "ssl.checkserveridentity", "true");
        String login = server.group("login");
        if (!isTls) {
            properties.setProperty(prefix + "starttls.enable", "true");
            if (login != null || settings.requiresTls()) {
                properties.setProperty(prefix + "starttls.required", "true");
            } else {
                // Opportunistic TLS (RFC 7435): the alternative is plain text, so a relay's self-signed
                // certificate must not stop alerts.
                properties.setProperty(prefix + "ssl.trust", "*");
                properties.setProperty(prefix + "ssl.checkserveridentity", "false");
            }
        }
        if (login == null) {
            return Session.getInstance(properties);
        }
        properties.setProperty(prefix + "auth", "true");
        String[] parts = login.split(":", 2);
        var credentials = new PasswordAuthentication(parts[0], parts.length > 1 ? parts[1] : "");
        return Session.getInstance(properties, new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return credentials;
            }
        });
    }
}
