package tallygate.callback.receiver;

/**
 * Your own code, which the gateway's worker pool runs on a route of {@code kind: local}. The class is public and has a
 * public constructor without arguments. Each route has one instance, which several threads call at once.
 */
@FunctionalInterface
public interface CallbackHandler {
    /**
     * Handles one delivery. On a route with a {@code database}, anything but {@code true} rolls the transaction back.
     *
     * @return false if the order does not exist yet; the delivery then waits without using a retry
     * @throws DeliveryRefusedException to fail the delivery for good; any other exception is retried
     */
    boolean handle(Envelope event, HandlerContext context) throws Exception;

    /**
     * Opens the handler's own resources, before its first delivery. The transaction is committed afterwards, and may
     * create tables. If this throws, the instance is closed, and the next delivery tries a new one. The route's
     * {@code timeout} limits it. Give Spring or MyBatis {@link HandlerContext#dataSource} here.
     */
    default void open(HandlerContext context) throws Exception {}

    /** Called when the gateway stops, or when a reload has changed or removed the route's handler. */
    default void close() throws Exception {}
}
