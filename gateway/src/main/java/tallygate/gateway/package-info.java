/**
 * The module {@code gateway} makes a program of the other five. {@code cli} has the commands, {@code bootstrap} turns
 * the configuration into running objects, and {@code mysql} creates all stores and checks a database.
 *
 * <p>Code belongs here if it is a command, or only connects features. Tests of flows across modules are here too.
 */
@NullMarked
package tallygate.gateway;

import org.jspecify.annotations.NullMarked;
