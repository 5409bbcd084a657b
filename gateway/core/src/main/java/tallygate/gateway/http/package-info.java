/**
 * The Netty-based callback listener: parses requests into {@code RawRequest}s, enforces limits and writes responses.
 */
@NullMarked
package tallygate.gateway.http;

import org.jspecify.annotations.NullMarked;
