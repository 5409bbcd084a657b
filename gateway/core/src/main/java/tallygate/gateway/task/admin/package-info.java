/** How operators and alerts find and change tasks. Start with {@link AdminStore}. */
@NullMarked
package tallygate.gateway.task.admin;

import org.jspecify.annotations.NullMarked;
