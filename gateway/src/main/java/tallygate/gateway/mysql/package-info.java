/**
 * Creates the stores of all modules. The subpackages, each in the module of its feature, implement them on MySQL and
 * MariaDB.
 */
@NullMarked
package tallygate.gateway.mysql;

import org.jspecify.annotations.NullMarked;
