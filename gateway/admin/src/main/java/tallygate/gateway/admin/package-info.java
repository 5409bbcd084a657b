/**
 * The management listener: health, metrics, API and console.
 *
 * <p>The module {@code admin} has what people and their scripts use on a running gateway: routes of the API, pages,
 * logins and tokens, searches, bulk jobs, approvals and retention. It decides nothing about money itself.
 */
@NullMarked
package tallygate.gateway.admin;

import org.jspecify.annotations.NullMarked;
