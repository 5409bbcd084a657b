package tallygate.gateway.identity;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import tallygate.signature.LetterCase;

/**
 * Argon2id (RFC 9106) in PHC form, with OWASP's recommended costs: 19 MiB, 2 passes, 1 lane. At most two hashes run at
 * once, so that a flood of guesses cannot starve webhooks of memory or CPU.
 */
public final class Passwords {
    /** NIST SP 800-63B prefers length to composition rules. */
    public static final int LENGTH_MIN = 12;

    public static final int LENGTH_MAX = 256;
    private static final Cost RECOMMENDED = new Cost(19_456, 2, 1);
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final Pattern PHC = Pattern.compile(
            "\\$argon2id\\$v=19\\$m=(\\d{1,7}),t=(\\d{1,3}),p=(\\d{1,3})\\$([A-Za-z0-9+/]{11,86})\\$([A-Za-z0-9+/]{22,86})");

    private final SecureRandom random;
    private final Semaphore permits = new Semaphore(2);
    private final Cost newHashCost;
    private final String dummyHash;

    public record Cost(int memoryKib, int passes, int lanes) {}

    public Passwords(SecureRandom random) {
        this(random, RECOMMENDED);
    }

    public Passwords(SecureRandom random, Cost newHashCost) {
        this.random = random;
        this.newHashCost = newHashCost;
        // A dummy hash that matches no password and only equalises timing.
        this.dummyHash = text(random(SALT_BYTES), random(HASH_BYTES));
    }

    /** What is wrong with a new password; empty when nothing is. */
    public static Optional<String> validate(String password, String userName) {
        int length = password.codePointCount(0, password.length());
        if (length < LENGTH_MIN || length > LENGTH_MAX) {
            return Optional.of("password.length");
        }
        if (LetterCase.lower(password).contains(userName)) {
            return Optional.of("password.name");
        }
        return password.codePoints().distinct().count() < 5 ? Optional.of("password.plain") : Optional.empty();
    }

    public String hash(String password) {
        byte[] salt = random(SALT_BYTES);
        return text(salt, derive(password, salt, newHashCost, HASH_BYTES));
    }

    private byte[] random(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private String text(byte[] salt, byte[] hash) {
        Base64.Encoder text = Base64.getEncoder().withoutPadding();
        return "$argon2id$v=19$m=" + newHashCost.memoryKib() + ",t=" + newHashCost.passes() + ",p="
                + newHashCost.lanes() + "$" + text.encodeToString(salt) + "$" + text.encodeToString(hash);
    }

    /** @param hash from {@link #hash}; a malformed one matches no password */
    public boolean matches(String password, String hash) {
        Matcher phc = PHC.matcher(hash);
        if (!phc.matches()) {
            return false;
        }
        Cost cost = new Cost(
                Integer.parseInt(phc.group(1)), Integer.parseInt(phc.group(2)), Integer.parseInt(phc.group(3)));
        byte[] wanted = Base64.getDecoder().decode(phc.group(5));
        byte[] offered = derive(password, Base64.getDecoder().decode(phc.group(4)), cost, wanted.length);
        return MessageDigest.isEqual(wanted, offered);
    }

    /** Takes as long as for a user who exists. */
    public void checkDummyHash(String password) {
        matches(password, dummyHash);
    }

    /** A first password that can be read aloud: 20 characters of an alphabet without look-alikes, 98 bits. */
    public String oneTime() {
        String alphabet = "abcdefghjkmnpqrstuvwxyz23456789";
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < 20; i++) {
            password.append(i > 0 && i % 5 == 0 ? "-" : "").append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        return password.toString();
    }

    private byte[] derive(String password, byte[] salt, Cost cost, int length) {
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(cost.memoryKib())
                .withIterations(cost.passes())
                .withParallelism(cost.lanes())
                .withSalt(salt)
                .build());
        byte[] hash = new byte[length];
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        permits.acquireUninterruptibly();
        try {
            generator.generateBytes(bytes, hash);
        } finally {
            permits.release();
            Arrays.fill(bytes, (byte) 0);
        }
        return hash;
    }
}
