/**
 * Leases tasks, runs their handlers and records the outcomes. {@link Worker} gives {@link WorkerEngine} its threads. A
 * task passes the subpackages {@code lease}, {@code queue}, {@code dispatch} and {@code outcome}.
 */
@NullMarked
package tallygate.gateway.worker;

import org.jspecify.annotations.NullMarked;
