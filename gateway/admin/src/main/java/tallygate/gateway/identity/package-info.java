/** Users, roles, sessions and API tokens, without HTTP or SQL. */
@NullMarked
package tallygate.gateway.identity;

import org.jspecify.annotations.NullMarked;
