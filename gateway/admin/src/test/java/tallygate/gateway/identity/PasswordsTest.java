package tallygate.gateway.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.security.SecureRandom;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

class PasswordsTest {
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Passwords passwords = new Passwords(new SecureRandom());

    @Test
    void aPasswordMatchesOnlyItsHash() {
        String hash = passwords.hash("correct horse battery");

        assertThat(passwords.matches("correct horse battery", hash)).isTrue();
        assertThat(passwords.matches("correct horse batterz", hash)).isFalse();
        assertThat(passwords.matches("correct horse battery", "$argon2id$v=19$m=1,t=1,p=1$AA$AA"))
                .isFalse();
    }

    /** Measures allocation, which determines Argon2's time and does not depend on machine load. */
    @Test
    void unknownUsersCostAsMuchAsKnownOnes() {
        String hash = passwords.hash("correct horse battery");
        long before = threads.getCurrentThreadAllocatedBytes();
        passwords.matches("wrong horse battery", hash);
        long known = threads.getCurrentThreadAllocatedBytes() - before;
        before = threads.getCurrentThreadAllocatedBytes();
        passwords.checkDummyHash("wrong horse battery");
        long unknown = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(known).isGreaterThan(10_000_000);
        assertThat(unknown).isCloseTo(known, Percentage.withPercentage(5));
    }

    /** The hash is from libargon2, the reference implementation. */
    @Test
    void verifiesAStandardArgon2idHash() {
        String hash = "$argon2id$v=19$m=64,t=2,p=1$c2l4dGVlbiBieXRlIHNsdA$cz94Kc5Z6U6z2jsZG33QW3gDH/jZx2P79RsMXWwMpmY";

        assertThat(passwords.matches("correct horse battery", hash)).isTrue();
    }

    @Test
    void aNewHashHasTheFullCostAndItsOwnSalt() {
        assertThat(passwords.hash("correct horse battery"))
                .startsWith("$argon2id$v=19$m=19456,t=2,p=1$")
                .isNotEqualTo(passwords.hash("correct horse battery"));
    }
}
