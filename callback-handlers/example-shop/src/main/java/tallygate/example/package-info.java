/** An example shop: Spring Boot, MyBatis, a receiver and the four steps of an order saga. */
@NullMarked
package tallygate.example;

import org.jspecify.annotations.NullMarked;
