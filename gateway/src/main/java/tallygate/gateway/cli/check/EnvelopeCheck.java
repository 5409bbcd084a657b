package tallygate.gateway.cli.check;

import static tallygate.gateway.cli.check.ReceiverFinding.failed;
import static tallygate.gateway.cli.check.ReceiverFinding.passed;
import static tallygate.gateway.cli.check.ReceiverFinding.unproven;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import tallygate.callback.Delivery;
import tallygate.callback.EffectKind;
import tallygate.callback.LedgerEffect;
import tallygate.callback.Outcome;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.handler.TrialDelivery;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/**
 * Sends test deliveries to a receiver of envelopes, and judges its responses by the rules in {@code receiver.md}: it
 * must accept repeats (1), also simultaneous ones (2), put off an unknown order with 425 (3), keep an early refund (4),
 * respond in time (6), and verify the signature over the raw bytes (7).
 */
final class EnvelopeCheck {
    private static final String PLAIN_PAYLOAD = "{\"check\":true}";

    /** Parsing and writing it again changes its bytes in any language. */
    private static final String AWKWARD_PAYLOAD =
            "{ \"z\" : 1.10,  \"a\": \"\\u00e9 \u4ed8\\/\", \"n\": 820982911946154509 }";

    private static final int SIMULTANEOUS = 4;

    /** An order that the receiver knows, and that may be paid and refunded in full. */
    record TestOrder(String id, long amountMinor, String currency) {}

    private final HttpConfig route;
    private final HandlerTools tools;
    private final String run;
    private final AtomicLong taskIds;
    private boolean isAccepted;
    private Optional<TrialDelivery> success = Optional.empty();

    EnvelopeCheck(HttpConfig route, HandlerTools tools) {
        this.route = route;
        this.tools = tools;
        this.run = EventRouting.TRIAL_PREFIX
                + HexFormat.of().toHexDigits(tools.dice().nextLong());
        this.taskIds = new AtomicLong(tools.clock().millis());
    }

    /** Whether the receiver is reached and verifies signatures. These events carry nothing to book. */
    ReceiverFinding path() throws InterruptedException {
        TrialDelivery plain = send(event("plain", PLAIN_PAYLOAD));
        if (plain.status() == 0) {
            return route.body().isPresent() && plain.outcome() instanceof Outcome.Permanent
                    ? unproven("envelope.body-failed", plain.summary())
                    : failed(
                            plain.outcome() instanceof Outcome.Unknown ? "envelope.slow" : "no-response",
                            plain.summary());
        }
        if (plain.status() / 100 == 3 || plain.status() == 404 || plain.status() == 405) {
            return failed("wrong-url", http(plain));
        }
        if (isUnauthorised(plain)) {
            return failed("envelope.secret-refused", http(plain));
        }
        if (plain.status() / 100 == 2 && !isTaken(plain)) {
            return failed("envelope.no-success", plain.summary());
        }
        isAccepted = true;
        if (!isTaken(plain)) {
            return failed("envelope.no-effect-refused", http(plain));
        }
        success = Optional.of(plain);
        if (route.secrets().isEmpty()) {
            return unproven("envelope.no-secret");
        }
        byte[] otherKey = new byte[32];
        tools.dice().nextBytes(otherKey);
        TrialDelivery forged =
                send(List.of(Base64.getEncoder().encodeToString(otherKey)), event("forged", PLAIN_PAYLOAD));
        if (isTaken(forged)) {
            return failed("envelope.forged-accepted", http(forged));
        }
        TrialDelivery unsigned = send(List.of(), event("unsigned", PLAIN_PAYLOAD));
        if (isTaken(unsigned)) {
            return failed("envelope.unsigned-accepted", http(unsigned));
        }
        TrialDelivery awkward = send(event("raw", AWKWARD_PAYLOAD));
        return isTaken(awkward)
                ? passed(
                        couldDemandEmptyBody(plain) ? "envelope.proven-empty" : "envelope.proven",
                        http(plain),
                        http(forged))
                : failed("envelope.not-raw", http(awkward));
    }

    /** Whether the receiver accepts without a body, so that the finding can advise a stricter success rule. */
    private boolean couldDemandEmptyBody(TrialDelivery response) {
        HttpConfig.SuccessWhen rule = route.format().success();
        return (response.status() == 200 || response.status() == 204)
                && response.body().isEmpty()
                && rule.body().isEmpty()
                && !rule.statuses().equals(Set.of(204));
    }

    /** Whether {@link #path} has got through to the receiver, so that further rules can be tested. */
    boolean isAccepted() {
        return isAccepted;
    }

    /** The response to the test order's payment, or else to an event without money, if the receiver has taken it. */
    Optional<TrialDelivery> success() {
        return success;
    }

    /** Rule 3. If the receiver books the payment of an order that does not exist, it is refunded. */
    ReceiverFinding unknownOrders(String currency) throws InterruptedException {
        for (String order : List.of(run, "")) {
            var missing = new TestOrder(order, 1, currency);
            String name = order.isEmpty() ? "empty" : "unknown";
            Delivery payment = effect(name, EffectKind.PAID, missing);
            TrialDelivery first = send(payment);
            if (first.status() == 0) {
                return failed("envelope.slow", first.summary());
            }
            if (!isWaiting(first)) {
                if (isTaken(first)) {
                    send(effect(name, EffectKind.REFUNDED, missing));
                }
                return failed(order.isEmpty() ? "envelope.empty-order" : "envelope.unknown-order", http(first));
            }
            TrialDelivery again = send(payment);
            if (!isWaiting(again)) {
                return failed("envelope.key-stored", http(again));
            }
        }
        return passed("envelope.waits");
    }

