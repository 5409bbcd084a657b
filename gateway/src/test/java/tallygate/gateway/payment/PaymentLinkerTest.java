package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

class PaymentLinkerTest {
    private final List<Object> loaded = new ArrayList<>();
    private final List<Object> linked = new ArrayList<>();

    private static PaymentEntry event(long id, String... paymentIds) {
        return new PaymentEntry(
                new TaskId(id),
                "shop",
                "",
                Optional.empty(),
                "",
                "order-1",
                OptionalLong.empty(),
                "",
                Instant.EPOCH,
                TaskStatus.SUCCESS,
                false,
                1,
                new PaymentInfo(0, List.of(paymentIds), "", 0, "", List.of()).with(PaymentInfo.Flag.TRACKED));
    }

    /** All events are due, and each leads to all others. */
    private PaymentStore store(PaymentEntry... events) {
        return (PaymentStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PaymentStore.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "claimUnlinked" ->
                        List.of(events).stream().map(PaymentEntry::id).toList();
                    case "eventsOfPayment" -> {
                        loaded.add(arguments[0]);
                        yield List.of(events);
                    }
                    case "markLinked" -> linked.addAll((List<?>) arguments[0]);
                    default -> null;
                });
    }

    @Test
    void loadsEventsThatShareAPaymentIdOnce() {
        new PaymentLinker(store(event(1, "pi_1"), event(2, "pi_1", "ch_1"), event(3, "re_1"))).linkDue();

        assertThat(loaded).containsExactly(new TaskId(1), new TaskId(3));
        assertThat(linked).containsExactly(new TaskId(1), new TaskId(2), new TaskId(3));
    }
}
