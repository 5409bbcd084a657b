"""Fills a gateway with checkout sagas that wait for their payment, by copying one that it has really started."""
import hashlib
import json
import sys
import time
from datetime import datetime

from servers import Servers, Service, wait_until

PRICE = 5000
SETTLE_SECONDS = 70  # a new gateway polls at full speed for about a minute


def routes(servers: Servers, name: str) -> str:
    """The default route, and the checkout saga with a route of its own."""
    sagas = {'participants': {'shop': servers.signed_target(name)}, 'definitions': {'checkout': {'lock': 'none', 'steps': [
        {'name': 'stock', 'participant': 'shop', 'action': '/freeze', 'compensation': '/unfreeze'},
        {'name': 'pay', 'await-payment': {'within': '12h', 'amount': '/payload/amountMinor', 'currency': '/payload/currency'}},
        {'name': 'ship', 'participant': 'shop', 'action': '/ship', 'pivot': True}]}}}
    both = {'stripe': {'handler': servers.http_handler(name)}, 'checkout': {'handler': {'kind': 'saga', 'saga': 'checkout'}}}
    return f'routes: {json.dumps(both)}\nsagas: {json.dumps(sagas)}'


def waiting(servers: Servers, gateway: Service) -> int:
    servers.sql.execute(f'SELECT COUNT(*) FROM {gateway.name}.saga_instance WHERE status = 1 AND lease_owner = 0 AND waits_until IS NOT NULL')
    return int(servers.sql.fetchone()[0])


def payment_id(number: int) -> str:
    """Of the payment whose order is that of the cart with this row id."""
    return hashlib.md5(str(number).encode()).hexdigest()


def fill(servers: Servers, gateway: Service, count: int) -> None:
    start_model(servers, gateway)
    copy(servers, gateway, range(2, count + 1))


def start_model(servers: Servers, gateway: Service) -> None:
    """Starts the first cart, which goes on waiting."""
    order = 'o' + payment_id(1)
    gateway.post('sagas', {'saga': 'checkout', 'key': order, 'bizId': order, 'payload': {'amountMinor': PRICE, 'currency': 'usd'}})
    wait_until(lambda: waiting(servers, gateway) == 1, lambda: 'the saga did not reach its step await-payment')


def copy(servers: Servers, gateway: Service, numbers: range, first_deadline: datetime | None = None, spread_seconds: int = 0) -> None:
    """Copies the first cart to these row ids. To give the copies other deadlines, all their times are moved back."""
    if not numbers:
        return
    sql = servers.sql
    sql.execute(f'USE {gateway.name}')
    sql.execute('SELECT saga_id, waits_until FROM saga_instance WHERE id = 1')
    saga, deadline = sql.fetchone()
    age = (deadline - (first_deadline or deadline)).total_seconds()
    shift = f'INTERVAL ROUND(1e6 * ({age} - (seq - {numbers[0]}) * {spread_seconds} / {len(numbers)})) MICROSECOND'
    saga_id = f"LEFT(CONCAT('sg', SHA2(seq, 256)), {len(saga)})"
    changed = {'id': 'seq', 'biz_id': "CONCAT('o', MD5(seq))", 'saga_id': saga_id, 'request_id': f"REPLACE(request_id, '{saga}', {saga_id})"}
    for table in ('saga_log', 'saga_instance'):
        sql.execute("SELECT column_name, data_type FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = %s"
                    " AND is_generated = 'NEVER' AND (extra <> 'auto_increment' OR table_name = 'saga_instance')", table)
        values = {name: f'{name} - {shift}' if kind == 'datetime' else changed.get(name, name) for name, kind in sql.fetchall()}
        sql.execute(f"INSERT INTO {table} ({', '.join(values)}) SELECT {', '.join(values.values())}"
                    f" FROM seq_{numbers[0]}_to_{numbers[-1]} JOIN {table} WHERE saga_id = '{saga}'")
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
