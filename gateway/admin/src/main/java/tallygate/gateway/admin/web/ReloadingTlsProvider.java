package tallygate.gateway.admin.web;

import com.linecorp.armeria.common.TlsKeyPair;
import com.linecorp.armeria.common.TlsProvider;
import tallygate.gateway.http.tls.ReloadingTls;
import tallygate.gateway.http.tls.ServerTls;

/** Supplies the key pair for each handshake. TLS contexts are cached by key pair, so one is created per renewal. */
final class ReloadingTlsProvider implements TlsProvider {
    private final ReloadingTls tls;
    private volatile Pair last;

    private record Pair(ServerTls of, TlsKeyPair pair) {
        static Pair of(ServerTls tls) {
            return new Pair(tls, TlsKeyPair.of(tls.key(), tls.chain()));
        }
    }

    ReloadingTlsProvider(ReloadingTls tls) {
        this.tls = tls;
        this.last = Pair.of(tls.current());
    }

    @Override
    public TlsKeyPair keyPair(String hostname) {
        Pair known = last;
        ServerTls now = tls.current();
        if (!known.of().equals(now)) {
            known = Pair.of(now);
            last = known;
        }
        return known.pair();
    }
}
