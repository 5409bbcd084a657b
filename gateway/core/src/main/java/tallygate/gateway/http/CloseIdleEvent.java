package tallygate.gateway.http;

/** Pipeline event that closes a connection without a complete request. */
enum CloseIdleEvent {
    /** The listener is shutting down. */
    SHUTDOWN,
    /** The slot is needed for a new connection. */
    EVICTION
}
