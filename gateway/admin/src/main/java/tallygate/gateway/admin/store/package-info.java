/** Creates the stores of operators, and joins those of the earlier modules. */
@NullMarked
package tallygate.gateway.admin.store;

import org.jspecify.annotations.NullMarked;
