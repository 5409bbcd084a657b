package tallygate.gateway.worker;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.task.AttemptHistory;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskSubject;
import tallygate.gateway.worker.outcome.TransitionPolicy;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Tasks as intake and the store would make them. */
public final class SampleTasks {
    static final RawRequest REQUEST = new RawRequest(
            "POST",
            "https",
            "shop.example",
            "/callbacks/shop?via=test",
            List.of(new Header("Content-Type", "application/json"), new Header("Provider-Signature", "s1")),
            "{\"id\":\"evt\"}".getBytes(StandardCharsets.UTF_8),
            "192.0.2.7");

    private SampleTasks() {}

    static NewTask due(long id, String route) {
        return newTask(id, route, new NewTask.Start.Due());
    }

    public static NewTask leased(long id, String route) {
        return newTask(id, route, new NewTask.Start.Leased());
    }

    private static NewTask newTask(long id, String route, NewTask.Start start) {
        return new NewTask(
                new TaskId(id),
                "shop",
                "shop",
                "stripe",
                route,
                event(id, id, 0),
                "shop:paid:pi_" + id,
                REQUEST,
                start,
                PaymentInfo.NONE);
    }

    /** @param variant another one is the same event with other content */
    static PaymentEvent event(long id, long payment, int variant) {
        byte[] digest = new byte[32];
        digest[0] = (byte) variant;
        return new PaymentEvent(
                "evt_" + (100_000_000 + id),
                "payment.succeeded",
                "payment",
                "order-" + id,
                "pi_" + payment,
                "10.99",
                OptionalLong.of(1099),
                "USD",
                "succeeded",
                Optional.empty(),
                Optional.of(new PaymentEvent.Effect("paid", "pi_" + payment)),
                digest,
                REQUEST.body());
    }

    /** A leased task as {@link TransitionPolicy} sees it. */
    public static LeasedTask task(String bizType, int retryCount, Duration age) {
        return task(
                new Lease(new TaskId(7), 3),
                subject("shop", "orders", bizType, "evt_7", "shop:paid:pi_7"),
                new AttemptHistory(retryCount, retryCount + 1, 0, LastOutcome.NONE),
                age);
    }

    /** A leased task that so many nodes lost before. */
    public static LeasedTask leased(long id, String route, int crashes) {
        return task(
                new Lease(new TaskId(id), 1),
                subject("shop", route, "payment", "evt_7", "shop:paid:pi_7"),
                new AttemptHistory(0, 1, crashes, LastOutcome.NONE),
                Duration.ZERO);
    }

    public static LeasedTask after(AttemptHistory history) {
        return task(
                new Lease(new TaskId(7), 3),
                subject("shop", "orders", "payment", "evt_7", "shop:paid:pi_7"),
                history,
                Duration.ZERO);
    }

    public static LeasedTask identified(String source, String effectKey, String eventId) {
        return task(
                new Lease(new TaskId(7), 3),
                subject(source, "orders", "payment", eventId, effectKey),
                AttemptHistory.FIRST_ATTEMPT,
                Duration.ZERO);
    }

    private static LeasedTask task(Lease lease, TaskSubject subject, AttemptHistory history, Duration age) {
        return new LeasedTask(
                lease, subject, history, Instant.parse("2026-11-30T10:00:00Z"), age, "", REQUEST, REQUEST.body());
    }

    private static TaskSubject subject(String source, String route, String bizType, String eventId, String effectKey) {
        return new TaskSubject(
                source,
                "shop",
                "stripe",
                route,
                bizType,
                "order-7",
                eventId,
                "payment.succeeded",
                effectKey,
                OptionalLong.of(1099),
                "USD",
                PaymentInfo.NONE);
    }
}
