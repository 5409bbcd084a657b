/** The one client through which the gateway queries providers for the state of payments. */
@NullMarked
package tallygate.gateway.provider;

import org.jspecify.annotations.NullMarked;