    /**
     * Rules 1, 2 and 4: a refund before its payment, the payment several times at once, then both again. The order's
     * balance, if there is a probe, must follow each step.
     */
    List<ReceiverFinding> repeats(TestOrder order, Optional<BalanceChecks> probe) throws InterruptedException {
        List<BalanceChecks.Reading> readings = new ArrayList<>();
        read(probe, order, 0, readings);
        Delivery refund = effect("order", EffectKind.REFUNDED, order);
        Delivery payment = effect("order", EffectKind.PAID, order);
        TrialDelivery early = send(refund);
        long refunded = isTaken(early) ? order.amountMinor() : 0;
        read(probe, order, -refunded, readings);
        List<TrialDelivery> together = sendTogether(payment);
        TrialDelivery repeated = send(payment);
        if (!isTaken(repeated) && together.stream().noneMatch(EnvelopeCheck::isTaken)) {
            return List.of(failed("envelope.order-refused", order.id(), repeated.summary()));
        }
        if (isTaken(repeated)) {
            success = Optional.of(repeated);
        }
        read(probe, order, order.amountMinor() - refunded, readings);
        TrialDelivery late = send(refund);
        read(probe, order, 0, readings);
        List<ReceiverFinding> faults = new ArrayList<>();
        if (!isTaken(repeated)) {
            faults.add(failed("envelope.repeat-refused", repeated.summary()));
        } else {
            together.stream()
                    .filter(one -> one.outcome() instanceof Outcome.Permanent)
                    .findFirst()
                    .ifPresent(one -> faults.add(failed("envelope.race-refused", http(one))));
        }
        if (early.outcome() instanceof Outcome.Permanent) {
            faults.add(failed("envelope.early-refund", http(early)));
        } else if (!isTaken(late) && faults.isEmpty()) {
            faults.add(failed(isTaken(early) ? "envelope.repeat-refused" : "envelope.early-refund", late.summary()));
        }
        if (!faults.isEmpty()) {
            return List.copyOf(faults);
        }
        return Stream.concat(
                        Stream.of(passed("envelope.repeats", order.id())),
                        BalanceChecks.followed(order.id(), readings).stream())
                .toList();
    }

    private static void read(
            Optional<BalanceChecks> probe, TestOrder order, long changeMinor, List<BalanceChecks.Reading> into)
            throws InterruptedException {
        if (probe.isPresent()) {
            into.add(new BalanceChecks.Reading(probe.get().read(order.id()), changeMinor));
        }
    }

    private List<TrialDelivery> sendTogether(Delivery delivery) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<TrialDelivery> one = () -> send(delivery);
            return threads.invokeAll(Collections.nCopies(SIMULTANEOUS, one)).stream()
                    .map(Future::resultNow)
                    .toList();
        }
    }

    /** Done, or accepted for later. */
    private static boolean isTaken(TrialDelivery response) {
        return response.isDone() || response.status() == 202;
    }

    private static boolean isWaiting(TrialDelivery response) {
        return response.outcome() instanceof Outcome.Park;
    }

    private static boolean isUnauthorised(TrialDelivery response) {
        return response.status() == 401 || response.status() == 403;
    }

    private static String http(TrialDelivery response) {
        boolean saysEnough = response.status() >= 300 || isTaken(response);
        return saysEnough ? "HTTP " + response.status() + response.redirectNote() : response.summary();
    }

    private TrialDelivery send(Delivery delivery) throws InterruptedException {
        return TrialDelivery.send(route, tools, delivery);
    }

    private TrialDelivery send(List<String> secrets, Delivery delivery) throws InterruptedException {
        var other = new HttpConfig(
                route.url(), route.format(), route.timeouts(), secrets, route.answers(), route.client(), route.body());
        return TrialDelivery.send(other, tools, delivery);
    }

    private Delivery event(String name, String payload) {
        return delivery("tallygate:event:" + run + "-" + name, "", payload, Optional.empty());
    }

    private Delivery effect(String name, EffectKind kind, TestOrder order) {
        String payment = run + "-" + name;
        var effect = new LedgerEffect(kind, kind.sign() * order.amountMinor(), order.currency(), payment);
        return delivery("tallygate:" + kind.code() + ":" + payment, order.id(), PLAIN_PAYLOAD, Optional.of(effect));
    }

    private Delivery delivery(String key, String order, String payload, Optional<LedgerEffect> effect) {
        return new Delivery(
                taskIds.incrementAndGet(),
                "tallygate",
                "tallygate",
                "tallygate",
                "",
                effect.map(booked -> booked.deltaMinor() < 0 ? "refund" : "payment")
                        .orElse("other"),
                order,
                key,
                "tallygate.check",
                effect.isPresent() ? key : "",
                effect.map(booked -> OptionalLong.of(Math.abs(booked.deltaMinor())))
                        .orElse(OptionalLong.empty()),
                effect.map(LedgerEffect::currency).orElse(""),
                1,
                1,
                tools.clock().instant(),
                key,
                "",
                new RawRequest("", "", "", "", List.of(), new byte[0], ""),
                payload.getBytes(StandardCharsets.UTF_8),
                effect,
                "",
                true);
    }
}
