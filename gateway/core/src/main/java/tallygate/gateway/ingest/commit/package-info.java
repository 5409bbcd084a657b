/** Commits verified events in batches, and gives each a {@link Receipt}. Start with {@link GroupCommitter}. */
@NullMarked
package tallygate.gateway.ingest.commit;

import org.jspecify.annotations.NullMarked;
