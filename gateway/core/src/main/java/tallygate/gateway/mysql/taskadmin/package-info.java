/** Finds, counts and changes single tasks, for operators and monitors. */
@NullMarked
package tallygate.gateway.mysql.taskadmin;

import org.jspecify.annotations.NullMarked;
