package tallygate.callback.outbound;

import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tallygate.signature.Header;
import tallygate.signature.LetterCase;

/**
 * The proxy, TLS and header settings of an HTTP client.
 *
 * @param headers sent with every request, replacing headers of the same name
 * @param proxy {@code http://[user:password@]host:port}
 * @param noProxy hosts that are called directly; an entry also matches its subdomains
 * @param authorities the only trusted certificate authorities; empty for those of the JVM
 * @param identity the client certificate with its key
 */
public record ClientOptions(
        List<Header> headers,
        Optional<URI> proxy,
        List<String> noProxy,
        List<X509Certificate> authorities,
        Optional<KeyStore.PrivateKeyEntry> identity) {
    public static final ClientOptions DEFAULT =
            new ClientOptions(List.of(), Optional.empty(), List.of(), List.of(), Optional.empty());

    public ClientOptions {
        headers = List.copyOf(headers);
        noProxy = noProxy.stream()
                .map(host -> LetterCase.lower(host).replaceFirst("^\\*?\\.", ""))
                .toList();
        authorities = List.copyOf(authorities);
    }

    /** Takes the proxy and the authorities from the defaults where none are set here. */
    public ClientOptions withDefaults(ClientOptions defaults) {
        ClientOptions routing = proxy.isPresent() ? this : defaults;
        return new ClientOptions(
                headers,
                routing.proxy,
                routing.noProxy,
                authorities.isEmpty() ? defaults.authorities : authorities,
                identity);
    }

    Optional<URI> proxyFor(HttpTarget target) {
        String host = LetterCase.lower(target.host());
        return proxy.filter(_ -> noProxy.stream().noneMatch(entry -> host.equals(entry) || host.endsWith("." + entry)));
    }

    SSLContext sslContext() {
        try {
            if (authorities.isEmpty() && identity.isEmpty()) {
                return SSLContext.getDefault();
            }
            KeyStore trusted = emptyKeyStore();
            for (X509Certificate authority : authorities) {
                trusted.setCertificateEntry("ca" + trusted.size(), authority);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(authorities.isEmpty() ? null : trusted);

            KeyStore own = emptyKeyStore();
            if (identity.isPresent()) {
                own.setEntry("client", identity.get(), new KeyStore.PasswordProtection(new char[0]));
            }
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, new char[0]);

            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("the TLS settings cannot be used: " + e.getMessage(), e);
        }
    }

    private static KeyStore emptyKeyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    /** Omits the values, which include credentials. */
    @Override
    public String toString() {
        return "ClientOptions[headers=" + headers.size() + ", proxy=" + proxy.isPresent() + "]";
    }
}
