package tallygate.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.RawRequest;

class FeedTest {
    private static final Instant START = Instant.parse("2026-05-01T08:00:00Z");

    @TempDir
    private static Path folder;

    @ParameterizedTest
    @EnumSource
    void anAttemptAfterTwelveHoursIsAGenuineTestEvent(Shop.Provider provider) {
        Shop shop = Shop.in(folder, START);
        Feed feed = new Feed(shop, provider, "http://127.0.0.1", 1, "RUN");
        Instant late = START.plus(Duration.ofHours(12));
        do {
            RawRequest request = feed.sign(feed.next(START), late);

            assertThat(new String(request.body(), StandardCharsets.UTF_8))
                    .doesNotContainPattern("\"live(mode)?\":\"?true");
            assertThat(shop.endpoint(provider).judge(request, Optional.of(late)))
                    .isInstanceOfSatisfying(
                            VerificationResult.Genuine.class,
                            genuine -> assertThat(genuine.events())
                                    .extracting(event -> event.facts().mode())
                                    .containsOnly(PaymentFacts.Mode.TEST));
        } while (feed.isWithinPayment());
    }
}
