import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;

/** Waits, and then appends the delivery to the log that receiver.py adds up. */
public final class SleepingHandler implements CallbackHandler {
    private OutputStream log;

    @Override
    public void open(HandlerContext context) throws IOException {
        log = new FileOutputStream("deliveries", true);
    }

    @Override
    public boolean handle(Envelope event, HandlerContext context) throws Exception {
        long millis = Long.parseLong(context.settings().get("millis"));
        if (millis > 0) {
            Thread.sleep(millis);
        }
        String line = "/tallygate " + event.idempotencyKey() + " " + event.deltaMinor() + " " + event.bizId() + "\n";
        log.write(line.getBytes(StandardCharsets.UTF_8));
        return true;
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
