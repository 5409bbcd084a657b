package tallygate.callback.spring;

/** Refuses a saga step for good. The step's writes are rolled back, and operators see the reason. */
public final class StepRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StepRefusedException(String reason) {
        super(reason);
    }
}
