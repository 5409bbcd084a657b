/**
 * Checks a database: its settings and query plans, and what a restored one holds. Start with {@link DatabaseChecks}.
 */
@NullMarked
package tallygate.gateway.database.check;

import org.jspecify.annotations.NullMarked;
