/** The console's pages in English and Chinese. Templates are in src/main/jte. */
@NullMarked
package tallygate.gateway.admin.console;

import org.jspecify.annotations.NullMarked;
