/** Hardened JSON, XML and form parsers, and helpers that build events from their results. */
@NullMarked
package tallygate.callback.provider.read;

import org.jspecify.annotations.NullMarked;
