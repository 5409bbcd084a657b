package tallygate.callback.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean's method {@code boolean name(Envelope event)} as a receiver. It is called for each verified movement of
 * money, in the transaction that stores the idempotency key. It returns false if the order is not known yet. Then, or
 * after an exception, everything is rolled back and the delivery comes again. A {@code DeliveryRefusedException} fails
 * it for good. Deliveries of one order take turns, also across instances.
 *
 * <pre>
 * &#64;PaymentReceiver("/payments")
 * boolean book(Envelope event) {
 *     return orders.add(event.bizId(), event.currency(), event.deltaMinor());
 * }
 * </pre>
 *
 * <p>Pitfalls:
 *
 * <ul>
 *   <li>Write on the calling thread, to the data source that holds {@code applied_effect}. After a booking in a
 *       {@code REQUIRES_NEW} transaction or on another data source, a failure stops the delivery for an operator. A
 *       write in an {@code @Async} method is not noticed, so a failure books it twice or never.
 *   <li>Mail and HTTP calls are repeated when the delivery comes again.
 *   <li>Changing the path or {@code spring.application.name} changes the receiver's {@link #name}.
 *   <li>Your exception handlers and response wrappers never see the response, which the starter writes itself.
 * </ul>
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface PaymentReceiver {
    /** The path of the route's {@code url}, and of its {@code probe}, which {@link OrderBalance} extends. */
    String value();

    /** Also calls the method for events that move no money. */
    boolean everyEvent() default false;

    /**
     * Identifies the receiver's keys. The default is {@code spring.application.name} followed by the path, such as
     * {@code shop/payments}. When you change either, set this to the old name. Otherwise a delivery that comes again
     * fails for an operator.
     */
    String name() default "";

    /** The bean name of the transaction manager whose data source the method writes to; by default the primary one. */
    String transactionManager() default "";
}
