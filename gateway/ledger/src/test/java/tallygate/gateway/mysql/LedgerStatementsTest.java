package tallygate.gateway.mysql;

import tallygate.gateway.mysql.ledger.LedgerStores;

class LedgerStatementsTest extends StatementsContract {
    LedgerStatementsTest() {
        super(
                LedgerStores.class,
                "DiscrepancySql.CONCERNED",
                "DiscrepancySql.SELECT",
                "EntryRows.COLUMNS",
                "EntryRows.SELECT",
                "EntryWriter.INTO",
                "HandBookings.SELECT",
                "HandQuestions.SELECT",
                "Hit.SELECT",
                "MySqlGapReports.INQUIRY",
                "MySqlLedgerStore.SELECT",
                "RelatedTasks.FIND");
    }
}
