package tallygate.gateway.cli.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/** Generates secrets, and writes them to files that only their owner can read. */
public final class Secrets {
    private Secrets() {}

    public static String hex(SecureRandom random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public static String payloadKey(SecureRandom random) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex(random, 32)));
    }

    /** Fails if the file exists. */
    public static void write(Path file, String secret) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, secret);
    }
}
