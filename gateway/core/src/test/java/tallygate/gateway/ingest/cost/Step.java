package tallygate.gateway.ingest.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.ProviderSample;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.privacy.DisplayText;
import tallygate.gateway.privacy.Masking;
import tallygate.signature.RawRequest;

/** What the gateway does with a stranger's request: on its arrival, and when an operator opens it. */
enum Step {
    /** Includes reading the events. */
    VERIFY,
    REDACT,
    DIAGNOSE,
    MASK;

    void run(BoundProvider provider, RawRequest request) {
        switch (this) {
            case VERIFY -> {
                if (provider.judge(request, ProviderSample.NOW) instanceof VerificationResult.Genuine genuine) {
                    genuine.events().forEach(event -> CvvRedactor.redacted(event, request));
                }
            }
            case REDACT -> CvvRedactor.redacted(request);
            case DIAGNOSE -> provider.explain(request, ProviderSample.NOW);
            case MASK -> {
                DisplayText.text(Masking.text(new String(request.body(), UTF_8)));
                Masking.text(request.target());
                request.headers().forEach(header -> Masking.text(Masking.header(header.name(), header.value())));
            }
        }
    }
}
