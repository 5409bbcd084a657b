package tallygate.gateway.bootstrap;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.config.TlsConfig;
import tallygate.gateway.identity.Secrets;

/**
 * Has a listener reread its TLS files when the certificate or the key has changed, because Kubernetes replaces them
 * without telling the process. If only one of the two has been written yet, the listener keeps its old pair, and the
 * second file's change completes the renewal.
 */
public final class CertificateRenewal {
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Supplier<Optional<TlsConfig>> files;
    private final Runnable reread;

    /** Empty at first, so that a renewal between the listener's start and the first check is not missed. */
    private Optional<String> seen = Optional.empty();

    /** @param files of the running configuration; empty for plain HTTP */
    public CertificateRenewal(Supplier<Optional<TlsConfig>> files, Runnable reread) {
        this.files = files;
        this.reread = reread;
    }

    public void check() {
        Optional<String> current = files.get().map(tls -> digest(tls.certificate()) + digest(tls.key()));
        if (!current.equals(seen)) {
            reread.run();
            seen = current;
        }
    }

    private static String digest(Path file) {
        try {
            return Secrets.digest(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException _) {
            return "unreadable"; // the listener reports why
        }
    }
}
