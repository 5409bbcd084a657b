package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.Webhooks;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.recovery.Backfill;
import tallygate.gateway.reconcile.recovery.GapCheck;
import tallygate.gateway.reconcile.recovery.GapCheck.Checked;
import tallygate.gateway.reconcile.recovery.MySqlGapStore;
import tallygate.gateway.reconcile.recovery.ProviderClients;
import tallygate.gateway.reconcile.recovery.Recovery;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/** The gap check against a simulated provider, on a real database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("mysql")
class GapCheckTest {
    private static final Instant NOW = Instant.parse("2026-05-02T12:00:00Z");
    private static final Account.Target TARGET = SampleAccounts.target("shop", "stripe");

    private final TaskIds ids = new TaskIds(11, 0, Clock.systemUTC());
    private Optional<LedgerStoreRig> opened = Optional.empty();
    private Provider provider = new Provider();

    @BeforeAll
    void open() {
        opened = Optional.of(new LedgerStoreRig(TestDatabases.embedded()));
    }

    @BeforeEach
    void empty() {
        rig().empty();
        new MySqlGapStore(rig().connections().pool()).register("acc");
        configuredAt("2026-01-01 00:00:00");
        provider = new Provider();
    }

    @AfterAll
    void close() {
        opened.ifPresent(LedgerStoreRig::close);
    }

    private void configuredAt(String time) {
        rig().execute("UPDATE event_gap_mark SET awaits_switch = FALSE, configured_at = '" + time + "'");
    }

    private LedgerStoreRig rig() {
        return opened.orElseThrow();
    }

    /** Lists two events per page and can fail midway. */
    private static final class Provider implements EventList, ProviderClients {
        private final List<ListedEvent> events = new ArrayList<>();
        private final List<Span> spans = new ArrayList<>();
        private int breaksAtPage = Integer.MAX_VALUE;
        private Webhooks webhooks = new Webhooks.Unknown(Sentence.verbatim("none"));

        @Override
        public Webhooks webhooks(QueryTools tools) {
            return webhooks;
        }

        @Override
        public boolean canSign(String endpoint, byte[] body, Instant now) {
            return true;
        }

        void made(String id, String at) {
            events.add(new ListedEvent(id, "paid", Instant.parse(at), id.getBytes(StandardCharsets.UTF_8)));
        }

        @Override
        public Duration retention() {
            return Duration.ofDays(30);
        }

        @Override
        public Listed page(Span span, String cursor, QueryTools tools) {
            int page = cursor.isEmpty() ? 0 : Integer.parseInt(cursor);
            if (page == 0) {
                spans.add(span);
            }
            if (page == breaksAtPage) {
                return new Failed(Sentence.verbatim("HTTP 500"), false, Optional.empty());
            }
            List<ListedEvent> within = events.stream()
                    .filter(e -> !e.createdAt().isBefore(span.since())
                            && e.createdAt().isBefore(span.until()))
                    .toList();
            int from = Math.min(page * 2, within.size());
            int to = Math.min(from + 2, within.size());
            return new Page(
                    within.subList(from, to),
                    to < within.size() ? Optional.of(String.valueOf(page + 1)) : Optional.empty());
        }

        @Override
        public Optional<StateQuery> state(String endpoint) {
            return Optional.empty();
        }

        @Override
        public Optional<EventList> events(String endpoint) {
            return Optional.of(this);
        }

        @Override
        public List<PaymentEvent> read(String endpoint, RawRequest request) {
            String id = new String(request.body(), StandardCharsets.UTF_8);
            return List.of(new PaymentEvent(
                    id,
                    id.startsWith("customer") ? id : "paid",
                    "payment",
                    "PG-" + id,
                    "tx-" + id,
                    "",
                    OptionalLong.of(100),
                    "EUR",
                    "",
                    Optional.empty(),
                    id.startsWith("customer")
                            ? Optional.empty()
                            : Optional.of(new PaymentEvent.Effect("paid", "tx-" + id)),
                    new byte[32],
                    request.body()));
        }

        @Override
        public Optional<Account.Target> target(String endpoint) {
            return Optional.empty();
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
                    Clock.systemUTC(),
                    new SplittableRandom(1));
        }
    }

    private Checked check(Instant now, boolean isAfterFailover) throws InterruptedException {
        return gapCheck(now).check("acc", TARGET, isAfterFailover);
    }

    private GapCheck gapCheck(Instant now) {
        Clock clock = Clock.fixed(now, ZoneOffset.UTC);
        Recovery recovery = new Recovery(
                LedgerStoreRig.intake(rig().connections(), "gap", ids::next),
                ids::next,
                Duration.ofDays(400),
                clock,
                (_, _, _) -> false);
        return new GapCheck(
                new MySqlGapStore(rig().connections().pool()), recovery, rig().discrepancies(), provider, clock);
    }

    private void stored(String event) {
        rig().execute("INSERT INTO async_task (source, endpoint, event_id, status) VALUES ('acc', 'shop', '" + event
                + "', 2)");
    }

    @Tag("O-116")
    @Test
    @Tag("F-60")
    void recoversOnlyMissingEvents() throws Exception {
        provider.made("e1", "2026-05-02T09:00:00Z");
        provider.made("e2", "2026-05-02T09:10:00Z");
        provider.made("e3", "2026-05-02T09:20:00Z");
        stored("e1");
        stored("e3");

        assertThat(check(NOW, false))
                .isInstanceOfSatisfying(
                        Checked.Complete.class,
                        complete -> assertThat(complete.recovered()).isOne());

        assertThat(rig().number("SELECT COUNT(*) FROM async_task WHERE event_id = 'e2' AND status = 0"
                        + " AND remote_address = 'recovered:event-list'"))
                .isOne();
        assertThat(rig().number("SELECT COUNT(*) FROM async_task")).isEqualTo(3);
    }

    @Test
    void recoversAnEventOnlyOnce() throws Exception {
        provider.made("e1", "2026-05-02T11:00:00Z");
        check(NOW, false);

        assertThat(check(NOW.plus(Duration.ofMinutes(10)), false))
                .isInstanceOfSatisfying(Checked.Complete.class, complete -> {
                    assertThat(complete.listed()).isOne();
                    assertThat(complete.recovered()).isZero();
                });
    }

    @Test
    void skipsTheLastFiveMinutes() throws Exception {
        provider.made("e1", "2026-05-02T11:56:00Z");

        check(NOW, false);
        assertThat(rig().number("SELECT COUNT(*) FROM async_task")).isZero();
        check(NOW.plus(Duration.ofMinutes(10)), false);
        assertThat(rig().number("SELECT COUNT(*) FROM async_task")).isOne();
    }

    @Test
    void restartsAfterAFailedPage() throws Exception {
        for (int i = 0; i < 5; i++) {
            provider.made("e" + i, "2026-05-02T09:0" + i + ":00Z");
        }
        provider.breaksAtPage = 1;
        assertThat(check(NOW, false)).isInstanceOf(Checked.Failed.class);
        rig().execute("UPDATE event_gap_mark SET lease_until = UTC_TIMESTAMP(3)");
        provider.breaksAtPage = Integer.MAX_VALUE;

        check(NOW, false);

        assertThat(provider.spans.get(1)).isEqualTo(provider.spans.get(0));
        assertThat(rig().number("SELECT COUNT(*) FROM async_task")).isEqualTo(5);
    }

    @Test
    void overlapsThePreviousRangeByTwoHours() throws Exception {
        check(NOW, false);
        check(NOW.plus(Duration.ofHours(3)), false);

        assertThat(provider.spans.get(1).since())
                .isEqualTo(NOW.minus(Duration.ofMinutes(5)).minus(Duration.ofHours(2)));
    }

    @Test
    void comparesAtLeastAnHourAfterFailover() throws Exception {
        check(NOW, false);
        check(NOW.plus(Duration.ofMinutes(1)), true);

        assertThat(provider.spans.get(1).since())
                .isBeforeOrEqualTo(NOW.plus(Duration.ofMinutes(1)).minus(Duration.ofHours(1)));
    }

    @Test
    void reportsACheckpointOlderThanProviderRetention() throws Exception {
        check(NOW.minus(Duration.ofDays(60)), false);

        assertThat(check(NOW, false)).isInstanceOfSatisfying(Checked.Complete.class, complete -> {
            assertThat(complete.isTooLate()).isTrue();
            assertThat(complete.since()).isAfter(NOW.minus(Duration.ofDays(30)));
        });
    }

    @Test
    void afterFailoverIgnoresALeaseAndComparesUpToNow() throws Exception {
        check(NOW.minus(Duration.ofHours(3)), false);
        assertThat(new MySqlGapStore(rig().connections().pool()).lease("acc", Duration.ofMinutes(10)))
                .isPresent();

        assertThat(check(NOW, true)).isInstanceOf(Checked.Complete.class);
        assertThat(provider.spans.getLast().until()).isAfter(NOW);
    }

    @Test
    void twoNodesDoNotCompareOneAccountAtOnce() throws Exception {
        assertThat(new MySqlGapStore(rig().connections().pool()).lease("acc", Duration.ofMinutes(10)))
                .isPresent();

        assertThat(check(NOW, false)).isInstanceOf(Checked.Skipped.class);
    }

    @Test
    void eventsFromBeforeTheAccountWasConfiguredNeedAnAppliedBackfill() throws Exception {
        configuredAt("2026-05-02 11:00:00");
        provider.made("old", "2026-05-02T10:59:00Z");
        provider.made("new", "2026-05-02T11:01:00Z");
        check(NOW, false);
        check(NOW.plusSeconds(600), true);
        var backfill = new Backfill(gapCheck(NOW), () -> Map.of("acc", TARGET), rig().admin(), () -> NOW);
        var actor = new Actor("operator", "cli");

        assertThat(backfill.run("acc", Instant.EPOCH, Optional.empty(), false, actor)
                        .events())
                .extracting(Backfill.MissingEvent::eventId)
                .containsExactly("old");
        assertThat(rig().number("SELECT COUNT(*) FROM async_task")).isOne();
        assertThat(backfill.run("acc", Instant.EPOCH, Optional.empty(), true, actor)
                        .missing())
                .isOne();
        assertThat(backfill.run("acc", Instant.EPOCH, Optional.empty(), true, actor)
                        .missing())
                .isZero();
        assertThat(rig().number("SELECT COUNT(*) FROM async_task")).isEqualTo(2);
    }

    @Test
    void anAccountIsListedFromItsRegistrationOrItsFirstTask() throws Exception {
        Instant now = Instant.now();
        rig().execute("INSERT INTO async_task (source, event_id, created_at) VALUES ('restored', 'e',"
                + " UTC_TIMESTAMP(3) - INTERVAL 2 DAY)");
        gapCheck(now.plusSeconds(60)).check("new", TARGET, false);
        gapCheck(now).check("restored", TARGET, false);
        assertThat(provider.spans.getFirst().since()).isAfter(now.minusSeconds(1));
        assertThat(provider.spans.getLast().since())
                .isBetween(now.minus(Duration.ofHours(49)), now.minus(Duration.ofHours(47)));
    }

    @Test
    void anEventWithoutEffectIsRecoveredOnlyIfItsTypeArrivesByWebhook() throws Exception {
        stored("e1");
        rig().execute("UPDATE async_task SET event_type = 'customer.deleted'");
        provider.made("customer.created", "2026-05-02T11:00:00Z");
        provider.made("customer.deleted", "2026-05-02T11:00:00Z");
        check(NOW, false);
        assertThat(new MySqlGapStore(rig().connections().pool())
                        .known("acc", Set.of("customer.created", "customer.deleted")))
                .containsExactly("customer.deleted");
    }

    @Test
    void recoversTheOldestFirstAlsoFromARangeThatIsHalved() throws Exception {
        for (int second = 2_010; second > 0; second--) {
            provider.made("e" + second, NOW.minusSeconds(3_000 - second).toString());
        }
        var backfill = new Backfill(gapCheck(NOW), () -> Map.of("acc", TARGET), rig().admin(), () -> NOW);

        var report =
                backfill.run("acc", NOW.minusSeconds(3_000), Optional.empty(), false, new Actor("operator", "cli"));

        assertThat(report.missing()).isEqualTo(2_010);
        assertThat(report.events())
                .extracting(Backfill.MissingEvent::eventId)
                .isEqualTo(IntStream.rangeClosed(1, 100)
                        .mapToObj(second -> "e" + second)
                        .toList());
        assertThat(provider.spans).hasSize(3);
    }

    @Test
    void aScriptGetsTheSubscribedTypesWhileTheOthersAreOnlyBooked() throws Exception {
        provider.webhooks = new Webhooks.Listed(
                List.of(new Webhooks.Webhook("https://pay.example/callbacks/shop", true, Set.of("customer.created"))));
        provider.made("customer.created", "2026-05-02T11:00:00Z");
        provider.made("customer.deleted", "2026-05-02T11:00:00Z");
        provider.made("e1", "2026-05-02T11:00:00Z");

        gapCheck(NOW).check("acc", new Account.Target("shop", "stripe", EventRouting.to("orders", false, true)), false);

        assertThat(rig().number("SELECT COUNT(*) FROM async_task WHERE status = 0 AND event_id = 'customer.created'"))
                .isOne();
        assertThat(rig().number("SELECT COUNT(*) FROM async_task WHERE status = 4 AND event_id = 'e1'"))
                .isOne();
        assertThat(rig().number("SELECT COUNT(*) FROM async_task")).isEqualTo(2);
        assertThat(rig().number("SELECT SUM(delta_minor) FROM ledger_entry")).isEqualTo(100);
    }

    @Test
    void aRenamedAccountKeepsItsOpening() {
        assertThat(new MySqlGapStore(rig().connections().pool()).openedAt("renamed", List.of("acc", "unknown")))
                .isEqualTo("2026-01-01T00:00:00Z");
    }
}
