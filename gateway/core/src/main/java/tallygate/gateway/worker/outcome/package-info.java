/**
 * Turns an attempt's outcome into a transition with {@link TransitionPolicy}, and commits it with
 * {@link OutcomeWriter}.
 */
@NullMarked
package tallygate.gateway.worker.outcome;

import org.jspecify.annotations.NullMarked;
