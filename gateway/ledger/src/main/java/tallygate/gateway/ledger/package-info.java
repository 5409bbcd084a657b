/**
 * The booking rules, without I/O: {@link Fact}s add up to a {@link Balance}, from which {@link EntryRules} derives the
 * entries.
 *
 * <p>The module {@code ledger} has what needs to know a payment, but no statement: booking, discrepancies, queries to
 * providers, the probes of receivers, and forwarding to unchanged shops.
 */
@NullMarked
package tallygate.gateway.ledger;

import org.jspecify.annotations.NullMarked;
