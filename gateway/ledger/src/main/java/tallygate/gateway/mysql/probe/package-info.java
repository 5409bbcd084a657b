/** Stores the questions to shops' databases. */
@NullMarked
package tallygate.gateway.mysql.probe;

import org.jspecify.annotations.NullMarked;
