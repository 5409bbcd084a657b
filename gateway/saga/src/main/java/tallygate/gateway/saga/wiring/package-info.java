/** Creates the stores of sagas. */
@NullMarked
package tallygate.gateway.saga.wiring;

import org.jspecify.annotations.NullMarked;
