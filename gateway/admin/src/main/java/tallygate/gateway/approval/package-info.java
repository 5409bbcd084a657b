/** Approval requests, and one class for each action that is subject to approval. */
@NullMarked
package tallygate.gateway.approval;

import org.jspecify.annotations.NullMarked;
