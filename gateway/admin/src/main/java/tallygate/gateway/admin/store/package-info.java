/** The list of encrypted columns, which spans all modules. */
@NullMarked
package tallygate.gateway.admin.store;

import org.jspecify.annotations.NullMarked;
