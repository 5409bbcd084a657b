/** View models and formatting for the console's templates. */
@NullMarked
package tallygate.gateway.admin.console.view;

import org.jspecify.annotations.NullMarked;
