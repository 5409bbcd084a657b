/** The warm-up that {@code serve} runs before it reports ready. */
@NullMarked
package tallygate.gateway.cli.warmup;

import org.jspecify.annotations.NullMarked;
