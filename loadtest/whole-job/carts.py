"""Fills a gateway with checkout sagas that wait for their payment, by copying one that it has really started."""
import json
import sys
import time
from secrets import token_hex

from servers import Servers, Service, wait_until

SETTLE_SECONDS = 70  # a new gateway polls at full speed for about a minute


def routes(servers: Servers, name: str) -> str:
    """The default route, and the checkout saga with a route of its own."""
    sagas = {'participants': {'shop': {'url': servers.receiver_url('participant')}}, 'definitions': {'checkout': {'lock': 'none', 'steps': [
        {'name': 'stock', 'participant': 'shop', 'action': '/freeze', 'compensation': '/unfreeze'},
        {'name': 'pay', 'await-payment': {'within': '12h', 'amount': '/payload/amountMinor', 'currency': '/payload/currency'}},
        {'name': 'ship', 'participant': 'shop', 'action': '/ship', 'pivot': True}]}}}
    both = {'stripe': {'handler': servers.http_handler(name)}, 'checkout': {'handler': {'kind': 'saga', 'saga': 'checkout'}}}
    return f'routes: {json.dumps(both)}\nsagas: {json.dumps(sagas)}'


def waiting(servers: Servers, gateway: Service) -> int:
    servers.sql.execute(f'SELECT COUNT(*) FROM {gateway.name}.saga_instance WHERE status = 1 AND lease_owner = 0 AND waits_until IS NOT NULL')
    return int(servers.sql.fetchone()[0])


def fill(servers: Servers, gateway: Service, count: int) -> None:
    sql, order = servers.sql, token_hex(12)
    gateway.post('sagas', {'saga': 'checkout', 'key': order, 'bizId': order, 'payload': {'amountMinor': 5000, 'currency': 'usd'}})
    wait_until(lambda: waiting(servers, gateway) == 1, lambda: 'the saga did not reach its step await-payment')
    sql.execute(f'USE {gateway.name}')
    sql.execute('SELECT saga_id FROM saga_instance')
    saga = sql.fetchone()[0]
    changed = {'id': 'seq', 'biz_id': 'MD5(seq)', 'saga_id': 'MD5(seq)', 'request_id': f"REPLACE(request_id, '{saga}', MD5(seq))"}
    for table in ('saga_log', 'saga_instance'):
        sql.execute("SELECT column_name FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = %s"
                    " AND is_generated = 'NEVER' AND extra <> 'auto_increment'", table)
        columns = [row[0] for row in sql.fetchall()]
        sql.execute(f"INSERT INTO {table} ({', '.join(columns)}) SELECT {', '.join(changed.get(name, name) for name in columns)}"
                    f' FROM seq_1_to_{count} JOIN {table} WHERE seq > 1')
        sql.execute(f'ANALYZE TABLE {table}')


def check(servers: Servers, gateway: Service, count: int) -> None:
    if (found := waiting(servers, gateway)) != count:
        sys.exit(f'{found} of {count} carts are still waiting')


def report_idle(servers: Servers, gateways: list[Service], seconds: int) -> None:
    """Each gateway has its own database user, for which the server counts statements and rows."""
    time.sleep(SETTLE_SECONDS)
    servers.sql.execute('SET GLOBAL userstat = 1')
    time.sleep(seconds)
    for gateway in gateways:
        servers.sql.execute('SELECT select_commands + update_commands + other_commands, rows_read'
                            ' FROM information_schema.user_statistics WHERE user = %s', gateway.name)
        statements, rows = servers.sql.fetchone()
        print(f'Idle with {waiting(servers, gateway)} waiting carts: {statements / seconds:.1f} statements/s, {rows / seconds:.0f} rows read/s', flush=True)
    servers.sql.execute('SET GLOBAL userstat = 0')
