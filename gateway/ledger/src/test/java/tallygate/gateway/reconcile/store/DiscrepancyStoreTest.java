package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.DiscrepancyStore.Moved;
import tallygate.gateway.discrepancy.DiscrepancyStore.Opened;

/** Discrepancies on a real database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("mysql")
class DiscrepancyStoreTest {
    private static final Actor ANNE = new Actor("anne", "10.0.0.7");

    private Optional<LedgerStoreRig> opened = Optional.empty();

    @BeforeAll
    void open() {
        opened = Optional.of(new LedgerStoreRig(TestDatabases.embedded()));
    }

    @BeforeEach
    void empty() {
        rig().empty();
    }

    @AfterAll
    void close() {
        opened.ifPresent(LedgerStoreRig::close);
    }

    private LedgerStoreRig rig() {
        return opened.orElseThrow();
    }

    private DiscrepancyStore store() {
        return rig().discrepancies();
    }

    private static DiscrepancyFinding finding(long theirs) {
        return DiscrepancyFinding.of("amount-short", "wechat-shop", "4200001", "bill 2026-03-01", "the bill says less")
                .aboutOrder("PG-1")
                .withAmounts(OptionalLong.of(100), OptionalLong.of(theirs), "CNY");
    }

    private DiscrepancyRow openOne() {
        return store().find(store().open(finding(90)).id()).orElseThrow();
    }

    @Test
    void storesAFinding() {
        DiscrepancyRow row = openOne();

        assertThat(row.finding()).isEqualTo(finding(90));
        assertThat(row.status()).isEqualTo(DiscrepancyStatus.OPEN);
        assertThat(row.owner()).isEmpty();
    }

    @Test
    void updatesTheAmountsOfARepeatedFinding() {
        long first = store().open(finding(90)).id();

        Opened again = store().open(finding(80));

        assertThat(again).isEqualTo(new Opened.Known(first));
        assertThat(store().find(first).orElseThrow().finding().theirsMinor()).hasValue(80);
    }

    @Test
    void auditsEveryTransition() {
        DiscrepancyRow row = openOne();

        DiscrepancyRow leased =
                made(store().move(row.id(), row.version(), new DiscrepancyMove.Assign("anne", "asking"), ANNE));
        DiscrepancyRow settled =
                made(store().move(row.id(), leased.version(), new DiscrepancyMove.Resolve("coupon of 10"), ANNE));

        assertThat(leased.status()).isEqualTo(DiscrepancyStatus.IN_WORK);
        assertThat(leased.owner()).isEqualTo("anne");
        assertThat(settled.status()).isEqualTo(DiscrepancyStatus.RESOLVED);
        assertThat(settled.resolvedBy()).isEqualTo("anne");
        assertThat(rig().admin().auditLog(Long.MAX_VALUE, 10))
                .extracting(
                        audit -> audit.action() + " " + audit.before() + " > " + audit.after() + " " + audit.reason())
                .containsExactly(
                        "discrepancy-resolve status=in_work owner=anne version=1 > status=resolved owner=anne version=2"
                                + " coupon of 10",
                        "discrepancy-assign status=open owner= version=0 > status=in_work owner=anne version=1 asking");
    }

    @Test
    void rejectsATransitionOnAStaleVersion() {
        DiscrepancyRow row = openOne();
        made(store().move(row.id(), row.version(), new DiscrepancyMove.Assign("anne", ""), ANNE));

        Moved late = store().move(row.id(), row.version(), new DiscrepancyMove.Resolve("mine"), ANNE);

        assertThat(late)
                .isInstanceOfSatisfying(
                        Moved.Stale.class,
                        stale -> assertThat(stale.now().owner()).isEqualTo("anne"));
        assertThat(rig().number("SELECT COUNT(*) FROM audit_log")).isEqualTo(1);
    }

    @Test
    void assignsToOnlyOneOfSeveralConcurrentOperators() throws Exception {
        DiscrepancyRow row = openOne();
        List<Callable<Moved>> takers = java.util.stream.IntStream.range(0, 8)
                .<Callable<Moved>>mapToObj(i -> () -> store().move(
                                row.id(),
                                row.version(),
                                new DiscrepancyMove.Assign("p" + i, ""),
                                new Actor("p" + i, "x")))
                .toList();

        int got = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (Future<Moved> leased : threads.invokeAll(takers)) {
                got += leased.get() instanceof Moved.Made ? 1 : 0;
            }
        }

        assertThat(got).isOne();
        assertThat(rig().number("SELECT COUNT(*) FROM audit_log")).isOne();
    }

    @Test
    void rejectsAnIllegalTransition() {
        DiscrepancyRow row = openOne();

        assertThat(store().move(row.id(), row.version(), new DiscrepancyMove.Reopen("why"), ANNE))
                .isInstanceOf(Moved.Stale.class);
        assertThat(store().move(row.id(), row.version(), new DiscrepancyMove.Assign("anne", ""), ANNE))
                .isInstanceOf(Moved.Made.class);
        assertThat(store().move(row.id(), row.version() + 1, new DiscrepancyMove.Reopen("why"), ANNE))
                .isInstanceOf(Moved.Stale.class);
        assertThat(store().move(4711, 0, new DiscrepancyMove.Reopen("why"), ANNE))
                .isEqualTo(new Moved.Missing());
    }

    @Test
    void reopensAnAutomaticallyResolvedDiscrepancy() {
        DiscrepancyRow row = openOne();

        assertThat(store().explain("wechat-shop", "4200001", "amount-short", Sentence.verbatim("bill corrected")))
                .isTrue();
        assertThat(store().explain("wechat-shop", "4200001", "amount-short", Sentence.verbatim("again")))
                .isFalse();
        assertThat(store().find(row.id()).orElseThrow().resolvedBy()).isEqualTo("reconcile");

        assertThat(store().open(finding(70))).isEqualTo(new Opened.Reopened(row.id()));
        assertThat(store().find(row.id()).orElseThrow().status()).isEqualTo(DiscrepancyStatus.OPEN);
        assertThat(rig().number("SELECT COUNT(*) FROM audit_log")).isEqualTo(2);
    }

    @Test
    void translatesTheGatewaysResolutionButNeverAPersonsWords() {
        long id = openOne().id();
        store().explain("wechat-shop", "4200001", "amount-short", Sentence.of("note.saga-completed", "sg1"));
        assertThat(store().find(id).orElseThrow().resolution().in(Language.CHINESE))
                .isEqualTo("Saga sg1 已完成");

        store().open(finding(70));
        DiscrepancyRow reopened = store().find(id).orElseThrow();
        assertThat(reopened.resolution().isEmpty()).isTrue();

        made(store().move(id, reopened.version(), new DiscrepancyMove.Resolve("saga sg2 has completed"), ANNE));
        assertThat(store().find(id).orElseThrow().resolution().in(Language.CHINESE))
                .isEqualTo("saga sg2 has completed");
    }

    @Test
    void keepsAFindingsMessageWhoseEnglishHasBeenReworded() {
        Sentence detail = Sentence.of("ledger.order-late", "A-7");
        long id = store().open(DiscrepancyFinding.of("amount-short", "shop", "p1", "ledger", detail))
                .id();
        rig().execute("UPDATE discrepancy SET detail = 'as an earlier release worded it'");

        assertThat(store().find(id).orElseThrow().finding().sentence()).isEqualTo(detail);
    }

    @Test
    void keepsAnOperatorsResolution() {
        DiscrepancyRow row = openOne();
        made(store().move(row.id(), row.version(), new DiscrepancyMove.Resolve("written off"), ANNE));

        assertThat(store().open(finding(90))).isEqualTo(new Opened.Settled(row.id()));
        assertThat(store().find(row.id()).orElseThrow().resolution().english()).isEqualTo("written off");
    }

    @Test
    void filtersAndPagesNewestFirst() {
        long first = store().open(finding(90)).id();
        DiscrepancyFinding other = DiscrepancyFinding.of("callback-missing", "stripe-eu", "ch_1", "", "")
                .withTheirs(OptionalLong.of(1), "EUR");
        long second = store().open(other).id();

        assertThat(store().list(DiscrepancyQuery.unsettled(10)))
                .extracting(DiscrepancyRow::id)
                .containsExactly(second, first);
        assertThat(store().list(new DiscrepancyQuery(
                        Set.of(), Optional.of("stripe-eu"), Optional.of("callback-missing"), Long.MAX_VALUE, 10)))
                .extracting(DiscrepancyRow::id)
                .containsExactly(second);
        assertThat(store().counts())
                .extracting(count -> count.source() + " " + count.kind() + " " + count.unsettled())
                .containsExactly("stripe-eu callback-missing 1", "wechat-shop amount-short 1");
    }

    @Test
    void resolutionRequiresText() {
        assertThatThrownBy(() -> new DiscrepancyMove.Resolve(" ")).hasMessageContaining("a resolution has 1..1000");
    }

    private static DiscrepancyRow made(Moved moved) {
        return ((Moved.Made) moved).after();
    }
}
