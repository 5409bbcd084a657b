package tallygate.gateway.database;

import tallygate.gateway.admin.store.ContentColumns;

class AdminStatementsTest extends StatementsContract {
    AdminStatementsTest() {
        super(ContentColumns.class);
    }
}
