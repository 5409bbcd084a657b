/** Monitors key expiry and tests candidate keys against recorded webhooks. */
@NullMarked
package tallygate.gateway.ingest.keys;

import org.jspecify.annotations.NullMarked;
