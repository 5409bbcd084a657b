/** The management listener: health, metrics, API and console. */
@NullMarked
package tallygate.gateway.admin;

import org.jspecify.annotations.NullMarked;
