package tallygate.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tallygate.gateway.admin.AdminRig.body;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.IdentityStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.Secrets;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.identity.User;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.runtime.StoreException;

/** What a reset and a revocation say and do about the tokens and users that were made with the password or token. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("mysql")
class LeakedAccessTest {
    private final AdminRig rig = new AdminRig();
    private final IdentityStore users = rig.stores().identity();
    private final Map<String, Long> ids = new HashMap<>();
    private Browser boss;

    /** Each token's value is its name. */
    @BeforeEach
    void leak() {
        Stream.of("user_account", "user_session", "api_token", "audit_log")
                .forEach(table -> rig.change("DELETE FROM " + table));
        ids.clear();
        rig.advanceClock(Duration.ofMinutes(1));
        boss = rig.signIn("boss", Role.ADMIN);
        rig.signIn("lin", Role.ADMIN);
        rig.signIn("mei", Role.ADMIN);
        token(user("boss"), "of-boss", Permission.READ);
        token(user("lin"), "sibling", Permission.READ);
        Actor leaked = token(user("lin"), "leaked", Permission.USERS);
        Actor between = token(leaked, "between", Permission.USERS);
        Actor last = token(between, "last", Permission.USERS);
        token(last, "till", Permission.SHOP);
        rig.stores().tokens().revoke(id("between"), Optional.of(false), last);
        add(user("boss"), "honest");
        add(user("lin"), "colleague");
        add(last, "eve");
        add(user("eve"), "hidden");
        add(user("hidden"), "mallory");
        users.disabled(users.user("hidden").orElseThrow().id(), true, last, "");
        users.resetPassword(users.user("mei").orElseThrow().id(), "hash", false, last);
    }

    @AfterAll
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, sibling leaked last till, colleague eve mallory, last leaked of-boss sibling till",
        "true, true, sibling leaked last till, colleague eve mallory, of-boss",
        "false, false, last till, eve mallory, last of-boss sibling till",
        "false, true, last till, eve mallory, of-boss sibling"
    })
    void theApiNamesAllGenerationsAndRevokesThemOnlyOnRequest(
            boolean isReset, boolean withTokens, String named, String added, String left) throws IOException {
        JsonNode response = post(path(isReset) + "?withTokens=" + withTokens);

        assertThat(names(response, withTokens ? "revokedTokens" : "validTokens"))
                .isEqualTo(named);
        assertThat(names(response, withTokens ? "validTokens" : "revokedTokens"))
                .isEmpty();
        assertThat(names(response, "addedUsers")).isEqualTo(added);
        assertThat(names(response, "changedUsers")).isEqualTo("mei");
        assertThat(admitted()).isEqualTo(left);
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, 'stay valid: sibling, leaked, last, till.', last leaked of-boss sibling till",
        "true, true, 'Revoked tokens: sibling, leaked, last, till.', of-boss",
        "false, false, 'stay valid: last, till.', last of-boss sibling till",
        "false, true, 'Revoked tokens: last, till.', of-boss sibling"
    })
    void theConsoleDoesTheSame(boolean isReset, boolean withTokens, String named, String left) {
        assertThat(body(boss.get(isReset ? "/users" : "/tokens")))
                .contains("name=\"withTokens\" required", "the " + (isReset ? 4 : 2) + " tokens made with this");

        String page = body(boss.post(path(isReset), Map.of("withTokens", Boolean.toString(withTokens))));

        assertThat(page.replaceAll(" \\(\\d+\\)", "")).contains(named, "eve, mallory.", "these users: mei.");
        assertThat(admitted()).isEqualTo(left);
    }

    @ParameterizedTest
    @CsvSource({"true, last leaked of-boss sibling till", "false, last of-boss sibling till"})
    void withoutAChoiceThePasswordOrTokenEndsAndTheAdminIsAsked(boolean isReset, String left) throws IOException {
        User before = users.user("lin").orElseThrow();

        var refusal = rig.api("POST", "/api/v1" + path(isReset), "{}");

        assertThat(refusal.status()).isEqualTo(409);
        assertThat(body(refusal)).contains("last (", "till (", "--keep-tokens").doesNotContain("Nothing was changed");
        assertThat(admitted()).isEqualTo(left);
        assertThat(users.user("lin").orElseThrow().mustChange()).isEqualTo(isReset);
        assertThat(users.sessions(Optional.of(before.id())).isEmpty()).isEqualTo(isReset);
        assertThat(names(post(path(isReset) + "?withTokens=false"), "validTokens"))
                .endsWith("last till");
    }

    @Test
    void shopTokensAloneNeedNoChoice() throws IOException {
        assertThat(names(post("/tokens/" + id("last") + "/revoke"), "validTokens"))
                .isEqualTo("till");
    }

    @Test
    void theTokensOfARevokedTokenCanStillFollowIt() throws IOException {
        post(path(false) + "?withTokens=false");
        assertThat(rig.api("POST", "/api/v1" + path(false), "{}").status()).isEqualTo(409);
        assertThat(body(boss.get("/tokens"))).contains(path(false) + "?withTokens=true");

        boss.post(path(false) + "?withTokens=true", Map.of());

        assertThat(admitted()).isEqualTo("of-boss sibling");
    }

    @Test
    void aRevocationThatConcernsNothingElseHasNoBody() {
        assertThat(rig.api("POST", "/api/v1/tokens/" + id("sibling") + "/revoke", "")
                        .status())
                .isEqualTo(204);
    }

    @Test
    void aDisabledUserIsNamedWhileTheirShopTokenIsValid() throws IOException {
        token(user("eve"), "spare", Permission.SHOP);
        post("/users/eve/disable");
        assertThat(names(post(path(true) + "?withTokens=false"), "addedUsers")).isEqualTo("colleague eve mallory");

        assertThat(names(post("/users/eve/reset?withTokens=true"), "revokedTokens"))
                .isEqualTo("spare");

        assertThat(names(post(path(true) + "?withTokens=false"), "addedUsers")).isEqualTo("colleague mallory");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anOldTokenThatAColleagueMayHaveMadeIsNamedButStays(boolean isReset) throws IOException {
        rig.stores()
                .tokens()
                .add(
                        new TokenStore.NewToken("last", Set.of(Permission.USERS), "other", Optional.empty()),
                        user("boss"));
        token(new Actor("token:last", "here"), "unclear", Permission.READ);

        assertThat(names(post(path(isReset) + "?withTokens=true"), "ambiguousTokens"))
                .isEqualTo("unclear");
        assertThat(admitted()).contains("unclear");
    }

    /** The intruder's requests were authenticated before the reset, and reach the database after it. */
    @Test
    void aRequestThatOverlapsTheResetMakesNoTokenAndSetsNoPassword() throws IOException {
        User before = users.user("lin").orElseThrow();
        String once = post(path(true) + "?withTokens=true").path("secret").asText();

        assertThatThrownBy(() -> token(user("lin"), "late", Permission.USERS))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("taken away");
        assertThat(users.changePassword(before, "hash", user("lin"))).isFalse();
        assertThat(new Browser(rig).signIn("lin", once).status()).isEqualTo(303);
    }

    private String path(boolean isReset) {
        return isReset ? "/users/lin/reset" : "/tokens/" + id("leaked") + "/revoke";
    }

    private long id(String token) {
        return ids.getOrDefault(token, 0L);
    }

    private JsonNode post(String path) throws IOException {
        var reply = rig.api("POST", "/api/v1" + path, "{}");
        assertThat(reply.status()).as(body(reply)).isEqualTo(200);
        return PlainJson.MAPPER.readTree(reply.body());
    }

    private static String names(JsonNode response, String field) {
        return String.join(
                " ",
                response.required(field)
                        .valueStream()
                        .map(item -> item.path("name").asText(item.asText()))
                        .toList());
    }

    private String admitted() {
        List<String> names = ids.keySet().stream()
                .filter(name ->
                        rig.apiAs(name, "GET", "/api/v1/order?orderId=A", "").status() != 401)
                .sorted()
                .toList();
        return String.join(" ", names);
    }

    private Actor user(String name) {
        return new Actor(
                name, "here", OptionalLong.of(users.user(name).orElseThrow().id()), OptionalLong.empty());
    }

    private void add(Actor actor, String name) {
        users.add(new IdentityStore.NewUser(name, Role.ADMIN, "hash", false), actor);
    }

    private Actor token(Actor maker, String name, Permission permission) {
        var token = new TokenStore.NewToken(name, Set.of(permission), Secrets.digest(name), Optional.empty());
        ids.put(name, rig.stores().tokens().add(token, maker));
        return new Actor("token:" + name, "here", OptionalLong.empty(), OptionalLong.of(id(name)));
    }
}
