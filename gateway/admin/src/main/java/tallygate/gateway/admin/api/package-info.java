/** The management API, one class per resource. */
@NullMarked
package tallygate.gateway.admin.api;

import org.jspecify.annotations.NullMarked;
