package tallygate.gateway.reconcile.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.routing.Opening;
import tallygate.signature.RawRequest;

/** Seeded simulation of inquiries with node crashes, expired leases and unavailable or undecided providers. */
class InquirySimulationTest {
    private static final Instant EPOCH = Instant.parse("2026-11-30T00:00:00Z");
    private static final Duration UNTIL = Duration.ofDays(10);
    private static final int QUESTIONS = 6;

    @BeforeAll
    static void quiet() {
        ((Logger) LoggerFactory.getLogger("tallygate.gateway")).setLevel(Level.OFF);
    }

    @AfterAll
    static void loud() {
        ((Logger) LoggerFactory.getLogger("tallygate.gateway")).setLevel(null);
    }

    /** A node crashes during a query. */
    private static final class Died extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final class History implements ProviderClients {
        final SplittableRandom random;
        Instant now = EPOCH;
        final MemoryInquiries inquiries;
        final InMemoryStore tasks = new InMemoryStore(() -> now);
        final List<DiscrepancyFinding> opened = new ArrayList<>();
        /** The provider's eventual outcome: paid or not. */
        final Map<String, Boolean> truth = new HashMap<>();

        final Set<String> toldPaid = new HashSet<>();
        final TaskIds ids = new TaskIds(1, 0, InstantSource.fixed(EPOCH));
        int depth;

        History(long seed, boolean isFenced) {
            this.random = new SplittableRandom(seed);
            this.inquiries = new MemoryInquiries(() -> now, isFenced);
        }

        void run() throws InterruptedException {
            for (int i = 0; i < QUESTIONS; i++) {
                String id = "pi_" + i;
                truth.put(id, random.nextBoolean());
                Inquiry.Reason reason = Inquiry.Reason.values()[random.nextInt(3)];
                inquiries.open(
                        new Inquiry(
                                "shop",
                                reason,
                                "paid:" + id,
                                "shop",
                                id,
                                "o",
                                OptionalLong.of(100),
                                "EUR",
                                Optional.empty()),
                        Duration.ofMinutes(5),
                        UNTIL);
            }
            Instant end = EPOCH.plus(UNTIL).plus(Duration.ofDays(3));
            while (now.isBefore(end)) {
                now = now.plus(Duration.ofMinutes(5 + random.nextInt(240)));
                node();
            }
            check();
        }

        private void node() throws InterruptedException {
            try {
                node(() -> new InquiryProcessor.Schedule(
                                List.of(Duration.ofMinutes(5), Duration.ofHours(1)), Duration.ofDays(1), UNTIL))
                        .round();
            } catch (Died e) {
                assertThat(e).as("its questions are asked when the lease ends").isNotNull();
            }
        }

        private InquiryProcessor node(java.util.function.Supplier<InquiryProcessor.Schedule> schedule) {
            Recovery recovery = new Recovery(tasks, ids::next, Duration.ofDays(400), () -> now, (_, _, _) -> false);
            return new InquiryProcessor(
                    new InquiryProcessor.Stores(
                            inquiries, statements(), discrepancies(), (_, _) -> Opening.stated(Instant.EPOCH)),
                    recovery,
                    this,
                    schedule,
                    _ -> {});
        }

        /** Implements only what the processor uses. */
        private StatementStore statements() {
            return (StatementStore) Proxy.newProxyInstance(
                    StatementStore.class.getClassLoader(),
                    new Class<?>[] {StatementStore.class},
                    (_, method, given) -> {
                        if (method.getName().equals("isIgnored")) {
                            return false;
                        }
                        assertThat(method.getName()).isEqualTo("byEffects");
                        Map<String, LocalPayment> found = new HashMap<>();
                        tasks.rows().stream()
                                .filter(row -> row.effectKey().startsWith("shop:"))
                                .filter(row -> ((java.util.Collection<?>) given[1])
                                        .contains(row.effectKey().substring(5)))
                                .forEach(row -> found.put(
                                        row.effectKey().substring(5),
                                        new LocalPayment(
                                                row.id(),
                                                "shop",
                                                "o",
                                                row.effectKey().substring(5),
                                                "",
                                                row.amountMinor(),
                                                row.currency(),
                                                row.status(),
                                                false,
                                                false,
                                                Optional.empty(),
                                                LocalPayment.Evidence.EVENT)));
                        return found;
                    });
        }

