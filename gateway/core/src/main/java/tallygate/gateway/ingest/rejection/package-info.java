/** Limits and records the callbacks that fail verification. Start with {@link RejectionRecorder}. */
@NullMarked
package tallygate.gateway.ingest.rejection;

import org.jspecify.annotations.NullMarked;
