/** How tasks and rejected requests are stored. Start with {@link IntakeStore}. */
@NullMarked
package tallygate.gateway.task.intake;

import org.jspecify.annotations.NullMarked;
