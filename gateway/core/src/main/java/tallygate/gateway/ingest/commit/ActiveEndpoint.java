package tallygate.gateway.ingest.commit;

import tallygate.callback.CallbackResponse;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointMeters;
import tallygate.gateway.ingest.endpoint.RejectionMonitor;
import tallygate.gateway.ingest.endpoint.RejectionMonitors;

/**
 * An endpoint with its metrics and rejection monitor. Replaced on reload.
 *
 * @param retryResponse the response that makes this provider retry
 */
public record ActiveEndpoint(
        Endpoint endpoint, EndpointMeters meters, RejectionMonitor monitor, CallbackResponse retryResponse) {
    public static ActiveEndpoint of(Endpoint endpoint, IngestMetrics metrics, RejectionMonitors monitors) {
        return new ActiveEndpoint(
                endpoint,
                metrics.of(endpoint),
                monitors.of(endpoint.name()),
                endpoint.bound().tryAgain());
    }
}
