/** Opens the connections and creates the core's stores. */
@NullMarked
package tallygate.gateway.mysql.core;

import org.jspecify.annotations.NullMarked;
