package tallygate.callback.saga;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LocalParticipantTest {
    private static final Duration SHORT = Duration.ofMillis(5);

    @Test
    @Timeout(30)
    void reportsAStepThatExceedsItsTimeoutAsUnknown() throws InterruptedException {
        var hanging = new LocalParticipant.LocalStep() {
            @Override
            public String name() {
                return "hang";
            }

            @Override
            public Reply run(StepCall call) throws InterruptedException {
                new CountDownLatch(1).await();
                return new Reply.Done("{}");
            }
        };
        var request = new StepCall.Request("sg1", "order", 1, "stock", "sg1:s1", "", 1, 1, "o-1");
        var call = new StepCall(request, "hang", "", "{}", Duration.ofMillis(20), Optional.empty());

        assertThat(new LocalParticipant(List.of(hanging)).send(call)).isInstanceOf(Reply.Unknown.class);
    }

    @Test
    void runsAStepOnAThreadThatTheSystemPreempts() throws InterruptedException {
        var participant = new LocalParticipant(List.of(step(
                "thread",
                () -> new Reply.Done(String.valueOf(Thread.currentThread().isVirtual())))));

        assertThat(participant.send(call("thread", "sg1", Duration.ofMinutes(1))))
                .isEqualTo(new Reply.Done("false"));
    }

    @Test
    @Timeout(30)
    void busyStepsLeaveTheirCallersFreeToTimeOut() throws Exception {
        var isReleased = new AtomicBoolean();
        int carriers = Runtime.getRuntime().availableProcessors();
        List<LocalParticipant.LocalStep> steps = IntStream.range(0, carriers)
                .mapToObj(number -> step("spin" + number, () -> {
                    while (!isReleased.get()) {
                        Thread.onSpinWait();
                    }
                    return new Reply.Done("{}");
                }))
                .toList();
        var participant = new LocalParticipant(steps);
        try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                List<Future<Reply>> replies = steps.stream()
                        .map(step -> callers.submit(() -> participant.send(call(step.name(), "sg1", SHORT))))
                        .toList();
                for (Future<Reply> reply : replies) {
                    assertThat(reply.get()).isInstanceOf(Reply.Unknown.class);
                }
            } finally {
                isReleased.set(true);
            }
        }
    }

    @Test
    @Timeout(30)
    void callsThatIgnoreTheirTimeoutAreBoundedPerRequestAndPerStep() throws InterruptedException {
        var released = new CompletableFuture<Reply>();
        var participant =
                new LocalParticipant(List.of(step("stuck", released::join), step("other", () -> new Reply.Done("{}"))));
        try {
            for (int attempt = 0; attempt < LocalParticipant.STUCK_PER_REQUEST_MAX; attempt++) {
                assertThat(participant.send(call("stuck", "first", SHORT))).isInstanceOf(Reply.Unknown.class);
            }
            assertThat(participant.send(call("stuck", "first", SHORT))).isInstanceOf(Reply.Later.class);
            for (int saga = LocalParticipant.STUCK_PER_REQUEST_MAX;
                    saga < LocalParticipant.STUCK_PER_STEP_MAX;
                    saga++) {
                assertThat(participant.send(call("stuck", "sg" + saga, SHORT))).isInstanceOf(Reply.Unknown.class);
            }

            assertThat(participant.send(call("stuck", "last", SHORT))).isInstanceOf(Reply.Later.class);
            assertThat(participant.send(call("other", "last", Duration.ofMinutes(1))))
                    .isInstanceOf(Reply.Done.class);
        } finally {
            released.complete(new Reply.Done("{}"));
        }
        while (!(participant.send(call("stuck", "first", Duration.ofMinutes(1))) instanceof Reply.Done)) {
            if (Thread.interrupted()) {
                throw new InterruptedException("calls that have returned still count as stuck");
            }
        }
    }

    private static StepCall call(String step, String saga, Duration timeout) {
        var request = new StepCall.Request(saga, "order", 1, "stock", saga + ":s1", "", 1, 1, "o-1");
        return new StepCall(request, step, "", "{}", timeout, Optional.empty());
    }

    private static LocalParticipant.LocalStep step(String name, Supplier<Reply> body) {
        return new LocalParticipant.LocalStep() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Reply run(StepCall call) {
                return body.get();
            }
        };
    }
}
