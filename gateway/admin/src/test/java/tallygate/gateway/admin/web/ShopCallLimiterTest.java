package tallygate.gateway.admin.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Caller;
import tallygate.gateway.identity.MySqlIdempotencyStore;
import tallygate.gateway.identity.Permission;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

class ShopCallLimiterTest {
    private static final int POOL_SIZE = 10;

    private final CompletableFuture<AdminResponse> database = new CompletableFuture<>();
    private final AtomicInteger begun = new AtomicInteger();
    private final AdminDispatcher dispatcher = new AdminDispatcher(
            new AdminRouter(List.of(
                    AdminRoute.get("/api/v1/order", Permission.READ, "", _ -> stall())
                            .forShop(),
                    AdminRoute.open("GET", "/livez", "", _ -> AdminResponse.none()))),
            new AlwaysTheShop(),
            new MySqlIdempotencyStore(null),
            (_, _, _, _) -> AdminResponse.none(),
            new PendingForms(),
            error -> error,
            POOL_SIZE,
            () -> 0);

    private static final class AlwaysTheShop implements Authenticator {
        @Override
        public Authentication authenticate(RawRequest request) {
            return new Authentication(new Caller.ApiClient("shop", Set.of(Permission.SHOP)), "");
        }

        @Override
        public boolean isStillAuthenticated(RawRequest request, Caller caller) {
            return true;
        }

        @Override
        public boolean isConfirmed(Caller caller) {
            return true;
        }

        @Override
        public Optional<String> requiredRedirect(Caller caller, String path) {
            return Optional.empty();
        }
    }

    private AdminResponse stall() {
        begun.incrementAndGet();
        return database.join();
    }

    private HttpReply get(String path) {
        var request = new RawRequest("GET", "http", "127.0.0.1", path, List.of(), new byte[0], "127.0.0.1");
        return ((AdminResponse.Whole) dispatcher.handle(request, InputStream.nullInputStream())).http();
    }

    @Test
    void runsHalfThePoolLetsABurstWaitAndRefusesTheRest() throws Exception {
        int admitted = POOL_SIZE / 2 + ShopCallLimiter.WAITING_MAX;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var calls = new ExecutorCompletionService<HttpReply>(threads);
            for (int i = 0; i <= admitted; i++) {
                calls.submit(() -> get("/api/v1/order"));
            }
            try {
                HttpReply refused = calls.take().get();
                assertThat(refused.status()).isEqualTo(429);
                assertThat(refused.headers()).contains(new Header("Retry-After", "1"));
                assertThat(get("/livez").status()).isEqualTo(204);
                assertThat(begun).hasValueLessThanOrEqualTo(POOL_SIZE / 2);
            } finally {
                database.complete(AdminResponse.none());
            }
            for (int i = 0; i < admitted; i++) {
                assertThat(calls.take().get().status()).isEqualTo(204);
            }
        }
        assertThat(get("/api/v1/order").status()).isEqualTo(204);
    }
}
