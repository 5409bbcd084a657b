"""Fills a gateway's tables with a year of finished payments, by copying one that it has really processed."""
import time

import zstandard
from pymysql.cursors import Cursor

import stripe_bodies

PAYMENTS_PER_STATEMENT = 50_000
YEAR_SECONDS = 365 * 86400
TEXT_TYPES = ('varchar', 'varbinary', 'blob', 'mediumblob')
EXPIRED = ('payload', 'content', 'request_headers')
TABLES = ('async_task', 'payment', 'ledger_entry')


def age(sql: Cursor, schema: str, payment_id: str, tasks: int) -> None:
    """The schema must hold that payment only. The copies have ids of the same shape, and their payloads have expired."""
    sql.execute(f'USE {schema}')
    sql.execute('SELECT id FROM async_task')
    ids = ', '.join(str(row[0]) for row in sql.fetchall())
    per_payment = ids.count(',') + 1
    payments = tasks // per_payment
    # SQL can only replace the ids in an uncompressed record.
    sql.execute('SELECT * FROM payment')
    for row in [dict(zip([column[0] for column in sql.description], row)) for row in sql.fetchall()]:
        if row.get('compression'):
            sql.execute('UPDATE payment SET state = %s, compression = 0 WHERE id = %s', (zstandard.decompress(row['state']), row['id']))
    age_seconds = f'(3600 + ({payments} - CAST(seq AS SIGNED)) * {YEAR_SECONDS} DIV {payments})'
    now = int(time.time())

    def new_id(seed: str) -> str:
        if stripe_bodies.ACCOUNT not in payment_id:
            return f'LEFT(MD5({seed}), 24)'
        second = f'({now} - {age_seconds} - {stripe_bodies.ID_EPOCH})'
        digits = [f"SUBSTRING('{stripe_bodies.DIGITS}', {second} DIV {62 ** power} MOD 62 + 1, 1)" for power in (4, 3, 2, 1, 0)]
        return f"CONCAT('3', {', '.join(digits)}, '{stripe_bodies.ACCOUNT}', LEFT(MD5({seed}), 8))"

    def copied(column: str, kind: str) -> str:
        if column in ('id', 'effect_of', 'task_id'):
            return f'IF({column} IS NULL, NULL, seq * {per_payment} + FIELD({column}, {ids}))'
        if column == 'event_id':
            return f"CONCAT('evt_', {new_id('CONCAT(seq, event_id)')})"
        if column in EXPIRED:
            return 'NULL'
        if kind == 'datetime':
            return f'{column} - INTERVAL {age_seconds} SECOND'
        return f"REPLACE({column}, '{payment_id}', {new_id('seq')})" if kind in TEXT_TYPES else column

    for table in TABLES:
        sql.execute("SELECT column_name, data_type FROM information_schema.columns WHERE table_schema = %s AND table_name = %s"
                    " AND is_generated = 'NEVER' AND extra <> 'auto_increment'", (schema, table))
        columns = dict(sql.fetchall())
        names, values = ', '.join(columns), ', '.join(copied(*column) for column in columns.items())
        sql.execute(f'CREATE OR REPLACE TEMPORARY TABLE model SELECT {names} FROM {table}')
        for first in range(1, payments + 1, PAYMENTS_PER_STATEMENT):
            last = min(payments, first + PAYMENTS_PER_STATEMENT - 1)
            sql.execute(f'INSERT INTO {table} ({names}) SELECT {values} FROM seq_{first}_to_{last} STRAIGHT_JOIN model')
        sql.execute(f'ANALYZE TABLE {table}')


def read_indexes(sql: Cursor, schema: str) -> int:
    """Brings the secondary indexes into the buffer pool, where a server that has been running has them. Returns their bytes."""
    sql.execute("SELECT table_name, index_name, stat_value * @@innodb_page_size FROM mysql.innodb_index_stats WHERE database_name = %s"
                " AND table_name IN %s AND stat_name = 'size' AND index_name <> 'PRIMARY'", (schema, TABLES))
    indexes = sql.fetchall()
    for table, index, _ in indexes:
        sql.execute(f'SELECT COUNT(*) FROM {schema}.{table} FORCE INDEX ({index})')
    return sum(int(size) for _, _, size in indexes)
