package tallygate.config;

import java.nio.file.Path;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Reload;
import tallygate.config.key.Section;

/**
 * A TLS listener's PEM files, checked for readability at load time.
 *
 * @param certificate the server certificate, followed by its intermediates
 * @param key the unencrypted private key
 * @param clientCa the authorities that issue client certificates
 * @param clientAuth must be NONE without {@code clientCa}
 */
public record TlsConfig(Path certificate, Path key, Optional<Path> clientCa, ClientAuth clientAuth) {
    /** For a listener whose TLS settings are reloadable. */
    static final Keys LIVE = Keys.of(Reload.LIVE);

    /** For a listener whose TLS settings need a restart. */
    static final Keys AT_RESTART = Keys.of(Reload.RESTART);

    /** The TLS keys in one reload mode. */
    record Keys(Key<Path> certificate, Key<Path> key, Key<Path> clientCa, Key<ClientAuth> clientAuth, Group group) {
        static Keys of(Reload reload) {
            Key<Path> certificate = when(reload, Key.of("tls.certificate", Kinds.pemFile("CERTIFICATE")));
            Key<Path> key = when(reload, Key.of("tls.key", Kinds.pemFile("PRIVATE KEY")));
            Key<Path> clientCa = when(reload, Key.optional("tls.client-ca", Kinds.pemFile("CERTIFICATE")));
            Key<ClientAuth> clientAuth = when(reload, Key.optional("tls.client-auth", Kinds.choice(ClientAuth.class)));
            return new Keys(
                    certificate, key, clientCa, clientAuth, group(reload, certificate, key, clientCa, clientAuth));
        }

        private static Group group(Reload reload, Key<?>... keys) {
            boolean isLive = reload == Reload.LIVE;
            return Group.of("tls", isLive ? "tls.section.live" : "tls.section.restart", keys);
        }

        private static <T> Key<T> when(Reload reload, Key<T> key) {
            return reload == Reload.LIVE ? key : key.atRestart();
        }

        Optional<TlsConfig> read(Section section) {
            Optional<Path> chain = section.required(certificate);
            Optional<Path> secret = section.required(key);
            Optional<Path> clients = section.optional(clientCa);
            ClientAuth auth =
                    section.optional(clientAuth, () -> clients.isPresent() ? ClientAuth.REQUIRED : ClientAuth.NONE);
            if (auth != ClientAuth.NONE && clients.isEmpty()) {
                section.problem("client-auth", "needs client-ca to verify client certificates");
            }
            return chain.flatMap(c -> secret.map(k -> new TlsConfig(c, k, clients, auth)));
        }
    }
}
