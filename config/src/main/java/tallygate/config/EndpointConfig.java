package tallygate.config;

import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Cidr;
import tallygate.config.value.Size;
import tallygate.config.value.UnfitException;

/**
 * A URL that a provider calls.
 *
 * @param name the last part of {@code /callbacks/NAME}
 * @param account the scope of event ids
 * @param formerly accounts whose tasks this endpoint has taken over
 * @param opened when the gateway took the account over: a {@link LocalDate} or an {@link OffsetDateTime}
 * @param path an additional path, exactly as registered with the provider
 * @param credentials validated by the provider definition
 * @param allowFrom empty allows all addresses
 * @param clientNames empty if no client certificate is required
 * @param replayWindow overrides the provider's timestamp tolerance
 * @param bodyBytesMax lowers the listener's body limit
 * @param isProduction the gateway's {@code mode} is production
 */
public record EndpointConfig(
        String name,
        String provider,
        String account,
        List<String> formerly,
        Optional<Temporal> opened,
        Optional<String> path,
        String route,
        List<String> additionalRoutes,
        EndpointCredentials credentials,
        List<Cidr> allowFrom,
        List<String> clientNames,
        Optional<Duration> replayWindow,
        Optional<Size> bodyBytesMax,
        boolean isProduction) {
    private static final Key<String> NAME = Key.of("endpoint.name", Kinds.name());
    private static final Key<String> PROVIDER = Key.of("endpoint.provider", Kinds.name());
    private static final Key<String> ACCOUNT = Key.optional("endpoint.account", Kinds.name());
    private static final Key<List<String>> FORMERLY =
            Key.of("endpoint.formerly", Kinds.list(Kinds.name(), 0, 20)).or("[]");
    private static final Key<Temporal> OPENED = Key.optional(
            "endpoint.opened",
            Kinds.text(
                    EndpointConfig::parseOpening,
                    Temporal::toString,
                    BilingualText.of("endpoint.opened.format"),
                    "^[0-9]{4}-[0-9]{2}-[0-9]{2}([T ].+)?$"));
    private static final Key<String> PATH = Key.optional("endpoint.path", AliasPath.KIND);
    private static final Key<String> ROUTE = Key.of("endpoint.route", Kinds.name());
    private static final Key<List<String>> ADDITIONAL_ROUTES = Key.of(
                    "endpoint.additional-routes", Kinds.list(Kinds.name(), 0, 16))
            .or("[]");
    private static final Key<List<Cidr>> ALLOW_FROM =
            Key.of("endpoint.allow-from", Kinds.cidrs()).or("[]");
    private static final Key<List<String>> CLIENT_NAMES =
            Key.of("endpoint.client-names", Kinds.list(Kinds.line(255), 0, 100)).or("[]");
    private static final Key<Duration> REPLAY_WINDOW =
            Key.optional("endpoint.replay-window", Kinds.duration("1s", "30d"));

    private static final Key<Size> BODY_BYTES_MAX = Key.of("endpoint.body-bytes-max", Kinds.size("1KiB", "1GiB"))
            .orAbsent(BilingualText.same("server.callbacks.limits.body-bytes-max"));

    static final Group GROUP = Group.of(
                    "endpoints[]",
                    "endpoint.section",
                    NAME,
                    PROVIDER,
                    ACCOUNT,
                    FORMERLY,
                    OPENED,
                    PATH,
                    ROUTE,
                    ADDITIONAL_ROUTES,
                    ALLOW_FROM,
                    CLIENT_NAMES,
                    REPLAY_WINDOW,
                    BODY_BYTES_MAX)
            .open();

    public EndpointConfig {
        additionalRoutes = List.copyOf(additionalRoutes);
        formerly = List.copyOf(formerly);
        allowFrom = List.copyOf(allowFrom);
        clientNames = List.copyOf(clientNames);
        if (name.isEmpty() || provider.isEmpty() || account.isEmpty() || route.isEmpty()) {
            throw new IllegalArgumentException("an endpoint needs name, provider, account and route");
        }
    }

    private static Temporal parseOpening(String text) {
        try {
            String iso = text.replace(' ', 'T');
            return iso.contains("T") ? OffsetDateTime.parse(iso) : LocalDate.parse(iso);
        } catch (DateTimeParseException _) {
            throw new UnfitException("is neither a date nor a time with its offset");
        }
    }

    static Optional<EndpointConfig> from(Section section, Mode mode) {
        Optional<String> name = section.required(NAME);
        Optional<String> provider = section.required(PROVIDER);
        Optional<String> route = section.required(ROUTE);
        List<String> additionalRoutes = section.value(ADDITIONAL_ROUTES);
        String account = section.optional(ACCOUNT, () -> name.orElse("?"));
        List<String> formerly = section.value(FORMERLY);
        Optional<Temporal> opened = section.optional(OPENED);
        Optional<String> path = section.optional(PATH);
        EndpointCredentials credentials = new CredentialReader(section).read(mode);
        List<Cidr> allowFrom = section.value(ALLOW_FROM);
        List<String> clientNames = section.value(CLIENT_NAMES);
        Optional<Duration> replayWindow = section.optional(REPLAY_WINDOW);
        Optional<Size> bodyBytesMax = section.optional(BODY_BYTES_MAX);
        if (name.isEmpty() || provider.isEmpty() || route.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new EndpointConfig(
                name.get(),
                provider.get(),
                account,
                formerly,
                opened,
                path,
                route.get(),
                additionalRoutes,
                credentials,
                allowFrom,
                clientNames,
                replayWindow,
                bodyBytesMax,
                mode == Mode.PRODUCTION));
    }

    public boolean feeds(String routeName) {
        return route.equals(routeName) || additionalRoutes.contains(routeName);
    }
}
