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
    /** The path of the route's {@code url}, and of its {@code probe}. */
    String value();

    /** Also calls the method for events that move no money. */
    boolean everyEvent() default false;

    /**
     * Identifies the receiver's keys. The default is {@code spring.application.name} followed by the path, such as {@code shop/payments}.
     * Before you change either, set this to the old name, or a delivery that comes again is booked again.
     */
    String name() default "";

    /** The bean name of the transaction manager whose data source the method writes to; by default the primary one. */
    String transactionManager() default "";
}
