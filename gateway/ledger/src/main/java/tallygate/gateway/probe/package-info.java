/** Asks receivers and shops' databases whether a delivery took effect. Start with {@link OutcomeProbeJob}. */
@NullMarked
package tallygate.gateway.probe;

import org.jspecify.annotations.NullMarked;
