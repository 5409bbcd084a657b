/** Migrations, and the check that a schema can take them. */
@NullMarked
package tallygate.gateway.schema;

import org.jspecify.annotations.NullMarked;
