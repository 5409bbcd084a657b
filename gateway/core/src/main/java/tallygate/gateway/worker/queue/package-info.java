/** The tasks that this node has leased, and each route's capacity. Start with {@link InFlightTasks}. */
@NullMarked
package tallygate.gateway.worker.queue;

import org.jspecify.annotations.NullMarked;
