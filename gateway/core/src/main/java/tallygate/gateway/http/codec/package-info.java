/** Netty's HTTP/1.1 codec, with the listener's limits and refusals. */
@NullMarked
package tallygate.gateway.http.codec;

import org.jspecify.annotations.NullMarked;
