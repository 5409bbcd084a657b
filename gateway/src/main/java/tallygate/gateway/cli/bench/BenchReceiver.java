package tallygate.gateway.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import tallygate.gateway.json.PlainJson;

/** Controls the simulated receiver and reads what it has booked. */
final class BenchReceiver implements AutoCloseable {
    /** @param amountMinor the sum of the effects, once per idempotency key */
    record Sums(long requests, long amountMinor) {}

    private final HttpClient client = HttpClient.newHttpClient();
    private final int port;

    BenchReceiver(int port) {
        this.port = port;
    }

    Sums sums() throws InterruptedException {
        JsonNode sums = call("GET", "/sums");
        return new Sums(sums.path("requests").asLong(), sums.path("amountMinor").asLong());
    }

    /** From now on no delivery gets a response. */
    void hang() throws InterruptedException {
        call("PUT", "/behaviour?answer=hang");
    }

    private JsonNode call(String method, String target) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            return PlainJson.MAPPER.readTree(
                    client.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (IOException e) {
            throw new BenchException("the receiver did not respond to " + target + ": " + e, e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
