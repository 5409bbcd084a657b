/** Finds the client's address behind trusted proxies. */
@NullMarked
package tallygate.gateway.http.proxy;

import org.jspecify.annotations.NullMarked;
