/** Serves receivers and saga participants in Spring Boot, inside the application's own transactions. */
@NullMarked
package tallygate.callback.spring;

import org.jspecify.annotations.NullMarked;
