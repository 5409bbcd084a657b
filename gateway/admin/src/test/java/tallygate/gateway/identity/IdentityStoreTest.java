package tallygate.gateway.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.TestDatabases;

/** Each change reaches its own user, session or token, and no other. */
@Tag("slow")
@Tag("mysql")
class IdentityStoreTest {
    private static final Actor OPERATOR = new Actor("operator", "test");
    private static final String FIRST_KEY = "1".repeat(64);
    private static final String SECOND_KEY = "2".repeat(64);

    @AutoClose
    private final Connections connections = TestDatabases.embedded().open();

    private final IdentityStore store = new MySqlIdentityStore(connections.pool());
    private final Instant now = Instant.now();
    private final User first = signedIn("first", FIRST_KEY);
    private final User second = signedIn("second", SECOND_KEY);

    private User signedIn(String name, String key) {
        store.add(new IdentityStore.NewUser(name, Role.VIEWER, "hash", false), OPERATOR);
        User user = store.user(name).orElseThrow();
        store.open(
                new Session(key, user.id(), now, now, now, now.plus(Duration.ofDays(1)), new Session.Device("", "")));
        return user;
    }

    @Test
    void disablingAUserEndsOnlyTheirSessions() {
        store.disabled(first.id(), true, OPERATOR, "has left");

        assertThat(store.sessions(Optional.empty())).extracting(Session::key).containsExactly(SECOND_KEY);
        assertThat(store.user(second.id())).contains(second);
    }

    @Test
    void changesOnlyTheGivenUser() {
        store.resetPassword(first.id(), "new hash", false, OPERATOR);
        store.role(first.id(), Role.ADMIN, OPERATOR, "on call");
        store.failed(first.id(), now, OPERATOR);

        assertThat(store.user(first.id()).orElseThrow())
                .extracting(User::passwordHash, User::mustChange, User::role, User::failures)
                .containsExactly("new hash", true, Role.ADMIN, 1);
        assertThat(store.user(second.id())).contains(second);
    }

    @Test
    void renewsAndEndsOnlyTheGivenSession() {
        String renewed = "3".repeat(64);
        assertThat(store.renew(FIRST_KEY, renewed, now, OPERATOR, "password-confirmed"))
                .isTrue();
        assertThat(store.sessions(Optional.of(first.id())))
                .extracting(Session::key)
                .containsExactly(renewed);

        assertThat(store.end(renewed, OPERATOR, "signed out")).isTrue();
        assertThat(store.sessions(Optional.empty())).extracting(Session::key).containsExactly(SECOND_KEY);
    }

    @Test
    void revokesOnlyTheGivenToken() {
        TokenStore tokens = new MySqlTokenStore(connections.pool());
        long revoked = tokens.add(
                new TokenStore.NewToken("first", Set.of(Permission.READ), FIRST_KEY, Optional.empty()), OPERATOR);
        tokens.add(new TokenStore.NewToken("second", Set.of(Permission.READ), SECOND_KEY, Optional.empty()), OPERATOR);

        assertThat(tokens.revoke(revoked, Optional.empty(), OPERATOR)).isPresent();

        assertThat(tokens.token(FIRST_KEY).orElseThrow().revokedAt()).isPresent();
        assertThat(tokens.token(SECOND_KEY).orElseThrow().revokedAt()).isEmpty();
    }
}
