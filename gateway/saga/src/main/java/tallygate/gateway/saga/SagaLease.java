package tallygate.gateway.saga;

/**
 * The right to execute a saga. The epoch is the fencing token and increases with every claim.
 *
 * @param row its number in {@code saga_instance}
 */
public record SagaLease(long row, int epoch) {}
