/**
 * The task model, without I/O: a {@link NewTask} is stored, runs as a {@link LeasedTask}, and is shown as a
 * {@link TaskRow}. The store interfaces are in the subpackages.
 */
@NullMarked
package tallygate.gateway.task;

import org.jspecify.annotations.NullMarked;
