/** Finds and changes sagas for operators. */
@NullMarked
package tallygate.gateway.saga.admin;

import org.jspecify.annotations.NullMarked;
