/** Confirms unsigned notifications through provider APIs, and downloads provider certificates. */
@NullMarked
package tallygate.gateway.confirm;

import org.jspecify.annotations.NullMarked;
