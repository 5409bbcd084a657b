/** Node membership, clock skew and configuration drift. */
@NullMarked
package tallygate.gateway.node;

import org.jspecify.annotations.NullMarked;
