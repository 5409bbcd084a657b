package tallygate.callback.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean's method {@code boolean name(Envelope event)} as a receiver. It is called once per verified movement of money, in the
 * transaction that stores the idempotency key. It returns false if the order is not known yet. Then, or after an exception,
 * everything is rolled back and the delivery comes again.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface PaymentReceiver {
    /** The path of the route's {@code url}. */
    String value();

    /** Also calls the method for events that move no money. */
    boolean everyEvent() default false;
}
