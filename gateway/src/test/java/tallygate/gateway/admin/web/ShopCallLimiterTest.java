package tallygate.gateway.admin.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ShopCallLimiterTest {
    @Test
    void runsHalfThePoolLetsABurstWaitAndRefusesTheRest() throws Exception {
        var limiter = new ShopCallLimiter(10);
        var database = new CompletableFuture<AdminResponse>();
        var begun = new AtomicInteger();
        int admitted = 5 + ShopCallLimiter.WAITING_MAX;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var calls = new ExecutorCompletionService<Optional<AdminResponse>>(threads);
            for (int i = 0; i <= admitted; i++) {
                calls.submit(() -> limiter.run(() -> {
                    begun.incrementAndGet();
                    return database.join();
                }));
            }
            Optional<AdminResponse> first = calls.take().get();
            int begunWhileStalled = begun.get();
            database.complete(AdminResponse.none());

            assertThat(first).isEmpty();
            assertThat(begunWhileStalled).isLessThanOrEqualTo(5);
            for (int i = 0; i < admitted; i++) {
                assertThat(calls.take().get()).isPresent();
            }
        }
        assertThat(limiter.run(AdminResponse::none)).isPresent();
    }
}
