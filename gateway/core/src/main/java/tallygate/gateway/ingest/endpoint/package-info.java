/** Endpoints: where providers call, with their limits and metrics. */
@NullMarked
package tallygate.gateway.ingest.endpoint;

import org.jspecify.annotations.NullMarked;
