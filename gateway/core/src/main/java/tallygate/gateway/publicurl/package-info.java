/** The check that requests to each endpoint's public URL reach this installation unchanged. */
@NullMarked
package tallygate.gateway.publicurl;

import org.jspecify.annotations.NullMarked;
