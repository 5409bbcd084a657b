/** SQL for users, sessions and tokens. */
@NullMarked
package tallygate.gateway.mysql.identity;

import org.jspecify.annotations.NullMarked;
