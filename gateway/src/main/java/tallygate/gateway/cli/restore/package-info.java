/** Turns a dump and the binary logs after it into a script that restores Tallygate's tables and no others. */
@NullMarked
package tallygate.gateway.cli.restore;

import org.jspecify.annotations.NullMarked;
