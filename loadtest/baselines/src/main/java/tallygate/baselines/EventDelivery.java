package tallygate.baselines;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.MediaType;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/**
 * Sends a stored event to the receiver. db-scheduler deletes the task after a success and retries after an exception.
 */
@Component
class EventDelivery {
    private final Signatures signatures;
    private final JdbcTemplate jdbc;
    private final URI receiver;
    private final RestClient http;

    EventDelivery(Signatures signatures, JdbcTemplate jdbc, @Value("${webhooks.receiver}") URI receiver) {
        this.signatures = signatures;
        this.jdbc = jdbc;
        this.receiver = receiver;
        var connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setMaxConnTotal(SpringService.DELIVERY_THREADS)
                .setMaxConnPerRoute(SpringService.DELIVERY_THREADS)
                .build();
        var requests = new HttpComponentsClientHttpRequestFactory(
                HttpClients.custom().setConnectionManager(connections).build());
        requests.setReadTimeout(Duration.ofSeconds(10));
        this.http = RestClient.builder().requestFactory(requests).build();
    }

    void deliver(String eventId) {
        byte[] payload = Objects.requireNonNull(
                jdbc.queryForObject("SELECT payload FROM webhook_event WHERE event_id = ?", byte[].class, eventId));
        http.post()
                .uri(receiver)
                .contentType(MediaType.APPLICATION_JSON)
                .header("Idempotency-Key", eventId)
                .header("Webhook-Signature", signatures.sign(Instant.now(), payload))
                .body(payload)
                .retrieve()
                .toBodilessEntity();
    }
}
