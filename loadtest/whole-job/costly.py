"""Measures the ACK latency of Stripe payments while other endpoints get the costliest requests that the default limits permit."""
import argparse
import itertools
import threading
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from time import monotonic

from fixed_rate import Driver
from servers import Servers

PAYMENTS_PER_SECOND, COSTLY_PER_SECOND = 200, 20
# Just below the body limit, and just below the size from which a body leaves the event loop.
SIZES = (261_000, 32_000)

# For each provider, a body of about that size. NUMBER makes each request a new one.
BODIES: dict[str, Callable[[int], str]] = {
    'trustpay': lambda size: '{"Signature":"00","a":[' + ','.join(f'{i * 7919 % 100_000:d}e64' for i in range(size // 9)) + ']}',
    'ecpay': lambda size: 'CheckMacValue=' + '0' * 64 + '&' + 'İΣ' * (size // 4) + '=1',
    'mollie-legacy': lambda size: 'id=tr_NUMBER&card=' + 'cid:123,' * (size // 8),
    'paypal-ipn': lambda size: 'txn_id=NUMBER&receiver_id=BENCH&charset=UTF-8&mc_gross=1.00&mc_currency=' + 'ß' * (size // 2),
}


def endpoints(api_url: str) -> list[dict[str, object]]:
    keys: dict[str, dict[str, object]] = {
        'trustpay': {'secrets': ['bench0123456789abcdef']},
        'ecpay': {'hash-key': 'bench01234567890', 'hash-iv': 'bench09876543210'},
        'mollie-legacy': {'api-key': 'live_bench0123456789', 'api-url': api_url},
        'paypal-ipn': {'merchant-id': 'BENCH', 'api-url': api_url}}
    return [{'name': provider, 'provider': provider, **keys[provider]} for provider in BODIES]


@contextmanager
def sending(port: int, provider: str, size: int) -> Iterator[None]:
    """Sends at a fixed rate until the block ends, and then prints the statuses."""
    template, stopped, statuses = BODIES[provider](size).encode(), threading.Event(), list[int | str]()

    def post(number: int) -> None:
        with closing(HTTPConnection('127.0.0.1', port, timeout=10)) as connection:
            try:
                connection.request('POST', f'/callbacks/{provider}', template.replace(b'NUMBER', b'%d' % number, 1))
                statuses.append(connection.getresponse().status)
            except OSError:
                statuses.append('no response')

    def pace() -> None:
        start = monotonic()
        for number in itertools.count():
            if stopped.wait(start + number / COSTLY_PER_SECOND - monotonic()):
                return
            pool.submit(post, number)

    with ThreadPoolExecutor(100) as pool:
        pool.submit(pace)
        try:
            yield
        finally:
            stopped.set()
    print('  responses to the costly requests:', dict(Counter(statuses)), flush=True)


def beside_payments(servers: Servers, options: argparse.Namespace) -> None:
    driver = Driver(servers, options.seconds, endpoints(servers.receiver_url('provider')))
    # No provider confirms the unsigned notifications, so their tasks stay.
    driver.gateway.unfinished = tuple(f"{rows} AND endpoint = 'shop'" for rows in driver.gateway.unfinished)
    for _ in range(options.warm_up):
        driver.round('cold', 1000)
    driver.unacknowledged = 0
    alone, rounds = driver.round('alone', PAYMENTS_PER_SECOND), []
    for provider, size in itertools.product(BODIES, SIZES):
        with sending(driver.gateway.port, provider, size):
            rounds.append(driver.round(f'{provider}, {size // 1000} KB', PAYMENTS_PER_SECOND))
    if driver.unacknowledged:
        raise SystemExit(f'{driver.unacknowledged} payments were not acknowledged at their first attempt')
    print(f'Worst ACK p99: {max(ack.p99 for ack in rounds):.1f} ms, and {alone.p99:.1f} ms without costly requests')
