/** Login, sessions and token authentication. */
@NullMarked
package tallygate.gateway.admin.account;

import org.jspecify.annotations.NullMarked;
