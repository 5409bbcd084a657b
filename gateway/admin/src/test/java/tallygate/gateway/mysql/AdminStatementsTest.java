package tallygate.gateway.mysql;

import tallygate.gateway.mysql.admin.AdminStores;

class AdminStatementsTest extends StatementsContract {
    AdminStatementsTest() {
        super(AdminStores.class);
    }
}
