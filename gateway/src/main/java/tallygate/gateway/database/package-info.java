/** Creates the stores of all modules, and checks or repairs the whole database. */
@NullMarked
package tallygate.gateway.database;

import org.jspecify.annotations.NullMarked;
