/** Encryption of stored payloads, and rotation of its keys. */
@NullMarked
package tallygate.gateway.encryption;

import org.jspecify.annotations.NullMarked;
