package tallygate.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tallygate.gateway.admin.AdminRig.body;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.stepped.CapturedLog;
import tallygate.signature.Header;

/** Every way in against every way of losing a right. The right is taken on one node, and tried on another. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("mysql")
class AccessRemovalTest {
    private enum Way {
        /** With the password, or at the provider; as an admin. */
        SIGN_IN,
        /** An open session, as an admin. */
        SESSION,
        TOKEN,
        TOKEN_OF_A_TOKEN,
        READ_TOKEN,
        SHOP_TOKEN,
        /** A colleague approves the user's request, which needs {@code operate}. */
        REQUEST,
        REQUEST_OF_A_TOKEN,
        /** Stored by a version before 0.11.0, and so with its maker's name only. */
        OLD_REQUEST,
        OLD_REQUEST_OF_A_TOKEN
    }

    enum Loss {
        NONE(false, Way.values()),
        DISABLED(false, Way.SHOP_TOKEN),
        DISABLED_IN_THE_CONSOLE(false, Way.SHOP_TOKEN),
        DISABLED_AND_ENABLED(false, Way.SIGN_IN, Way.SHOP_TOKEN, Way.REQUEST, Way.OLD_REQUEST),
        MADE_OPERATOR(false, Way.READ_TOKEN, Way.SHOP_TOKEN, Way.REQUEST, Way.OLD_REQUEST),
        MADE_FINANCE(false, Way.READ_TOKEN, Way.SHOP_TOKEN),
        MADE_VIEWER_IN_THE_CONSOLE(false, Way.READ_TOKEN, Way.SHOP_TOKEN),
        RESET(
                false,
                Way.TOKEN,
                Way.TOKEN_OF_A_TOKEN,
                Way.READ_TOKEN,
                Way.SHOP_TOKEN,
                Way.REQUEST,
                Way.REQUEST_OF_A_TOKEN,
                Way.OLD_REQUEST,
                Way.OLD_REQUEST_OF_A_TOKEN),
        RESET_WITH_TOKENS(false, Way.REQUEST, Way.OLD_REQUEST),
        SSO_NONE(true, Way.values()),
        SSO_GETS_THE_ROLE_BACK(true, Way.values()),
        SSO_SIGNED_OUT_AND_WITHOUT_A_ROLE(true, Way.TOKEN, Way.TOKEN_OF_A_TOKEN, Way.READ_TOKEN, Way.SHOP_TOKEN),
        SSO_DISABLED(true, Way.SHOP_TOKEN),
        SSO_SIGNS_IN_AS_VIEWER(true, Way.READ_TOKEN, Way.SHOP_TOKEN),
        SSO_CONFIRMS_AS_VIEWER(true, Way.READ_TOKEN, Way.SHOP_TOKEN),
        SSO_FAILS_TO_CONFIRM_AS_VIEWER(true, Way.READ_TOKEN, Way.SHOP_TOKEN),
        SSO_SIGNS_IN_WITHOUT_A_ROLE(true, Way.TOKEN, Way.TOKEN_OF_A_TOKEN, Way.READ_TOKEN, Way.SHOP_TOKEN),
        SSO_CONFIRMS_WITHOUT_A_ROLE(true, Way.TOKEN, Way.TOKEN_OF_A_TOKEN, Way.READ_TOKEN, Way.SHOP_TOKEN);

        private final boolean isSso;

        @SuppressWarnings("ImmutableEnumChecker") // Set.of
        private final Set<Way> left;

        Loss(boolean isSso, Way... left) {
            this.isSso = isSso;
            this.left = Set.of(left);
        }
    }

    /** Sends JSON to the API as one caller. */
    private interface Client {
        HttpReply post(String path, String json);
    }

    private final OidcFixture scene = new OidcFixture();
    private final FakeProvider provider = scene.provider;
    private final AdminRig rig = scene.rig;
    private final AdminRig other = new AdminRig("", scene.database);
    private Browser boss;
    private int tasks;

    @BeforeEach
    void empty() {
        Stream.of("user_account", "user_session", "api_token", "approval", "audit_log")
                .forEach(table -> rig.change("DELETE FROM " + table));
        // Refills the callers' rate limits.
        List.of(rig, other).forEach(node -> node.advanceClock(Duration.ofMinutes(1)));
        provider.behave();
        provider.groups = List.of("payments-admins");
        boss = rig.signIn("boss", Role.ADMIN);
    }

    @AfterAll
    void close() {
        other.close();
        scene.close();
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheWaysWithinTheNewRightsAreLeft(Loss loss) throws IOException {
        ProviderBrowser sso = new ProviderBrowser(rig, provider);
        if (loss.isSso) {
            sso.signIn("/login/oidc");
        }
        String first =
                loss.isSso ? sso.session() : rig.signIn("lin", Role.ADMIN).cookie();
        Client lin = inSession(first);
        String token = token(lin, "script", "users", "operate");
        String child = token(withToken(token), "child", "users");
        String reader = token(lin, "reader", "read");
        String shop = token(lin, "till", "shop");
        long own = request(lin);
        long scripted = request(withToken(token));
        long old = request(lin);
        long oldScripted = request(withToken(token));
        rig.change("UPDATE approval SET maker_user = NULL, maker_token = NULL WHERE id >= ?", old);

        lose(loss, sso);

        // A confirmation changes the cookie.
        String cookie = loss.isSso ? sso.session() : first;
        Map<Way, BooleanSupplier> ways = new EnumMap<>(Way.class);
        ways.put(Way.SIGN_IN, () -> isAdmin(signIn(loss.isSso)));
        ways.put(Way.TOKEN, () -> admits(token, "/api/v1/users"));
        ways.put(Way.TOKEN_OF_A_TOKEN, () -> admits(child, "/api/v1/users"));
        ways.put(Way.READ_TOKEN, () -> admits(reader, "/api/v1/tasks"));
        ways.put(Way.SHOP_TOKEN, () -> admits(shop, "/api/v1/order?orderId=A"));
        ways.put(Way.REQUEST, () -> isApproved(own));
        ways.put(Way.REQUEST_OF_A_TOKEN, () -> isApproved(scripted));
        ways.put(Way.OLD_REQUEST, () -> isApproved(old));
        ways.put(Way.OLD_REQUEST_OF_A_TOKEN, () -> isApproved(oldScripted));
        ways.put(Way.SESSION, () -> isAdmin(cookie));
        // The sign-in comes last, since it tells the gateway the provider's groups.
        assertThat(List.of(Way.values()).reversed().stream()
                        .filter(way -> ways.get(way).getAsBoolean())
                        .toList())
                .containsExactlyInAnyOrderElementsOf(loss.left);
    }

    private boolean isApproved(long request) {
        boolean isOffered = body(boss.get("/approvals/" + request)).contains("/agree");
        assertThat(approve(boss.cookie(), request))
                .as("approving, which the console offers: %s", isOffered)
                .isEqualTo(isOffered ? 204 : 409);
        return isOffered;
    }

    private void lose(Loss loss, ProviderBrowser sso) {
        switch (loss) {
            case NONE, SSO_NONE -> {}
            case DISABLED, SSO_DISABLED -> disable("lin");
            case DISABLED_IN_THE_CONSOLE -> boss.press(boss.form("/users/lin", "Disable"));
            case DISABLED_AND_ENABLED -> {
                disable("lin");
                rig.api("POST", "/api/v1/users/lin/enable", "{}");
            }
            case MADE_OPERATOR -> setRole("operator");
            case MADE_FINANCE -> setRole("finance");
            case MADE_VIEWER_IN_THE_CONSOLE ->
                boss.post("/users/lin/role", Map.of("role", "viewer", "reason", "moved"));
            case RESET -> rig.api("POST", "/api/v1/users/lin/reset", "{}");
            case RESET_WITH_TOKENS -> rig.api("POST", "/api/v1/users/lin/reset?withTokens=true", "{}");
            case SSO_GETS_THE_ROLE_BACK -> {
                returnWith("canteen", new ProviderBrowser(rig, provider), "/login/oidc");
                returnWith("payments-admins", sso, "/login/oidc");
            }
            case SSO_SIGNED_OUT_AND_WITHOUT_A_ROLE -> {
                rig.change("DELETE s FROM user_session s JOIN user_account u ON u.id = s.user_id WHERE u.name = 'lin'");
                returnWith("canteen", sso, "/login/oidc");
            }
            case SSO_SIGNS_IN_AS_VIEWER -> returnWith("auditors", new ProviderBrowser(rig, provider), "/login/oidc");
            case SSO_CONFIRMS_AS_VIEWER -> returnWith("auditors", sso, "/confirm/oidc");
            case SSO_FAILS_TO_CONFIRM_AS_VIEWER -> {
                provider.claims = claims -> claims.claim("auth_time", 1);
                returnWith("auditors", sso, "/confirm/oidc");
            }
            case SSO_SIGNS_IN_WITHOUT_A_ROLE ->
                returnWith("canteen", new ProviderBrowser(rig, provider), "/login/oidc");
            case SSO_CONFIRMS_WITHOUT_A_ROLE -> returnWith("canteen", sso, "/confirm/oidc");
        }
    }

    private void returnWith(String group, ProviderBrowser browser, String path) {
        provider.groups = List.of(group);
        browser.signIn(path);
    }

    @Test
    void theConsoleNamesTheTokensBeforeAndAfter() throws IOException {
        Client lin = inSession(rig.signIn("lin", Role.ADMIN).cookie());
        token(lin, "deploy", "configure");
        token(lin, "reports", "audit");
        token(lin, "till", "shop");

        assertThat(body(boss.get("/users"))).contains("Disable…").doesNotContain("/users/lin/disable");
        assertThat(withoutIds(body(boss.get("/users/lin"))))
                .contains(
                        "As viewer: These tokens will be revoked: deploy, reports. These shop tokens stay valid until"
                                + " you replace them: till.",
                        "As operator / finance: These tokens will be revoked: deploy. These shop",
                        "cannot sign in. These tokens will be revoked: deploy, reports.");
        assertThat(withoutIds(boss.press(boss.form("/users/lin", "Disable"))))
                .isEqualTo("/users: User lin is disabled. Revoked tokens: deploy, reports. These shop tokens stay valid"
                        + " until you replace them: till.");
    }

    @Test
    void anOldTokenThatAColleagueMayHaveMadeIsNamedButStays() throws IOException {
        Client lin = inSession(rig.signIn("lin", Role.ADMIN).cookie());
        String ci = token(lin, "ci", "users");
        String early = token(withToken(ci), "early", "read");
        String bossCi = token(inSession(boss.cookie()), "ci", "users");
        String unclear = token(withToken(ci), "unclear", "read");
        rig.change("UPDATE api_token SET maker_token = NULL");
        String late = token(withToken(ci), "late", "read");
        String ofBoss = token(withToken(bossCi), "of-boss", "read");
        token(lin, "till", "shop");

        var named = PlainJson.MAPPER.readTree(disable("lin").body());

        assertThat(named.path("revokedTokens").findValuesAsText("name")).containsExactly("ci", "early", "late");
        assertThat(named.path("ambiguousTokens").findValuesAsText("name")).containsExactly("unclear");
        assertThat(named.path("shopTokens").findValuesAsText("name")).containsExactly("till");
        assertThat(Stream.of(early, late, unclear, ofBoss).map(one -> admits(one, "/api/v1/tasks")))
                .containsExactly(false, false, true, true);
    }

    @Test
    void aChangeThatAffectsNoTokenHasNoBodyAndAPromotionRevokesNothing() throws IOException {
        String left = token(inSession(rig.signIn("lin", Role.ADMIN).cookie()), "left", "users");
        rig.change("UPDATE user_account SET role = 'viewer' WHERE name = 'lin'");

        assertThat(setRole("operator").status()).isEqualTo(204);
        assertThat(disable("boss").status()).isEqualTo(204);
        assertThat(admits(left, "/api/v1/users")).isTrue();
    }

    @Test
    void aDemotionByTheProviderNeedsAttentionUntilItsTokensAreReplaced() throws IOException {
        Client lin = inSession(signIn(true));
        token(lin, "deploy", "configure");
        token(lin, "till", "shop");
        provider.groups = List.of("auditors");
        var viewer = new ProviderBrowser(rig, provider);
        viewer.signIn("/login/oidc");

        assertThat(withoutIds(body(boss.get("/alerts")))).contains("Revoked tokens: deploy. Still valid: till.");
        assertThat(body(viewer.get("/alerts"))).doesNotContain("demoted");

        rig.change(
                "UPDATE api_token SET notice_at = notice_at - INTERVAL 1 SECOND, revoked_at = revoked_at - INTERVAL 1"
                        + " SECOND");
        token(inSession(boss.cookie()), "deploy", "configure");
        assertThat(body(boss.get("/alerts"))).contains("Tokens of a demoted user: 1");
        rig.change("UPDATE api_token SET notice_at = notice_at - INTERVAL 7 DAY");
        assertThat(body(boss.get("/alerts"))).doesNotContain("demoted");
    }

    @Test
    void theTokensOfAUserWithoutARoleNeedAttention() throws IOException {
        token(inSession(signIn(true)), "deploy", "configure");

        returnWith("canteen", new ProviderBrowser(rig, provider), "/login/oidc");

        assertThat(withoutIds(body(boss.get("/alerts")))).contains("Still valid: deploy.");
    }

    @Test
    void aSingleSignOnUserIsOfferedNoPasswordReset() throws IOException {
        signIn(true);

        rig.signIn("paul", Role.VIEWER);
        assertThat(body(boss.get("/users"))).contains("/users/paul/reset").doesNotContain("/users/lin/reset");
    }

    /** The request was authenticated, and then waited for the disabling's lock. */
    @Test
    void aRequestThatOverlapsTheDisablingChangesNobodysAccess() throws IOException {
        token(inSession(rig.signIn("lin", Role.ADMIN).cookie()), "script", "users");
        IdentityStore users = other.stores().identity();
        TokenStore tokens = other.stores().tokens();
        long lin = users.user("lin").orElseThrow().id();
        long script = tokens.tokens().getFirst().id();
        disable("lin");

        for (Actor actor : List.of(
                new Actor("lin", "here", OptionalLong.of(lin), OptionalLong.empty()),
                new Actor("token:script", "here", OptionalLong.empty(), OptionalLong.of(script)))) {
            List<ThrowingCallable> changes = List.of(
                    () -> users.disabled(lin, false, actor, ""),
                    () -> users.role(lin, Role.VIEWER, actor, ""),
                    () -> users.resetPassword(lin, "hash", false, actor),
                    () -> users.add(new IdentityStore.NewUser("spare", Role.ADMIN, "hash", true), actor),
                    () -> tokens.revoke(script, Optional.empty(), actor),
                    () -> tokens.add(
                            new TokenStore.NewToken("spare", EnumSet.of(Permission.USERS), "digest", Optional.empty()),
                            actor));
            changes.forEach(change -> assertThatThrownBy(change)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("taken away"));
        }
    }

    @Test
    void aTokenNameThatBothHaveUsedBlocksOnlyAnOldRequest() throws IOException {
        String cookie = rig.signIn("lin", Role.ADMIN).cookie();
        token(inSession(boss.cookie()), "ci", "operate");
        String ci = token(inSession(cookie), "ci", "operate");
        long old = request(withToken(ci));
        rig.change("UPDATE approval SET maker_token = NULL");
        long fresh = request(withToken(ci));

        assertThat(List.of(approve(cookie, old), approve(boss.cookie(), old), approve(cookie, fresh)))
                .containsOnly(403);
        assertThat(approve(boss.cookie(), fresh)).isEqualTo(204);
    }

    @Test
    void aOneTimePasswordExpiresAfterAWeekWhateverElseChanges() throws IOException {
        String once = secret(rig.api("POST", "/api/v1/users", "{\"name\":\"lin\",\"role\":\"admin\"}"));
        rig.change("UPDATE user_account SET one_time_since = one_time_since - INTERVAL 6 DAY");
        assertThat(new Browser(other).signIn("lin", once).status()).isEqualTo(303);

        rig.change("UPDATE user_account SET one_time_since = one_time_since - INTERVAL 25 HOUR");
        setRole("operator");
        try (var log = new CapturedLog()) {
            assertThat(new Browser(other).signIn("lin", once).status()).isEqualTo(401);
            assertThat(log.text()).contains("tallygate user reset lin").doesNotContain(once);
        }
        String renewed = secret(rig.api("POST", "/api/v1/users/lin/reset", "{}"));
        assertThat(new Browser(other).signIn("lin", renewed).status()).isEqualTo(303);
    }

    private static String withoutIds(String text) {
        return text.replaceAll(" \\(\\d+\\)", "");
    }

    private HttpReply disable(String name) {
        return rig.api("POST", "/api/v1/users/" + name + "/disable", "{}");
    }

    private HttpReply setRole(String role) {
        return rig.api("POST", "/api/v1/users/lin/role", "{\"role\":\"" + role + "\",\"reason\":\"moved\"}");
    }

    /** Returns the cookie, which is empty after a refusal. */
    private String signIn(boolean isSso) {
        if (isSso) {
            var browser = new ProviderBrowser(rig, provider);
            browser.signIn("/login/oidc");
            return browser.session();
        }
        var browser = new Browser(other);
        browser.signIn("lin", "correct horse battery");
        return browser.cookie();
    }

    private boolean isAdmin(String cookie) {
        return other.send("GET", "/api/v1/users", "", new Header("Cookie", "tallygate=" + cookie))
                        .status()
                == 200;
    }

    private boolean admits(String token, String path) {
        return other.apiAs(token, "GET", path, "").status() != 401;
    }

    private Client inSession(String cookie) {
        return (path, json) -> other.send(
                "POST",
                path,
                json,
                new Header("Cookie", "tallygate=" + cookie),
                new Header("X-Form-Token", Secrets.formToken(cookie)),
                new Header("Content-Type", "application/json"));
    }

    private Client withToken(String token) {
        return (path, json) -> other.apiAs(token, "POST", path, json);
    }

    private static String token(Client maker, String name, String... permissions) throws IOException {
        return secret(maker.post(
                "/api/v1/tokens",
                PlainJson.MAPPER.writeValueAsString(Map.of("name", name, "permissions", permissions))));
    }

    private static String secret(HttpReply reply) throws IOException {
        assertThat(reply.status()).as(body(reply)).isBetween(200, 201);
        return PlainJson.MAPPER.readTree(reply.body()).path("secret").asText();
    }

    /** Requests the erasure of a new delivery's payload, and returns the approval's id. */
    private long request(Client requester) throws IOException {
        var task = rig.task("evt-" + ++tasks);
        rig.change("UPDATE async_task SET status = 2 WHERE id = ?", task.value());
        HttpReply reply = requester.post("/api/v1/tasks/" + task + "/erase", "{\"reason\":\"asked for\"}");
        assertThat(reply.status()).as(body(reply)).isEqualTo(202);
        return PlainJson.MAPPER.readTree(reply.body()).path("approval").asLong();
    }

    private int approve(String cookie, long request) {
        return inSession(cookie)
                .post("/api/v1/approvals/" + request + "/agree", "{}")
                .status();
    }
}
