package tallygate.gateway.saga.store;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import tallygate.gateway.saga.SagaStatus;

/** One state that sums up all sagas of an order: the worst among those that still count. Worst comes first. */
public enum OrderSagaState {
    /** Also while its compensations run, or after one has failed. */
    ROLLED_BACK,
    /** A saga is suspended until an operator decides. */
    HELD,
    RUNNING,
    AWAITING_PAYMENT,
    COMPLETED,
    NONE;

    public static OrderSagaState of(List<SagaAdminStore.Row> sagas) {
        return sagas.stream()
                .filter(saga -> sagas.stream().noneMatch(other -> replaces(other, saga)))
                .map(OrderSagaState::of)
                .min(Comparator.naturalOrder())
                .orElse(NONE);
    }

    private static OrderSagaState of(SagaAdminStore.Row saga) {
        return switch (saga.status()) {
            case COMPENSATING, COMPENSATED, COMPENSATION_FAILED -> ROLLED_BACK;
            case COMPLETED -> COMPLETED;
            case CREATED, RUNNING -> saga.isHeld() ? HELD : saga.waitsUntil().isPresent() ? AWAITING_PAYMENT : RUNNING;
        };
    }

    /**
     * True if {@code other} makes up for the rollback of {@code saga}, which then no longer counts: the saga was run
     * again, or another checkout of the order goes on or has completed. Each payment that starts a saga is a purchase
     * of its own: June's renewal does not make up for May's.
     */
    private static boolean replaces(SagaAdminStore.Row other, SagaAdminStore.Row saga) {
        if (saga.status() != SagaStatus.COMPENSATED || !other.type().equals(saga.type())) {
            return false;
        }
        boolean isLater = other.row() > saga.row();
        boolean isCompleted = other.status() == SagaStatus.COMPLETED;
        return other.task().equals(saga.task())
                ? isLater || !other.status().isRolledBack()
                : other.task().isEmpty() && isLater && isCompleted;
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
