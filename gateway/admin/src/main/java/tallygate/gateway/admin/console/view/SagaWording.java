package tallygate.gateway.admin.console.view;

import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.store.SagaAdminStore;

/** How the console words a saga, on its own pages and on those of its order and its discrepancy. */
public final class SagaWording {
    private SagaWording() {}

    public static String address(SagaId saga) {
        return "/sagas/" + LocalUrls.encode(saga.value());
    }

    /** The status, with the deadline or the error below it. */
    public static Listing.Cell state(PageContext context, SagaAdminStore.Row saga) {
        if (saga.isHeld()) {
            return Listing.Cell.withIcon("dead", context.text("saga.on-hold"), error(context, saga.error()));
        }
        // A saga that completed after a retry still has its last error.
        String error = saga.status() == SagaStatus.COMPLETED ? "" : error(context, saga.error());
        return saga.waitsUntil()
                .map(deadline -> Listing.Cell.withIcon(
                        "pending",
                        context.text("saga.awaits-payment"),
                        context.text("saga.waits-until", context.time(deadline))))
                .orElseGet(() -> Listing.Cell.withIcon(sign(saga.status()), status(context, saga.status()), error));
    }

    public static String error(PageContext context, Sentence stored) {
        return context.text(stored);
    }

    /** Of a timeline entry: a participant's reply, or the status after an operator's action. */
    public static String outcome(PageContext context, String stored) {
        return Stream.of(SagaStatus.values())
                .filter(status -> stored.endsWith(status.name()))
                .findFirst()
                .map(status -> stored.replace(status.name(), status(context, status)))
                .orElseGet(() -> context.label("saga-outcome", stored));
    }

    private static String sign(SagaStatus status) {
        return switch (status) {
            case CREATED -> "pending";
            case RUNNING -> "processing";
            case COMPLETED -> "success";
            case COMPENSATING -> "waits";
            case COMPENSATED -> "compensated";
            case COMPENSATION_FAILED -> "dead";
        };
    }

    public static String status(PageContext context, SagaStatus status) {
        return switch (status) {
            case CREATED -> context.text("saga.created");
            case RUNNING -> context.text("common.running");
            case COMPLETED -> context.text("common.completed");
            case COMPENSATING -> context.text("saga.compensating");
            case COMPENSATED -> context.text("saga.compensated");
            case COMPENSATION_FAILED -> context.text("saga.compensation-failed");
        };
    }
}
