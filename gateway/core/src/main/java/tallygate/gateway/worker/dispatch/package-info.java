/** Starts a task's handler and takes its outcome. Start with {@link TaskDispatcher}. */
@NullMarked
package tallygate.gateway.worker.dispatch;

import org.jspecify.annotations.NullMarked;
