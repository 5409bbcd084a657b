/**
 * HTTP plumbing of the management listener: routing, authentication, authorisation, CSRF protection and rate limits.
 */
@NullMarked
package tallygate.gateway.admin.web;

import org.jspecify.annotations.NullMarked;
