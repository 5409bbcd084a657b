"""Measures how fast the gateway ends waiting carts: those that are paid, and those that expire."""
import argparse
import statistics
import sys
import time
from collections.abc import Iterator
from datetime import timedelta
from typing import NamedTuple

import carts
import guarantees
import load
import sagas
import webhooks
from servers import DRAIN_TIMEOUT_SECONDS, Servers, Service, wait_until

COMPENSATED = 4
COPIES_PER_SECOND_MIN = 2000
EXPIRIES_PER_SECOND_MIN = 10


class Expiry(NamedTuple):
    seconds: float  # from the first deadline until all are compensated
    cpu_per_cart: float  # of the gateway and the database


def start(servers: Servers, step: str) -> Service:
    """Starts a gateway with the cart that the others copy. They have the row ids from 2 on, and end in that order with a call of the step."""
    servers.empty_schema('tallygate')
    gateway = servers.gateway('tallygate', webhooks.STRIPE_ENDPOINT | {'route': 'checkout'}, carts.routes(servers, 'tallygate'))
    carts.start_model(servers, gateway)
    gateway.steps = (step,)
    ended = 1

    def has_work() -> bool:
        """Reads each ended cart only once, so that polling costs little."""
        nonlocal ended
        last = gateway.amount_sent + 1
        servers.sql.execute('SELECT id FROM tallygate.saga_instance FORCE INDEX (PRIMARY)'
                            ' WHERE id > %s AND id <= %s AND status IN (0, 1, 3) ORDER BY id LIMIT 1', (ended, last))
        unfinished = servers.sql.fetchone()
        ended = unfinished[0] - 1 if unfinished else last
        return ended < last

    gateway.has_work = has_work
    return gateway


def paid(servers: Servers, options: argparse.Namespace) -> None:
    gateway, copied = start(servers, 'ship'), 1
    gateway.sending_share = load.FIRST_SENDING_SHARE

    def payments(_: Service) -> Iterator[webhooks.Lifecycle]:
        """First replaces the carts that the last round paid."""
        nonlocal copied
        last = gateway.amount_sent + 1 + options.carts
        carts.copy(servers, gateway, range(copied + 1, last + 1))
        copied = last
        for number in range(gateway.amount_sent + 2, last + 1):
            yield webhooks.Lifecycle(webhooks.stripe(webhooks.Payment(carts.payment_id(number), carts.PRICE, 0, options.size or 0)), 1)

    guarantees.refuses_wrong_signature(gateway)
    sagas.compare(servers, [gateway], payments, options)
    guarantees.sagas_ended(servers, gateway, sagas.COMPLETED)
    carts.check(servers, gateway, copied - gateway.amount_sent)


def expired(servers: Servers, options: argparse.Namespace) -> None:
    gateway = start(servers, 'unfreeze')
    for _ in range(options.warm_up):
        expire(servers, gateway, 'warm-up', max(1, options.carts // 5), 0)
    rounds = [expire(servers, gateway, 'warm' if options.warm_up else 'cold', options.carts, options.expiry_seconds) for _ in range(options.rounds)]
    seconds, cpu = (statistics.median(column) for column in zip(*rounds))
    print(f'Median: {options.carts} carts that expire within {options.expiry_seconds} s are compensated after {seconds:.1f} s, '
          f'with {cpu * 1e6:.0f} µs of CPU each')


def expire(servers: Servers, gateway: Service, label: str, count: int, spread_seconds: int) -> Expiry:
    lead = 3 + count / COPIES_PER_SECOND_MIN
    servers.sql.execute('SELECT UTC_TIMESTAMP(3)')
    first_deadline, due = servers.sql.fetchone()[0] + timedelta(seconds=lead), time.monotonic() + lead
    first = gateway.amount_sent + 2
    carts.copy(servers, gateway, range(first, first + count), first_deadline, spread_seconds)
    gateway.amount_sent += count
    if (left := due - time.monotonic()) < 0:
        sys.exit(f'copying the carts took until {-left:.1f} s after their first deadline')
    time.sleep(left)
    before = load.usage(servers, gateway)
    wait_until(lambda: not gateway.has_work(), lambda: 'the gateway did not compensate all carts',
               spread_seconds + DRAIN_TIMEOUT_SECONDS + count / EXPIRIES_PER_SECOND_MIN)
    seconds, cpu, database_cpu = (end - begin for begin, end in zip(before, load.usage(servers, gateway)))
    guarantees.sagas_ended(servers, gateway, COMPENSATED)
    guarantees.delivered_once(servers, gateway)
    if shipped := servers.books.calls(gateway.name + '/ship'):
        sys.exit(f'{shipped} unpaid carts were shipped')
    print(f'{label:11}{count} carts compensated once each in {seconds:.1f} s, {seconds - spread_seconds:.1f} s after the last deadline  '
          f'CPU per cart {cpu / count * 1e6:.0f} µs + database {database_cpu / count * 1e6:.0f} µs', flush=True)
    return Expiry(seconds, (cpu + database_cpu) / count)
