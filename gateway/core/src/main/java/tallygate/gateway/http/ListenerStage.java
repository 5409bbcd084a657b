package tallygate.gateway.http;

/** The lifecycle state of a listener. */
enum ListenerStage {
    ACCEPTING,
    /** Still accepts, but closes each connection after its next response. */
    DRAINING,
    /** No longer accepts, finishes what is in flight. */
    CLOSING,
    CLOSED;

    /** The value of the gauge {@code tallygate_http_draining}. */
    int number() {
        return switch (this) {
            case ACCEPTING -> 0;
            case DRAINING -> 1;
            case CLOSING -> 2;
            case CLOSED -> 3;
        };
    }
}
