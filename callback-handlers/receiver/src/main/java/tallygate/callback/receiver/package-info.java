/** What a Java receiver needs: the envelope, its signature, once-only booking and test deliveries. Runs on Java 8. */
@NullMarked
package tallygate.callback.receiver;

import org.jspecify.annotations.NullMarked;
