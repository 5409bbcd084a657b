package tallygate.config;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;

/**
 * Single sign-on with OpenID Connect.
 *
 * @param issuerUrl the issuer, and any query that its discovery document needs
 * @param redirectUri exactly as registered with the identity provider
 */
public record OidcConfig(
        URI issuerUrl,
        String clientId,
        Optional<Secret> clientSecret,
        URI redirectUri,
        List<String> scopes,
        String groupsClaim,
        String nameClaim,
        Groups groups) {
    /** The path of the redirect URI. */
    public static final String CALLBACK = "/login/oidc/callback";

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

    /** The groups of each role. The first match wins: admin, operator, finance, viewer. */
    public record Groups(List<String> admin, List<String> operator, List<String> finance, List<String> viewer) {
        public Groups {
            admin = List.copyOf(admin);
            operator = List.copyOf(operator);
            finance = List.copyOf(finance);
            viewer = List.copyOf(viewer);
        }

        boolean isEmpty() {
            return admin.isEmpty() && operator.isEmpty() && finance.isEmpty() && viewer.isEmpty();
        }
    }

    private static final Key<URI> ISSUER =
            Key.of("oidc.issuer", Kinds.serviceUrl()).atRestart();
    private static final Key<String> CLIENT_ID =
            Key.of("oidc.client-id", Kinds.line(255)).atRestart();
    private static final Key<Secret> CLIENT_SECRET =
            Key.optional("oidc.client-secret", Kinds.secret()).atRestart();
    private static final Key<URI> REDIRECT_URI =
            Key.of("oidc.redirect-uri", Kinds.serviceUrl()).atRestart();
    private static final Key<List<String>> SCOPES = Key.of("oidc.scopes", Kinds.list(Kinds.line(100), 1, 20))
            .or("[openid, profile, email]")
            .atRestart();
    private static final Key<String> GROUPS_CLAIM =
            Key.of("oidc.groups-claim", Kinds.line(100)).or("groups").atRestart();
    private static final Key<String> NAME_CLAIM =
            Key.of("oidc.name-claim", Kinds.line(100)).or("preferred_username").atRestart();
    private static final Key<List<String>> ADMINS = groups("admin");
    private static final Key<List<String>> OPERATORS = groups("operator");
    private static final Key<List<String>> FINANCE = groups("finance");
    private static final Key<List<String>> VIEWERS = groups("viewer");

    static final Group GROUP = Group.of(
            "server.management.oidc",
            "oidc.section",
            ISSUER,
            CLIENT_ID,
            CLIENT_SECRET,
            REDIRECT_URI,
            SCOPES,
            GROUPS_CLAIM,
            NAME_CLAIM,
            ADMINS,
            OPERATORS,
            FINANCE,
            VIEWERS);

    public OidcConfig {
        scopes = List.copyOf(scopes);
    }

    public URI issuer() {
        return URI.create(issuerUrl.toString().replaceFirst("\\?.*", ""));
    }

    public URI discoveryUrl() {
        return URI.create(issuerUrl.toString().replaceFirst("/?(\\?|$)", "/.well-known/openid-configuration$1"));
    }

    private static Key<List<String>> groups(String role) {
        return Key.of(role + "-groups", Kinds.list(Kinds.line(255), 0, 100), BilingualText.of("oidc.groups", role))
                .or("[]")
                .atRestart();
    }

    static Optional<OidcConfig> from(Section section) {
        Optional<URI> issuer = section.required(ISSUER);
        Optional<String> client = section.required(CLIENT_ID);
        Optional<Secret> secret = section.optional(CLIENT_SECRET);
        Optional<URI> redirect = section.required(REDIRECT_URI);
        List<String> scopes = section.value(SCOPES);
        String groupsClaim = section.value(GROUPS_CLAIM);
        String nameClaim = section.value(NAME_CLAIM);
        Groups groups = new Groups(
                section.value(ADMINS), section.value(OPERATORS), section.value(FINANCE), section.value(VIEWERS));
        issuer.filter(url -> !isSafe(url)).ifPresent(_ -> reportInsecureUrl(section, "issuer"));
        redirect.filter(url -> !isSafe(url)).ifPresent(_ -> reportInsecureUrl(section, "redirect-uri"));
        redirect.filter(url -> !CALLBACK.equals(url.getRawPath()) || url.getRawQuery() != null)
                .ifPresent(url -> section.problem("redirect-uri", "\"" + url + "\" must end in " + CALLBACK));
        if (!scopes.contains("openid")) {
            section.problem("scopes", scopes + " must include openid");
        }
        if (groups.isEmpty() && section.reading().problems().isEmpty()) {
            section.problem(
                    "viewer-groups",
                    "no group has a role, so nobody could sign in; name groups in admin-groups, operator-groups,"
                            + " finance-groups or viewer-groups");
        }
        return issuer.flatMap(i -> client.flatMap(
                c -> redirect.map(r -> new OidcConfig(i, c, secret, r, scopes, groupsClaim, nameClaim, groups))));
    }

    private static void reportInsecureUrl(Section section, String key) {
        section.problem(key, "must begin with https://; http is allowed only for loopback addresses");
    }

    private static boolean isSafe(URI url) {
        return "https".equals(url.getScheme()) || (url.getHost() != null && LOOPBACK.contains(url.getHost()));
    }
}
