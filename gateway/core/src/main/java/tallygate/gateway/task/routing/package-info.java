/** Decides which tasks an event becomes, and which of them are held. Start with {@link EventRouting}. */
@NullMarked
package tallygate.gateway.task.routing;

import org.jspecify.annotations.NullMarked;
