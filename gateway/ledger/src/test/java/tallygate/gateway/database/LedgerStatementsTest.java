package tallygate.gateway.database;

import tallygate.gateway.ledger.store.LedgerHooks;

class LedgerStatementsTest extends StatementsContract {
    LedgerStatementsTest() {
        super(
                LedgerHooks.class,
                "DiscrepancySql.CONCERNED",
                "DiscrepancySql.SELECT",
                "EntryRows.COLUMNS",
                "EntryRows.SELECT",
                "EntryWriter.INTO",
                "HandBookings.SELECT",
                "HandQuestions.SELECT",
                "Hit.SELECT",
                "GapReports.INQUIRY",
                "LedgerStore.SELECT",
                "RelatedTasks.FIND");
    }
}
