package tallygate.callback.participant.sample;

import java.io.IOException;

/** Runs one sample service as a separate process. */
public final class SampleParticipant implements AutoCloseable {
    private final SampleService service;

    private SampleParticipant(SampleService service) {
        this.service = service;
    }

    /**
     * Creates the schema if needed and starts serving.
     *
     * @param name order, stock, coupon or payment
     * @param isGuarded false only to show what happens without a guard
     */
    public static SampleParticipant start(String name, int port, SampleDatabase database, boolean isGuarded)
            throws IOException {
        var service = new SampleService(OrderFlow.named(name), port, isGuarded);
        try {
            service.open(database);
        } catch (IOException e) {
            service.close();
            throw e;
        }
        return new SampleParticipant(service);
    }

    @Override
    public void close() {
        service.close();
    }
}
