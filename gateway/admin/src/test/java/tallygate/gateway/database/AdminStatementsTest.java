package tallygate.gateway.database;

import tallygate.gateway.admin.store.AdminStores;

class AdminStatementsTest extends StatementsContract {
    AdminStatementsTest() {
        super(AdminStores.class);
    }
}
