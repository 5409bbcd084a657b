package tallygate.gateway.http.tls;

import java.nio.file.Path;
import java.util.Optional;
import tallygate.config.ClientAuth;

/**
 * The PEM files of a TLS listener.
 *
 * @param certificate the server's certificate, then its intermediate ones
 * @param key the unencrypted private key
 * @param clientAuthorities who may have issued the certificates of clients
 * @param clients whether clients show a certificate; more than none needs authorities
 */
public record TlsFiles(Path certificate, Path key, Optional<Path> clientAuthorities, ClientAuth clients) {
    public TlsFiles {
        if (clients != ClientAuth.NONE && clientAuthorities.isEmpty()) {
            throw new IllegalArgumentException("certificates of clients are " + clients + " and no authority is known");
        }
    }
}
