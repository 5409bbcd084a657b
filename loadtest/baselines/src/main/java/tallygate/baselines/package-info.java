/** The Spring Boot service that the whole-job benchmark runs beside the gateway. */
@NullMarked
package tallygate.baselines;

import org.jspecify.annotations.NullMarked;
