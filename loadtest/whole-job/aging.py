"""Fills a gateway's tables with a year of finished payments, by copying one that it has really processed."""
from pymysql.cursors import Cursor

PAYMENTS_PER_STATEMENT = 50_000
YEAR_SECONDS = 365 * 86400
TEXT_TYPES = ('varchar', 'varbinary', 'blob', 'mediumblob')
EXPIRED = ('payload', 'content', 'request_headers')
TABLES = ('async_task', 'payment', 'ledger_entry')


def age(sql: Cursor, schema: str, payment_id: str, tasks: int) -> None:
    """The schema must hold that payment only. The copies have random ids, and their payloads have expired."""
    sql.execute(f'USE {schema}')
    sql.execute('SELECT id FROM async_task')
    ids = ', '.join(str(row[0]) for row in sql.fetchall())
    per_payment = ids.count(',') + 1
    payments = tasks // per_payment

    def copied(column: str, kind: str) -> str:
        if column in ('id', 'effect_of', 'task_id'):
            return f'IF({column} IS NULL, NULL, seq * {per_payment} + FIELD({column}, {ids}))'
        if column == 'event_id':
            return "CONCAT('evt_', LEFT(MD5(CONCAT(seq, event_id)), 24))"
        if column in EXPIRED:
            return 'NULL'
        if kind == 'datetime':
            return f'{column} - INTERVAL 3600 + ({payments} - CAST(seq AS SIGNED)) * {YEAR_SECONDS} DIV {payments} SECOND'
        return f"REPLACE({column}, '{payment_id}', LEFT(MD5(seq), 24))" if kind in TEXT_TYPES else column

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
