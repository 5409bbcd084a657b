/** Takes in statements from uploads and downloads, and decides which days they cover. */
@NullMarked
package tallygate.gateway.reconcile.imports;

import org.jspecify.annotations.NullMarked;
