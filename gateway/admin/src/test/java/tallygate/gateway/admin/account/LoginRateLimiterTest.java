package tallygate.gateway.admin.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("T-29")
class LoginRateLimiterTest {
    private static final Instant NOW = Instant.parse("2026-12-01T08:00:00Z");

    private final LoginRateLimiter pace = new LoginRateLimiter();

    private void spent(String address) {
        for (int i = 0; i < 30; i++) {
            assertThat(pace.acquire(address, NOW)).isEmpty();
        }
    }

    @Test
    void allowsThirtyFailuresThenOneEveryThreeSeconds() {
        spent("203.0.113.7");
        assertThat(pace.acquire("203.0.113.7", NOW)).contains(NOW.plusSeconds(3));
        assertThat(pace.acquire("203.0.113.7", NOW)).as("asking costs nothing").contains(NOW.plusSeconds(3));
        assertThat(pace.acquire("203.0.113.8", NOW)).as("another address").isEmpty();
        assertThat(pace.acquire("203.0.113.7", NOW.plusSeconds(3))).isEmpty();
        assertThat(pace.acquire("203.0.113.7", NOW.plusSeconds(3))).isPresent();
    }

    @Test
    void refundsASuccessfulLogin() {
        for (int i = 0; i < 100; i++) {
            assertThat(pace.acquire("203.0.113.7", NOW)).isEmpty();
            pace.refund("203.0.113.7");
        }
    }

    @Test
    void groupsIpv6AddressesByNetwork() {
        spent("2001:db8:1:2::1");
        assertThat(pace.acquire("2001:db8:1:2:ffff::9", NOW)).isPresent();
        assertThat(pace.acquire("2001:db8:1:3::1", NOW)).isEmpty();
    }

    @Test
    void memoryIsBounded() {
        for (int i = 0; i < 30_000; i++) {
            pace.acquire("198.51." + i / 256 + "." + i % 256, NOW);
        }
        assertThat(pace.size()).isLessThanOrEqualTo(10_000);
    }
}
