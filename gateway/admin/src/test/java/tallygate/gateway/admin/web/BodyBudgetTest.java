package tallygate.gateway.admin.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.signature.RawRequest;

/** The listener bounds the bytes of the requests in progress. */
@Tag("slow")
@Timeout(60)
class BodyBudgetTest {
    private static final int LARGEST = 1 << 20;
    private static final int SMALL = 16 << 10;

    private final CompletableFuture<Boolean> database = new CompletableFuture<>();
    private final Semaphore arrivedOrRefused = new Semaphore(0);
    private final List<CompletableFuture<HttpResponse<String>>> calls = new ArrayList<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final WebServer web = WebServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            new Stalling(),
            64 << 20,
            4096);

    private final class Stalling implements WebServer.Handler {
        @Override
        public boolean isUpload(String method, String path) {
            return path.endsWith("/upload");
        }

        @Override
        public boolean isAuthenticated(RawRequest head) {
            return head.headerValues("Authorization").contains("valid");
        }

        @Override
        public AdminResponse handle(RawRequest request, InputStream body) {
            if (request.path().startsWith("/stalls")) {
                arrivedOrRefused.release();
                database.join();
            }
            return AdminResponse.ok(request.body().length);
        }
    }

    @AfterEach
    void close() {
        database.complete(true);
        client.shutdownNow();
        web.close();
    }

    private CompletableFuture<HttpResponse<String>> post(String path, String token, int bytes, boolean isChunked) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + web.port() + path))
                        .header("Authorization", token)
                        .POST(
                                isChunked
                                        ? HttpRequest.BodyPublishers.ofInputStream(
                                                () -> new ByteArrayInputStream(new byte[bytes]))
                                        : HttpRequest.BodyPublishers.ofByteArray(new byte[bytes]))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Sends calls that stall, until one is refused. */
    private void fill(String path, String token, int bytes, boolean isChunked) {
        for (int i = 0; i < 200; i++) {
            var call = post("/stalls" + path, token, bytes, isChunked);
            call.whenComplete((_, _) -> arrivedOrRefused.release());
            arrivedOrRefused.acquireUninterruptibly();
            if (call.isDone()) {
                assertThat(call.join().statusCode()).isEqualTo(429);
                assertThat(call.join().headers().firstValue("Retry-After")).contains("1");
                return;
            }
            calls.add(call);
        }
        throw new AssertionError("200 calls are in progress");
    }

    private void assertTaken(String token, int bytes, boolean isChunked) {
        assertThat(post("/", token, bytes, isChunked).join().body().strip()).isEqualTo(Integer.toString(bytes));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesTheExcessOfLargeBodiesAndStillTakesSmallOnes(boolean isChunked) {
        fill("", "valid", LARGEST, isChunked);

        assertTaken("valid", SMALL, isChunked);
        database.complete(true);
        assertThat(calls).isNotEmpty().allMatch(call -> call.join().statusCode() == 200);
        for (int i = 0; i < 5; i++) {
            assertTaken("valid", LARGEST, isChunked);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unauthenticatedCallersCannotUseUpTheBudgetOfValidTokens(boolean isChunked) {
        fill("", "wrong", LARGEST, isChunked);
        fill("", "wrong", SMALL, isChunked);

        assertTaken("valid", SMALL, isChunked);
        assertTaken("valid", LARGEST, isChunked);
        assertTaken("wrong", 0, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBodyOverTheLimitIsTooLargeAndKeepsNoBudget(boolean isChunked) {
        assertThat(post("/", "valid", LARGEST + 1, isChunked).join().statusCode())
                .isEqualTo(413);

        assertTaken("valid", LARGEST, isChunked);
    }

    @Test
    void uploadsCountToo() {
        fill("/upload", "wrong", 100, false);

        assertThat(post("/upload", "valid", 100, false).join().statusCode()).isEqualTo(200);
    }
}
