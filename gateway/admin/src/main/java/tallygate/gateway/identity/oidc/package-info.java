/** OpenID Connect login, without SQL or pages. */
@NullMarked
package tallygate.gateway.identity.oidc;

import org.jspecify.annotations.NullMarked;
