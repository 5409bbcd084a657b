/** Runs the user's own Java on routes of {@code kind: local}, and keeps its mistakes on those routes. */
@NullMarked
package tallygate.gateway.local;

import org.jspecify.annotations.NullMarked;
