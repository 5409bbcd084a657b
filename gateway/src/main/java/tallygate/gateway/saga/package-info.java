/**
 * Saga orchestration: runs all steps or compensates them. Every call is recorded by a guarded transition before it is
 * sent.
 */
@NullMarked
package tallygate.gateway.saga;

import org.jspecify.annotations.NullMarked;
