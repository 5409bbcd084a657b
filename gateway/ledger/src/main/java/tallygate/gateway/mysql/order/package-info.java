/** Lists and searches payments. */
@NullMarked
package tallygate.gateway.mysql.order;

import org.jspecify.annotations.NullMarked;
