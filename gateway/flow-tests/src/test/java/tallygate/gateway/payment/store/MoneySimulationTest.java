package tallygate.gateway.payment.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.database.GatewayStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.project.Seeds;

/**
 * Histories of one payment on a real database: intake, booking, deliveries with every outcome, crashes, operators,
 * expiry, changed routes and rollbacks. {@code -Dmoney.seed=N} sets the first seed, and {@code -Dsim.histories} how
 * many follow.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MoneySimulationTest {
    private static final long FIRST_SEED = Long.getLong("money.seed", 0);
    /** A history here costs as much as many in memory. */
    private static final int SEEDS =
            Math.max(1, Integer.getInteger("sim.histories", System.getProperty("money.seed") == null ? 300 : 0) / 15);

    private final GatewayStoreRig rig = new GatewayStoreRig(TestDatabases.embedded());

    private int refusedRebuilds;
    private OptionalLong carelessSeed = OptionalLong.empty();
    private int wrongOrders;

    @BeforeEach
    void reset() {
        refusedRebuilds = 0;
        carelessSeed = OptionalLong.empty();
        wrongOrders = 0;
    }

    @AfterAll
    void close() {
        rig.close();
    }

    @Test
    void theLedgerAndEveryReceiverEndAtTheProvidersNet() throws SQLException {
        playSeeds(FIRST_SEED, SEEDS);
    }

    @Test
    @Tag("full")
    @DisabledIfSystemProperty(named = "money.seed", matches = ".+", disabledReason = "a seed was chosen")
    void soDoTwoHundredMoreSeeds() throws SQLException {
        playSeeds(SEEDS, 200);
    }

    @Test
    void aPluginAgreesWithTheLedgerOrADiscrepancySaysHowToCorrectIt() throws SQLException {
        playSeeds(FIRST_SEED, Math.max(1, SEEDS / 2), MoneyHistory::withPlugin);
    }

    @Test
    @Tag("full")
    @DisabledIfSystemProperty(named = "money.seed", matches = ".+", disabledReason = "a seed was chosen")
    void soDoesItForAHundredMoreSeeds() throws SQLException {
        playSeeds(SEEDS / 2, 100, MoneyHistory::withPlugin);
    }

    @Test
    void soDoTheyWithTwoAccountsSelectBatchesAndSubscriptions() throws SQLException {
        playSeeds(FIRST_SEED, SEEDS, MoneyHistory::widened);
    }

    @Test
    @Tag("slow")
    void aBalanceProbeReportsEveryOrderThatACarelessShopHasWrongAndNoOther() throws SQLException {
        playSeeds(FIRST_SEED, SEEDS, seed -> {
            carelessSeed = OptionalLong.of(seed);
            return history(seed);
        });
        assertThat(wrongOrders).as("wrong orders").isGreaterThanOrEqualTo(SEEDS / 5);
    }

    private void playSeeds(long first, int count) throws SQLException {
        playSeeds(first, count, MoneySimulationTest::history);
    }

    private static MoneyHistory history(long seed) {
        return seed % 3 == 2 ? MoneyHistory.withHandBookings(seed) : MoneyHistory.of(seed);
    }

    private void playSeeds(long first, int count, LongFunction<MoneyHistory> histories) throws SQLException {
        try (Connection connection = rig.database().connect();
                Statement sql = connection.createStatement()) {
            var hasFailed = new AtomicBoolean();
            Seeds.playAll(first, count, seed -> {
                MoneyHistory history = histories.apply(seed);
                Optional<String> failure = failure(sql, history);
                if (failure.isPresent()) {
                    // Shortening replays a history many times, so only the first failure gets it.
                    MoneyHistory shortest = hasFailed.getAndSet(true)
                            ? history
                            : history.shortened(fewer -> failure(sql, fewer).isPresent());
                    fail(
                            "seed %d: %s, %s%nshortest history: %s%n%s",
                            seed,
                            history.payment(),
                            history.routes(),
                            shortest.stepsText(),
                            failure(sql, shortest).orElse(failure.get()));
                }
            });
        }
        assertThat(refusedRebuilds)
                .as("histories in which a rebuild was refused")
                .isLessThanOrEqualTo(1 + count / 40);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            longs = {431, 7_300_167, 7_300_933, 7_300_056, 7_300_717, 8_672_107, 96_110_092, 97_121_406, 731_860_014})
    void theLogRebuildsWhatTheTasksLeaveInDoubt(long seed) throws SQLException {
        playSeeds(seed, 1);
        assertThat(refusedRebuilds).isZero();
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void aRebuildFindsRowsOnOrdersThatAnOlderRecordLacks(SimulatedRoutes.Kind route) throws SQLException {
        for (SimulatedPayment payment : SimulatedPayment.ONE_OFF) {
            for (String moves : new String[] {"ASSIGN 1", "ASSIGN 1, DELIVER_ALL, ASSIGN 2"}) {
                String steps = "SEND 1, DELIVER_ALL, DUMP, " + moves + ", REBUILD 1";
                soDoTheseHistories(payment + ": " + steps, payment, route, false, steps);
            }
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void aRebuildSendsNoReversalToARouteWhoseDeliveryTheVoidStopped(SimulatedRoutes.Kind route) throws SQLException {
        for (String oneRouteHasIt : new String[] {
            "SEND 6, CLAIM",
            "SEND 6, CLAIM 1, RESPOND 1",
            "SEND 6, CLAIM 1, RESPOND 8",
            "SEND_UNBOOKED 6, SEND 26, CLAIM, SEND 16"
        }) {
            String steps = oneRouteHasIt + ", VOID, REBUILD 3";
            soDoTheseHistories(steps, SimulatedPayment.CHECKOUT, route, true, steps);
        }
    }

    /** The event has no entry to reverse, because it is held on the main route until an operator voids it. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "SEND_UNBOOKED %d, VOID 3, RESOLVE 3, REVOKE_KEY",
                "SEND_UNBOOKED %d, RESOLVE 3, REVOKE_KEY, BOOK_DUE, VOID",
                "SEND_HELD %d, RELEASE 4, DELIVER_ALL, VOID",
                "SEND_HELD %d, RELEASE 4, CLAIM, VOID, BOOK_DUE, RESPOND",
                "SEND_HELD %d, RELEASE 4, BOOK_DUE, RESOLVE, BOOK_DUE, VOID 3",
                "SEND_HELD %d, RELEASE 4, DELIVER_ALL, VOID, BOOK_DUE, FOLLOW_ADVICE, UNDO_VOID",
                "SEND_HELD %d, RELEASE 4, DELIVER_ALL, VOID, BOOK_DUE, REBUILD",
                "SEND_HELD %d, RELEASE 4, DELIVER_ALL, EXPIRE, VOID"
            })
    void aVoidIsReportedIfOnlyAPluginHasTheEvent(String steps) throws SQLException {
        for (SimulatedPayment payment : SimulatedPayment.ONE_OFF) {
            for (int event = 0; event < payment.events().size(); event++) {
                String history = steps.formatted(5 * event + 1);
                soDoTheseHistories(
                        payment + ": " + history, payment, SimulatedRoutes.Kind.BESIDE_PLUGIN, true, history);
            }
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void anUndoneVoidDoesNotAdmitAHeldEventThatIsBookedWithIt(SimulatedRoutes.Kind route) throws SQLException {
        for (String held : new String[] {"SEND_UNBOOKED 1, UNDO_VOID, REVOKE_KEY", "UNDO_VOID, SEND_HELD 1"}) {
            String steps = "SEND 6, VOID, DELIVER_ALL, " + held + ", BOOK_DUE";
            soDoTheseHistories(steps, SimulatedPayment.CHECKOUT, route, false, steps);
        }
    }

    /** A hold and its release give the row the state that it had when it entered the queue. */
    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void aQueuedEventThatAnotherNodeHasBookedIsStillDelivered(SimulatedRoutes.Kind route) throws SQLException {
        String steps = "SEND_UNBOOKED 1, BOOK_DUE, REVOKE_KEY, RELEASE, BOOK_QUEUE 1";
        for (SimulatedPayment payment : SimulatedPayment.ONE_OFF) {
            soDoTheseHistories(payment.name(), payment, route, false, steps);
        }
    }

    @ParameterizedTest(name = "{0}")
    @Tag("slow")
    @CsvSource(delimiter = '|', textBlock = """
        a declined correction is not left to an operator | RUNNING_TOTALS | NARROW | MAIN | SEND_BATCH 122146, BOOK_DUE, VOID 86572, BOOK_DUE, CLAIM 556997, ASSIGN 27522
        nor is one for a route that was removed since | RUNNING_TOTALS | SAGA | ADDITIONAL_MISTYPED | SEND 105491, DELIVER_ALL, SEND 994373, TOGGLE_ADDITIONAL_ROUTE, ASSIGN 434630
        a move comes before the route has decided | CHECKOUT | PLUGIN | MAIN | FORGE, ASSIGN 254930
        a void is undone in a shop that has declined the payment | CHECKOUT | BESIDE_PLUGIN | ADDITIONAL_MISTYPED | SEND_HELD 476550, SEND 647824, VOID 790665, DELIVER_ALL, VOID 935601, UNDO_VOID 49969
        so does one that was renamed before and after | CHECKOUT | HTTP | MAIN_MISTYPED | SEND 776857, RENAME_ROUTE, CLAIM 3, RENAME_ROUTE
        a route selects under a name that no task has | RUNNING_TOTALS | NARROW | MAIN_MISTYPED | SEND_UNBOOKED 847499, SEND_BATCH 441508, SEND 980850, RENAME_ROUTE, CHANGE_SELECT, CHANGE_SELECT, RENAME_ROUTE, DELIVER_ALL
        a declined webhook is voided before the route selects a moved payment | CHECKOUT | BESIDE_PLUGIN | ADDITIONAL_MISTYPED | SEND 236265, CHANGE_SELECT, VOID 760944, ASSIGN 986081
        a void is undone after the route that declined it was removed | PARTIAL_CAPTURE | HTTP | ADDITIONAL | SEND 332262, VOID 211445, DELIVER_ALL, UNDO_VOID 260130, TOGGLE_ADDITIONAL_ROUTE
        a moved webhook that the shop may have had is resolved after its report | RUNNING_TOTALS | BESIDE_PLUGIN | ADDITIONAL_MISTYPED | SEND_BATCH 897613, SEND_BATCH 808572, CLAIM 582901, CHANGE_SELECT, ASSIGN 501663, CLAIM 33205, BOOK_DUE, REVOKE_KEY, CRASH 831431, DELIVER_ALL, FOLLOW_ADVICE, RELEASE 170545, RESOLVE 1034801
        a payment is selected between a void and its undo | TWO_STAGES | HTTP | MAIN | SEND 704236, SEND_UNBOOKED 538766, DELIVER_ALL, VOID 485876, SEND 1018950, SEND 72348, UNDO_VOID 136953
        a route is renamed while its tasks are claimed | RUNNING_TOTALS | HTTP | MAIN_MISTYPED | SEND_BATCH 354598, RENAME_ROUTE, SEND_BATCH 871086, VOID 660941
        a void is undone after a route was removed before its select had decided | TWO_STAGES | PLUGIN | ADDITIONAL_MISTYPED | SEND 3874, TOGGLE_ADDITIONAL_ROUTE, VOID 658407, BOOK_DUE, UNDO_VOID 343721
        a renamed route selects what it had declined | RUNNING_TOTALS | PLUGIN | MAIN_MISTYPED | SEND_BATCH 53175, RENAME_ROUTE
        a declined webhook outlasts the provider's correction | CHECKOUT | PLUGIN | MAIN_MISTYPED | SEND_BATCH 883543, CLAIM 167196, SEND_BATCH 1016792, CLAIM 237235, SEND 433328
        a declined webhook is selected after a move | FAILED_CAPTURE | BESIDE_PLUGIN | ADDITIONAL | SEND 307505, ASSIGN 818405, DELIVER_ALL 543149
        the same while the shop is corrected | CHECKOUT | PLUGIN | MAIN | SEND 780781, SEND 646694, CLAIM 572371, ASSIGN 717380, SEND 45433, EXPIRE 576436, CLAIM 836030, FOLLOW_ADVICE
        a saga's entry of nothing gets its order late | RUNNING_TOTALS | SAGA | MAIN | SEND 127829, SEND_ELSEWHERE 547249, VOID 59120, CLAIM 1030082, EXPIRE, SEND_ELSEWHERE 516498, SEND 299407, REVOKE_KEY, ASSIGN 103821, RELEASE 655665, CLAIM 629056
        """)
    void soDoTheseWithSelect(
            String name,
            SimulatedPayment payment,
            SimulatedRoutes.Kind route,
            SimulatedRoutes.Select select,
            String steps)
            throws SQLException {
        assertPasses(
                name,
                MoneyHistory.of(payment, route, select.isOfAdditional(), steps).with(select));
    }

    /** On a route that gets every event, the operator and the probe must see the key that the receiver has had. */
    @Test
    @Tag("slow")
    void aRepeatIsResolvedUnderTheKeyOfItsEvent() throws SQLException {
        MoneyHistory plain = MoneyHistory.of(
                SimulatedPayment.SUBSCRIPTION,
                SimulatedRoutes.Kind.BESIDE_PLUGIN,
                true,
                "SEND_BATCH 559743, RESPOND 265135, CRASH, RESPOND 572048, VOID 74919, REVOKE_KEY, BOOK_DUE, RESOLVE"
                        + " 299047");
        var everyEvent = new SimulatedRoutes(SimulatedRoutes.Kind.BESIDE_PLUGIN, true, false, true);

        assertPasses("every event", new MoneyHistory(plain.payment(), everyEvent, plain.steps()));
    }

    /** Histories that few seeds reach. */
    @ParameterizedTest(name = "{0}")
    @Tag("slow")
    @CsvSource(delimiter = '|', textBlock = """
        a plugin gets a refund's failure before the refund is typed into its shop | CHECKOUT | BESIDE_PLUGIN | true | SEND_UNBOOKED 955812, REBUILD 787447, MISTYPE 248805, MISTYPE 870092
        the provider moves a capture off the order that it was typed on | FAILED_CAPTURE | PLUGIN | false | MISTYPE 868600, MISTYPE 728230, SEND 595172, ANSWER 965731
        a running total overwrites a refund that was typed into the shop | RUNNING_TOTALS | PLUGIN | false | MISTYPE 132758, LOSE 483539
        also one that names no payment | RUNNING_TOTALS | PLUGIN | false | MISTYPE 132756, LOSE 483539
        a batch brings a moved event that ended under the former name of its route | FAILED_CAPTURE | PLUGIN | false | SEND_BATCH 854822, RENAME_ROUTE, BOOK_DUE, ASSIGN 977555
        the repeat of an expired webhook is typed into a shop that was corrected | SUBSCRIPTION | PLUGIN | true | SEND 383955, SEND_UNBOOKED 850744, SEND_HELD 542513, ASSIGN 91891, REBUILD 818242, EXPIRE 196062, FOLLOW_ADVICE, SEND 376472, RELEASE 973867, RESOLVE 262931
        a refund is typed on the assigned order, and its failure is forwarded to another | CHECKOUT | PLUGIN | false | SEND 568821, ASSIGN 344819, SEND 237716, SEND 510847, RESOLVE 3, DELIVER_ALL
        a second account repeats a webhook after the shop was corrected | PARTIAL_CAPTURE | BESIDE_PLUGIN | true | SEND_ELSEWHERE 155207, SEND 438649, CLAIM 952756, RESPOND 82206, VOID 970611, SEND 810546, UNDO_VOID 165405, BOOK_DUE 127099, SEND 857251, FOLLOW_ADVICE
        a webhook is typed in after a report from before the upgrade | CHECKOUT | BESIDE_PLUGIN | true | SEND 283968, ASSIGN 82896, DELIVER_ALL, SEND 179325, SEND 983933, SEND 961903, UPGRADE, SEND 176188, SEND_UNBOOKED 281532, FOLLOW_ADVICE, RESOLVE 577367
        also as the first thing after it | CHECKOUT | BESIDE_PLUGIN | true | SEND 283968, ASSIGN 82896, DELIVER_ALL, SEND 179325, SEND 983933, SEND 961903, SEND 176188, UPGRADE, SEND_UNBOOKED 281532, FOLLOW_ADVICE, RESOLVE 577367
        two senders of a batch have the same attempt number | CHECKOUT | PLUGIN | true | SEND_BATCH 34809, ASSIGN 532778, BOOK_DUE, FOLLOW_ADVICE
        the sender of a batch expires before its other task is tried | SUBSCRIPTION | PLUGIN | true | SEND_BATCH 172336, SEND 288630, ASSIGN 289839, DELIVER_ALL, EXPIRE, FOLLOW_ADVICE
        a removed route's entry is stopped after its reversal was planned | CHECKOUT | SAGA | true | SEND_UNBOOKED 669199, SEND 366623, CLAIM 353327, VOID 751179, CRASH 394342, DELIVER_ALL, REVOKE_KEY, TOGGLE_ADDITIONAL_ROUTE
        earlier totals arrive after the report about a typed one | RUNNING_TOTALS | PLUGIN | true | MISTYPE 14363, MISTYPE 854963, SEND_UNBOOKED 611230, SEND 582815, SEND 619126, ANSWER 335365, DELIVER_ALL
        the advice is longer than 1,000 characters | CHECKOUT | PLUGIN | false | SEND_UNBOOKED 225790, SEND_UNBOOKED 293541, FORGE, SEND 944741, REBUILD 1014432, ASSIGN 327832
        a payment is typed into a shop that has its capture | PARTIAL_CAPTURE | BESIDE_PLUGIN | true | SEND 766747, DELIVER_ALL, MISTYPE 948798
        a moved capture gives way to its payment before an upgrade | PARTIAL_CAPTURE | PLUGIN | false | SEND 416051, SEND_UNBOOKED 50255, ASSIGN 472110, BOOK_DUE, SEND 327937, UPGRADE
        a ticket is typed into a shop that has the capture | PARTIAL_CAPTURE | BESIDE_PLUGIN | true | SEND 138487, DELIVER_ALL, MISTYPE 730090
        earlier totals are being forwarded when the provider names its order | RUNNING_TOTALS | BESIDE_PLUGIN | true | SEND_UNBOOKED 230798, ASSIGN 433600, BOOK_QUEUE 1, BOOK_DUE, SEND_UNBOOKED 566785, SEND 117678, SEND 1041578, FOLLOW_ADVICE
        a shop is corrected while a batch with the voided event is on its way | SUBSCRIPTION | PLUGIN | true | SEND_BATCH 129370, VOID 682000, CLAIM 532965, BOOK_DUE, FOLLOW_ADVICE
        an additional route releases an event of a payment that two accounts share | RUNNING_TOTALS | HTTP | true | SEND_HELD 937531, SEND_ELSEWHERE 251519, RELEASE 427420, DELIVER_ALL
        only the lost record and the log know the plugin's order | FAILED_CAPTURE | PLUGIN | false | SEND 101459, ASSIGN 46468, SEND 840693, REBUILD 149709
        an event is held at one account and resolved at the other | RUNNING_TOTALS | HTTP | true | SEND_HELD 348787, SEND_ELSEWHERE 121345, RESOLVE 175372, BOOK_DUE
        a voided event expires before its batch is forwarded | SUBSCRIPTION | PLUGIN | true | SEND_BATCH 385111, VOID 339068, EXPIRE
        an authorisation overwrites the capture that a shop has by hand | PARTIAL_CAPTURE | PLUGIN | false | MISTYPE 69012, SEND 246414, ANSWER 1021174
        a batch is forwarded in a crash, and its sender is voided | SUBSCRIPTION | BESIDE_PLUGIN | true | SEND_BATCH 190267, BOOK_QUEUE 647762, VOID 485528, BOOK_DUE, VOID 717692, FOLLOW_ADVICE, REVOKE_KEY, CRASH 742662
        a lost record of two accounts whose events name no order | RUNNING_TOTALS | PLUGIN | false | SEND_ELSEWHERE 985074, SEND 797247, REBUILD 171053
        a lost record of two accounts is rebuilt as one | TWO_STAGES | PLUGIN | false | SEND 830986, SEND_ELSEWHERE 896485, SEND_UNBOOKED 559304, SEND 764489, REBUILD 203337
        a route is renamed while the second account's copy is queued | PARTIAL_CAPTURE | PLUGIN | false | SEND_ELSEWHERE 817251, EXPIRE 162898, SEND 82932, SEND_ELSEWHERE 493875, RENAME_ROUTE 450386
        the same for a saga | RUNNING_TOTALS | SAGA | true | SEND_HELD 1047301, SEND_ELSEWHERE 11811, EXPIRE 997764, SEND_UNBOOKED 328436, SEND 1014478, SEND_ELSEWHERE 772638, RENAME_ROUTE 452626
        a rebuild of an event that is held at one account and booked at the other | PARTIAL_CAPTURE | PLUGIN | true | SEND_BATCH 469854, SEND_HELD 169738, SEND_ELSEWHERE 649195, REBUILD 746523
        a lost record of a subscription whose periods have different orders | SUBSCRIPTION | SAGA | true | SEND 917324, ASSIGN 1042122, SEND 854798, SEND 682500, REBUILD 959763
        a reversal that is sent again without its effect | FAILED_CAPTURE | SAGA | false | SEND 1, SEND 11, CLAIM 3, SEND 7, RESPOND 13, RESPOND, CLAIM 3, RESPOND 14
        a reversal whose task expires before its target comes | CHECKOUT | HTTP | false | SEND 11, SEND 26, DELIVER_ALL, EXPIRE
        an assignment while the event is still queued | CHECKOUT | HTTP | false | SEND_UNBOOKED 11, ASSIGN
        an untried payment is resolved, and reported again | CHECKOUT | HTTP | true | SEND 11, RESOLVE, BOOK_DUE
        a failed payment is resolved | RUNNING_TOTALS | HTTP | false | SEND 1, CLAIM, RESPOND 2, RESOLVE, BOOK_DUE
        a void after the carrier has expired | CHECKOUT | HTTP | true | SEND 11, DELIVER_ALL, EXPIRE, SEND 1, VOID
        a void after a crash and a refusal | RUNNING_TOTALS | HTTP | false | SEND 1, CLAIM, CRASH, RESPOND 1, VOID
        a move that another event overtakes during an attempt | RUNNING_TOTALS | HTTP | false | SEND 1, CLAIM, ASSIGN, BOOK_DUE, SEND 1, RESPOND 1
        a void is undone, and the payment moves | CHECKOUT | HTTP | false | SEND 11, SEND 1, DELIVER_ALL, VOID, UNDO_VOID 3, ASSIGN
        a forged event is rejected after an unknown outcome | RUNNING_TOTALS | HTTP | false | SEND 1, DELIVER_ALL, FORGE, BOOK_QUEUE 1, CLAIM, RESPOND 5, REVOKE_KEY, BOOK_DUE
        an expired event comes again | RUNNING_TOTALS | HTTP | false | SEND 1, DELIVER_ALL, EXPIRE, SEND 0, BOOK_DUE
        running totals across a rollback | RUNNING_TOTALS | HTTP | false | SEND 1, SEND 1, DELIVER_ALL, ROLL_BACK 1
        a rollback and no later event | RUNNING_TOTALS | HTTP | false | SEND 1, SEND 1, SEND 1, DELIVER_ALL, ROLL_BACK 1
        a rollback after an additional route was removed | RUNNING_TOTALS | HTTP | true | SEND 243526, SEND 775269, TOGGLE_ADDITIONAL_ROUTE, SEND 612572, ROLL_BACK 562
        a task is resolved while its event is still queued | RUNNING_TOTALS | HTTP | false | SEND_UNBOOKED 1, RESOLVE, BOOK_QUEUE 1, BOOK_DUE
        a void before history has the payment | RUNNING_TOTALS | HTTP | false | ROLL_BACK 1, VOID
        a move after the route was renamed | RUNNING_TOTALS | HTTP | false | SEND 1, DELIVER_ALL, RENAME_ROUTE, ASSIGN, BOOK_DUE
        a partial capture after its saga | PARTIAL_CAPTURE | SAGA | false | SEND 1, DELIVER_ALL
        a rebuild before a better order comes | CHECKOUT | HTTP | false | SEND 7, SEND 1, REBUILD
        a void after a waiting reversal has taken the order | CHECKOUT | HTTP | false | SEND 11, SEND 26, VOID
        a rebuild while a carrier with a sibling is held | CHECKOUT | HTTP | false | SEND 7, SEND 1, REVOKE_KEY, REBUILD
        a hold of a voided entry whose reversal is under way | RUNNING_TOTALS | HTTP | false | SEND 1, CLAIM, RESPOND 5, VOID, BOOK_DUE, REVOKE_KEY
        a void is undone after a rebuild | PARTIAL_CAPTURE | HTTP | false | SEND 1, VOID, SEND 1, REBUILD, UNDO_VOID
        the same when the capture came first | PARTIAL_CAPTURE | HTTP | false | SEND 6, SEND 1, DELIVER_ALL, VOID, REBUILD, UNDO_VOID
        the same with two stages | TWO_STAGES | HTTP | false | SEND 1, SEND 1, DELIVER_ALL, VOID, REBUILD, UNDO_VOID
        the same for a saga that was resolved | TWO_STAGES | SAGA | false | SEND 230404, RESOLVE, VOID, REBUILD, UNDO_VOID
        a partial capture of an earlier version's payment | PARTIAL_CAPTURE | HTTP | false | ROLL_BACK 703383
        the same when 0.3.0 has booked no correction | PARTIAL_CAPTURE | HTTP | false | ROLL_BACK 703383, SEND 1, OMIT_CORRECTIONS
        the same with a rebuild | PARTIAL_CAPTURE | HTTP | false | ROLL_BACK 703383, SEND 1, REBUILD
        the same with a saga | PARTIAL_CAPTURE | SAGA | false | ROLL_BACK 703383
        the same with a void that is undone | PARTIAL_CAPTURE | HTTP | false | ROLL_BACK 703383, SEND 1, VOID, REBUILD, UNDO_VOID
        a rebuild after an undelivered entry was voided and restored | FAILED_CAPTURE | NARROW | true | SEND 1039910, SEND 750386, VOID 896919, SEND 1015049, SEND 549729, UNDO_VOID 227814, REBUILD
        a rebuild between that void and its undo | RUNNING_TOTALS | HTTP | false | SEND 1, VOID, REBUILD, UNDO_VOID
        the same for a saga | RUNNING_TOTALS | SAGA | false | SEND 1, VOID, REBUILD, UNDO_VOID
        a changed record of an event that waits | PARTIAL_CAPTURE | HTTP | false | ADJUST 142345, SEND 743425, REBUILD 4
        a resolved sibling that is older than its resolved carrier | CHECKOUT | SAGA | false | SEND 348240, SEND 66465, SEND_UNBOOKED 416905, REVOKE_KEY, SEND_UNBOOKED 101548, RESOLVE 635744, DELIVER_ALL, RELEASE 259564, RESOLVE 293642
        an order comes while an adjustment waits for its entry | FAILED_CAPTURE | HTTP | true | SEND 216685, ADJUST 630105, SEND_UNBOOKED 626740, ANSWER 155733
        a rebuild after a void has stopped a mistyped adjustment | RUNNING_TOTALS | HTTP | true | MISTYPE 37481, SEND_UNBOOKED 265391, BOOK_DUE, CORRECT 995950, REBUILD 554978
        a move after a rebuild that lacks two withdrawn entries | FAILED_CAPTURE | HTTP | false | SEND 362780, ASSIGN 892403, BOOK_DUE, ASSIGN 39676, REBUILD 3, ASSIGN 329603
        a rebuild while a new route's only event is held | CHECKOUT | HTTP | false | SEND 463582, SEND 427004, SEND_HELD 629773, SEND_UNBOOKED 509054, SEND 647871, TOGGLE_ADDITIONAL_ROUTE, SEND_HELD 368843, REBUILD 187884
        a rebuild after a forwarded refund was left to an operator | CHECKOUT | PLUGIN | true | SEND 515538, ASSIGN 227065, SEND 782225, REBUILD 841747
        a rebuild after a move has overwritten the only order | FAILED_CAPTURE | BESIDE_PLUGIN | true | SEND 638133, ASSIGN 231864, SEND 359883, REBUILD 204110
        an undone void moves the amount to a stage that the plugin never got | TWO_STAGES | BESIDE_PLUGIN | true | SEND 370658, VOID 47876, CLAIM 755850, SEND 768964, DELIVER_ALL, UNDO_VOID 415201, FOLLOW_ADVICE
        the provider names another order after the plugin's task has expired | FAILED_CAPTURE | BESIDE_PLUGIN | true | SEND 1033909, ASSIGN 694815, DELIVER_ALL, EXPIRE
        a refund of a voided payment, which is voided too | PARTIAL_CAPTURE | PLUGIN | false | SEND 1, DELIVER_ALL, VOID, BOOK_DUE, FOLLOW_ADVICE, SEND 6, DELIVER_ALL, VOID, BOOK_DUE, FOLLOW_ADVICE
        the same if the void is undone instead | PARTIAL_CAPTURE | PLUGIN | false | SEND 1, DELIVER_ALL, VOID, BOOK_DUE, FOLLOW_ADVICE, SEND 6, DELIVER_ALL, UNDO_VOID, BOOK_DUE, FOLLOW_ADVICE
        a lost record of a reversal that only a plugin has had | CHECKOUT | BESIDE_PLUGIN | true | SEND 185877, RESPOND 513528, SEND 167435, CLAIM 144960, VOID 26809, REBUILD 95644
        the same for a payment | CHECKOUT | BESIDE_PLUGIN | true | SEND_UNBOOKED 794122, SEND 167435, CLAIM 144960, SEND 762492, VOID 26809, REBUILD 95644
        an older record | CHECKOUT | HTTP | true | SEND 11, DELIVER_ALL, DUMP, SEND 11, REBUILD 1
        a record from before an assignment was booked | TWO_STAGES | SAGA | false | SEND 587574, ASSIGN 612364, DUMP, REBUILD 1
        a record from before a better order came | CHECKOUT | SAGA | false | SEND 7, DELIVER_ALL, DUMP, SEND 1, REBUILD 1
        an older record and older rows, from before a void | CHECKOUT | HTTP | false | SEND 11, DUMP, VOID, REBUILD 3
        a webhook that is booked before its adjustment | RUNNING_TOTALS | HTTP | true | ADJUST 6, SEND 1
        an adjustment while its webhook is queued | RUNNING_TOTALS | HTTP | false | SEND_UNBOOKED 1, ADJUST 1, BOOK_QUEUE
        an acceptance after its webhook | RUNNING_TOTALS | HTTP | false | SEND 1, DELIVER_ALL, ACCEPT
        a rebuild while running totals are held | RUNNING_TOTALS | HTTP | false | SEND 7, SEND 11, REVOKE_KEY, REBUILD
        a rebuild of a waiting adjustment without a payment | RUNNING_TOTALS | HTTP | true | SEND_UNBOOKED 234708, BOOK_QUEUE 24376, ADJUST 228925, REBUILD 786822
        a rebuild of an adjustment that shares only its effect | RUNNING_TOTALS | HTTP | true | SEND_UNBOOKED 512588, ADJUST 544792, REBUILD 642922
        a changed record of a correction that no task carries | PARTIAL_CAPTURE | NARROW | false | SEND 895650, SEND 767013, REBUILD 575810
        an acceptance after another stage of its payment | TWO_STAGES | HTTP | false | SEND 423678, ACCEPT 425952
        an acceptance after a running total that includes it | RUNNING_TOTALS | HTTP | false | SEND 549879, ADJUST 586420, SEND 22788, ACCEPT 1008274
        an accepted payment is reported for a cart, and then for its order | CHECKOUT | HTTP | false | ACCEPT 458285, SEND 208643, ANSWER 949292
        the same for a refund | CHECKOUT | HTTP | false | ACCEPT 327518, SEND_UNBOOKED 830452, SEND 801794, ANSWER 533916
        the same for an adjustment | CHECKOUT | HTTP | false | ADJUST 842782, SEND 377062, ANSWER 718761
        the same with a lost record | CHECKOUT | HTTP | false | ADJUST 842782, SEND 377062, REBUILD 465706
        the webhook of an adjustment that waits for a running total | RUNNING_TOTALS | HTTP | true | SEND 608619, SEND 1, ADJUST 571120, BOOK_DUE, SEND 1
        the same before the total has an order | RUNNING_TOTALS | HTTP | true | SEND 608619, ADJUST 571120
        an accepted payment for a cart, and a lost record | CHECKOUT | HTTP | false | ACCEPT 458285, SEND 208643, ANSWER 949292, REBUILD
        a booked payment with its reference, and the cart first | CHECKOUT | HTTP | false | ADJUST 294148, SEND 1037510, ADJUST 770447, RESPOND 980159, ANSWER 601858, CRASH 920122, ADJUST 485932, BOOK_DUE 207911, ADJUST 637770, CRASH 991861, BOOK_QUEUE 876872, CRASH 119734, CRASH 32861, ADJUST 893199, REBUILD 1012117, SEND_UNBOOKED 196523, DELIVER_ALL 725366, BOOK_AND_FAIL 96265
        an adjustment and two totals | RUNNING_TOTALS | HTTP | true | DUMP, CLAIM 640566, ADJUST 562366, SEND 376397, SEND 688241, BOOK_DUE, CLAIM 631250, ANSWER 631045, SEND 409745, ANSWER 33133, RESPOND 129441, ANSWER 340717, ANSWER 127453, CLAIM 5705, ANSWER 421998, CLAIM 453523, ADJUST 144014, REBUILD 533575
        a lost record of payments that a reference has joined | RUNNING_TOTALS | HTTP | false | MISTYPE 775969, DELIVER_ALL, MISTYPE 22836, SEND 415567, SEND_UNBOOKED 102981, MISTYPE 894869, REBUILD 323463
        a capture gives a payment the adjusted amount | PARTIAL_CAPTURE | HTTP | false | SEND_UNBOOKED 661170, BOOK_DUE, MISTYPE 869840, DELIVER_ALL
        a refund fails before it is adjusted | CHECKOUT | HTTP | false | SEND 715993, MISTYPE 819969, BOOK_DUE, LOSE 806806
        a refund is adjusted under the next one's reference | RUNNING_TOTALS | HTTP | false | MISTYPE 145749
        a refund has no order, then a cart, then the adjusted one | CHECKOUT | HTTP | false | SEND_UNBOOKED 954855, ACCEPT 843747, SEND 23784, MISTYPE 777284, SEND 194808
        totals move from a mistyped order | RUNNING_TOTALS | HTTP | true | SEND_UNBOOKED 702854, MISTYPE 511136, MISTYPE 732919, ANSWER 1017047, CORRECT 311205, SEND 516669
        a total without an order includes two adjustments | RUNNING_TOTALS | HTTP | false | MISTYPE 310298, SEND_UNBOOKED 638616, MISTYPE 821784, ANSWER 830395
        or an adjustment and an acceptance | RUNNING_TOTALS | HTTP | false | MISTYPE 45247, MISTYPE 494981, SEND_UNBOOKED 507435, ANSWER 479128
        only the gateway was told a wrong order | RUNNING_TOTALS | HTTP | false | MISTYPE 1004180, SEND 1046868, ANSWER 74783
        a mistyped refund of a replaced payment | CHECKOUT | HTTP | false | ADJUST 924346, SEND_UNBOOKED 138530, MISTYPE 382966, ANSWER 281029, MISTYPE 986308, SEND 934181, REBUILD 279993
        a failure names a mistyped reference | CHECKOUT | HTTP | true | MISTYPE 517285, MISTYPE 789188, CORRECT 932601, LOSE 172495, MISTYPE 549272, LOSE 815407
        a waiting cart hides the order of a refund | CHECKOUT | HTTP | true | SEND 683185, ADJUST 125925, MISTYPE 960197, SEND 719676
        an answer gives earlier totals their order | RUNNING_TOTALS | HTTP | true | MISTYPE 855044, MISTYPE 343340, SEND 698111, MISTYPE 257414, SEND 1047443, SEND 653228, ANSWER 22600
        an answer during the attempt at a voided typo | FAILED_CAPTURE | HTTP | false | SEND 885823, MISTYPE 526706, SEND 945146, MISTYPE 530049, SEND 322461, CLAIM 199775
        a refund goes to a cart and back | CHECKOUT | HTTP | false | SEND_UNBOOKED 400187, MISTYPE 806107, ADJUST 108501, MISTYPE 425742, SEND_UNBOOKED 320896, SEND 657633, REBUILD 96183
        an answer during the attempt at a mistyped reference | CHECKOUT | HTTP | true | MISTYPE 762864, MISTYPE 126737, ANSWER 772766, CLAIM 477291
        a waiting payment does not move an adjustment | RUNNING_TOTALS | HTTP | false | MISTYPE 706967, ACCEPT 431333
        a settled total also includes an adjustment | RUNNING_TOTALS | HTTP | false | ADJUST 545421, ACCEPT 705327, MISTYPE 1044088, MISTYPE 848445, SEND_UNBOOKED 939090, ANSWER 151705
        a lost record under a typed reference | FAILED_CAPTURE | HTTP | false | MISTYPE 692597, BOOK_DUE 558953, SEND 375268, SEND_UNBOOKED 180757, SEND 925026, REBUILD 304986
        an order arrives while a typo is unbooked | CHECKOUT | HTTP | false | MISTYPE 905504, MISTYPE 369273, SEND 597279
        two answers give a payment two orders | RUNNING_TOTALS | HTTP | false | MISTYPE 489207, BOOK_DUE 530206, CLAIM 787301, SEND_UNBOOKED 164310, SEND 228838, ACCEPT 902992, ANSWER 307772, SEND 187059, ANSWER 1001950, DELIVER_ALL 658437
        an entered total waits for the question about a later one | RUNNING_TOTALS | HTTP | false | MISTYPE 674293, MISTYPE 618064, BOOK_DUE 356512, SEND 753735
        the same for an acceptance | RUNNING_TOTALS | HTTP | false | ACCEPT 655510, SEND_UNBOOKED 76891, ANSWER 412931
        an answer releases a total that includes another acceptance | RUNNING_TOTALS | HTTP | false | ADJUST 981072, ACCEPT 28904, MISTYPE 146737, SEND 415028, SEND_UNBOOKED 804614, ANSWER 49037
        a refund is answered before its payment on a mistyped order | CHECKOUT | HTTP | false | MISTYPE 510997, CORRECT 430963, MISTYPE 734669
        an adjustment has given the payment another order | CHECKOUT | HTTP | true | MISTYPE 265342, MISTYPE 831397, SEND 1036060, ANSWER 552581
        an older record of a voided adjustment without a payment | CHECKOUT | HTTP | true | MISTYPE 122893, DELIVER_ALL 951982, CORRECT 505121, REBUILD 898250
        the same on the right order | RUNNING_TOTALS | HTTP | false | MISTYPE 734359, MISTYPE 441841, REBUILD 219471, CORRECT 58879, REBUILD 336227
        an acceptance of a capture that no task has delivered | FAILED_CAPTURE | HTTP | true | SEND_UNBOOKED 916590, BOOK_DUE 130567, SEND_UNBOOKED 802557, MISTYPE 797577, SEND 980267, SEND 546631, MISTYPE 661772
        an acceptance beside a total whose order was voided | RUNNING_TOTALS | HTTP | false | SEND 234192, MISTYPE 608675, ANSWER 412014, MISTYPE 1031520
        a moved adjustment had another refund's key | CHECKOUT | HTTP | false | SEND_UNBOOKED 232335, MISTYPE 278818, ANSWER 980572
        a typo was entered again during its attempt | CHECKOUT | HTTP | false | MISTYPE 343233, ANSWER 768709, CLAIM 892859, CORRECT 172265, REBUILD 546801
        a void of a typo that a dispute without an order has confirmed | TWO_STAGES | HTTP | true | MISTYPE 428767, SEND_UNBOOKED 918490, MISTYPE 93532, DELIVER_ALL
        an expired event comes again and carries a correction | PARTIAL_CAPTURE | HTTP | true | SEND 56911, CLAIM 847925, SEND 450935, REVOKE_KEY, DELIVER_ALL, SEND 87113, EXPIRE, SEND 252799
        a lost record of a reversal whose target was voided | FAILED_CAPTURE | NARROW | true | SEND 116895, SEND 912629, VOID 546646, REBUILD 44453
        the provider confirms an adjustment that a warning says to void | CHECKOUT | HTTP | false | SEND 687678, MISTYPE 611049, MISTYPE 206707, CORRECT 442557, CORRECT 394309, MISTYPE 358866, DELIVER_ALL 523591, SEND 113467
        """)
    void soDoTheseHistories(
            String name, SimulatedPayment payment, SimulatedRoutes.Kind route, boolean hasAdditional, String steps)
            throws SQLException {
        assertPasses(name, MoneyHistory.of(payment, route, hasAdditional, steps));
    }

    private void assertPasses(String name, MoneyHistory history) throws SQLException {
        try (Connection connection = rig.database().connect();
                Statement sql = connection.createStatement()) {
            assertThat(failure(sql, history)).as(name).isEmpty();
            assertThat(refusedRebuilds).as("refused rebuilds").isZero();
        }
    }

    /** The steps as they were taken, and what went wrong. */
    private Optional<String> failure(Statement sql, MoneyHistory history) {
        var world = new MoneyWorld(rig, sql, history, carelessSeed);
        try {
            world.play(history.steps());
            refusedRebuilds += world.wasRebuildRefused() ? 1 : 0;
            wrongOrders += world.wrongOrders();
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            return Optional.of(String.join("\n", world.log()) + "\n" + e);
        }
    }
}
