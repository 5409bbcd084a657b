package tallygate.gateway.task;

/**
 * What a key revocation says about a task, whatever its status. The codes are what {@code async_task.suspect} holds,
 * where NULL stands for 0.
 */
public enum Suspicion {
    NONE(0),
    /** It arrived in a revocation's span, and may be forged. A claim holds it instead of starting an attempt. */
    SUSPECT(1),
    /** An operator has confirmed that it is real, so its webhook may be signed again with a current key. */
    RELEASED(2);

    private final int code;

    Suspicion(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** A damaged code confirms nothing. */
    public static Suspicion of(int code) {
        return code == NONE.code ? NONE : code == RELEASED.code ? RELEASED : SUSPECT;
    }
}