        private DiscrepancyStore discrepancies() {
            return (DiscrepancyStore) Proxy.newProxyInstance(
                    DiscrepancyStore.class.getClassLoader(),
                    new Class<?>[] {DiscrepancyStore.class},
                    (_, method, given) -> {
                        if (method.getName().equals("open")) {
                            opened.add((DiscrepancyFinding) given[0]);
                            return new DiscrepancyStore.Opened.Fresh(opened.size());
                        }
                        return true;
                    });
        }

        @Override
        public Optional<StateQuery> state(String endpoint) {
            return Optional.of((subject, _) -> answer(subject.transactionId()));
        }

        private StateQuery.Found answer(String id) throws InterruptedException {
            switch (random.nextInt(8)) {
                case 0 -> throw new Died();
                case 1 -> {
                    // This node pauses until its lease expires and another node takes over.
                    if (depth < 2) {
                        depth++;
                        now = now.plus(Duration.ofMinutes(11));
                        node();
                        depth--;
                    }
                }
                case 2 -> {
                    return StateQuery.Found.Failed.later(Sentence.verbatim("away"));
                }
                case 3 -> {
                    return new StateQuery.Found.NoSuch(Sentence.verbatim("not yet"));
                }
                case 4 -> {
                    return new StateQuery.Found.Known(StateQuery.PaymentStatus.IN_PROGRESS, List.of());
                }
                default -> {
                    // The final response follows below.
                }
            }
            if (!truth.getOrDefault(id, false)) {
                return new StateQuery.Found.Known(StateQuery.PaymentStatus.ENDED_UNPAID, List.of());
            }
            toldPaid.add("shop:paid:" + id);
            PaymentEvent paid = new PaymentEvent(
                    id + ":paid",
                    "paid",
                    "payment",
                    "o",
                    id,
                    "1.00",
                    OptionalLong.of(100),
                    "EUR",
                    "paid",
                    Optional.empty(),
                    Optional.of(new PaymentEvent.Effect("paid", id)),
                    new byte[32],
                    new byte[] {'{', '}'});
            return new StateQuery.Found.Known(StateQuery.PaymentStatus.PAID, List.of(paid));
        }

        private void check() {
            for (MemoryInquiries.Row row : inquiries.rows) {
                assertThat(row.status)
                        .as("asked until its end: %s", row.inquiry)
                        .isPositive();
                assertThat(row.ends).as("ended once: %s", row.inquiry).isEqualTo(1);
                boolean isPaid = tasks.rows().stream()
                        .anyMatch(task -> task.effectKey().equals("shop:" + row.inquiry.reference()));
                assertThat(!isPaid || toldPaid.contains("shop:" + row.inquiry.reference()))
                        .as("brought in on the provider's word only")
                        .isTrue();
            }
            List<String> effects = tasks.rows().stream()
                    .map(task -> task.effectKey())
                    .filter(key -> !key.isEmpty())
                    .toList();
            assertThat(effects).as("one task an effect").doesNotHaveDuplicates();
        }

        @Override
        public Optional<EventList> events(String endpoint) {
            return Optional.empty();
        }

        @Override
        public List<PaymentEvent> read(String endpoint, RawRequest request) {
            return List.of();
        }

        @Override
        public Optional<Account.Target> target(String endpoint) {
            return Optional.of(SampleAccounts.target("shop", "stripe"));
        }

        @Override
        public Set<String> openTypes() {
            return Set.of();
        }

        @Override
        public QueryTools tools() {
            return new QueryTools(
                    _ -> {
                        throw new IllegalStateException("nobody calls out here");
                    },
                    () -> now,
                    random);
        }
    }

    private static boolean isBroken(long seed, boolean isFenced) {
        try {
            new History(seed, isFenced).run();
            return false;
        } catch (AssertionError e) {
            return true;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void neverLosesAnInquiryOrRecoversAnUnconfirmedPayment() {
        assertThat(LongStream.rangeClosed(1, 500)
                        .filter(seed -> isBroken(seed, true))
                        .boxed())
                .as("seeds of broken histories")
                .isEmpty();
    }

    @Test
    void detectsStaleWritesWhenFencingIsDisabled() {
        assertThat(LongStream.rangeClosed(1, 500).anyMatch(seed -> isBroken(seed, false)))
                .isTrue();
    }
}
