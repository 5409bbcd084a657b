/** What operators use: search, timelines, approvals and bulk retries. */
@NullMarked
package tallygate.gateway.operations;

import org.jspecify.annotations.NullMarked;
