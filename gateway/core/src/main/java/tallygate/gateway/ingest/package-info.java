/**
 * Verifies and deduplicates callbacks, has {@code commit} store them, and only then acknowledges them. Start with
 * {@link CallbackIntake}.
 */
@NullMarked
package tallygate.gateway.ingest;

import org.jspecify.annotations.NullMarked;
