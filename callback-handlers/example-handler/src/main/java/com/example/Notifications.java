package com.example;

import java.util.concurrent.TimeUnit;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;

/**
 * Tells the shop's staff about money. Its route has no database, so the slow call holds no lock, and may be repeated.
 * Give the idempotency key to a service that can drop repeats.
 */
public final class Notifications implements CallbackHandler {
    @Override
    public boolean handle(Envelope event, HandlerContext context) throws InterruptedException {
        TimeUnit.SECONDS.sleep(2); // Stands in for a mail or SMS service.
        String text =
                "Notified: %s %s %d %s".formatted(event.bizId(), event.kind(), event.deltaMinor(), event.currency());
        System.out.println(text); // console
        return true;
    }
}
