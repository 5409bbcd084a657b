package tallygate.gateway.ingest;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.RawRequest;

/** A slow provider that blocks until released. */
public final class WaitingProvider implements BoundProvider {
    private final TextProvider text = new TextProvider(true);
    private final CountDownLatch go;

    public WaitingProvider(CountDownLatch go) {
        this.go = go;
    }

    @Override
    public VerificationResult judge(RawRequest request, Optional<Instant> at) {
        try {
            go.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
        return text.judge(request, at);
    }

    @Override
    public CallbackResponse tryAgain() {
        return text.tryAgain();
    }

    @Override
    public boolean isSlow() {
        return true;
    }
}
