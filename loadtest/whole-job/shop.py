"""The tables that OrderBooking writes, for services that run the shop's transaction themselves."""
import sys

from pymysql.cursors import Cursor


def create(sql: Cursor, schema: str) -> None:
    sql.execute(f'CREATE TABLE {schema}.applied_effect (idempotency_key VARBINARY(128) PRIMARY KEY)')
    sql.execute(f'CREATE TABLE {schema}.orders (order_id VARBINARY(64) PRIMARY KEY, amount BIGINT)')
    for table in ('points', 'coupons'):
        sql.execute(f'CREATE TABLE {schema}.{table} (id BIGINT AUTO_INCREMENT PRIMARY KEY, order_id VARBINARY(64), amount BIGINT, KEY (order_id))')


def booked(sql: Cursor, schema: str) -> int:
    """Exits unless orders, points and coupons have the same sum."""
    sql.execute(' UNION '.join(f"SELECT COALESCE(SUM(amount), 0) FROM {schema}.{table} WHERE LENGTH(order_id) > 0"
                               for table in ('orders', 'points', 'coupons')))
    sums = [int(row[0]) for row in sql.fetchall()]
    return sums[0] if len(sums) == 1 else sys.exit(f'{schema}: orders, points and coupons differ: {sums}')
