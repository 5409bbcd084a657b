/** Loads and reloads TLS keys and certificates. */
@NullMarked
package tallygate.gateway.http.tls;

import org.jspecify.annotations.NullMarked;
