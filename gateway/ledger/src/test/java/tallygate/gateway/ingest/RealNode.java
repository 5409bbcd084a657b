package tallygate.gateway.ingest;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.IntakeRig;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.ingest.store.MySqlDuplicateStore;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.store.PaymentStore;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.MySqlRejectedStore;

/** A node with the real stores and the threads it has in production; only HTTP is left out. */
final class RealNode implements AutoCloseable {
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final RecordingHandOver workers = new RecordingHandOver(Integer.MAX_VALUE);
    final CallbackIntake intake;
    private final Connections connections;
    private final PaymentStore payments;

    RealNode(TestDatabase database, int number, int writers) {
        this(database, number, writers, IngestLimits.standard().responseTimeout());
    }

    RealNode(TestDatabase database, int number, int writers, Duration responseTimeout) {
        Clock clock = Clock.systemUTC();
        connections = database.open();
        TaskIds ids = new TaskIds(number, 0, clock);
        payments = LedgerStoreRig.payments(connections, new AtomicBoolean(), BookingContext.NONE, ids::next);
        Optional<NodeIdentity> identity = Optional.of(new NodeIdentity(ids, 9_000 + number));
        IngestLimits standard = IngestLimits.standard();
        intake = new CallbackIntake(
                () -> LedgerStoreRig.intake(connections, "writer", ids::next),
                new MySqlRejectedStore(connections.pool(), connections.cipher()),
                new MySqlDuplicateStore(connections.pool()),
                workers,
                () -> identity,
                CertificateRequests.NONE,
                new RuntimeContext(clock, System::nanoTime, new SplittableRandom(number), meters),
                new IngestLimits(
                        writers,
                        standard.batchRows(),
                        standard.batchBytes(),
                        standard.queueRows(),
                        standard.queueBytes(),
                        responseTimeout,
                        standard.lease(),
                        standard.cacheBytes(),
                        standard.dedupMemory(),
                        standard.verifyThreads(),
                        standard.verifyQueue(),
                        standard.largeBodyBytes()),
                RejectionLimits.standard(),
                new EndpointTable(List.of(IntakeRig.endpoint("shop"))));
        intake.start();
    }

    Exchange post(String body) {
        Exchange exchange = new Exchange();
        intake.handle(IntakeRig.request("POST", "/callbacks/shop", body), exchange);
        return exchange;
    }

    /** Books what a lost race has left in the booking lane. */
    void bookDue() {
        payments.book(payments.due(Duration.ofDays(1)));
    }

    double total(String counter) {
        return meters.find(counter).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    @Override
    public void close() {
        try {
            intake.drain(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        connections.close();
    }
}
