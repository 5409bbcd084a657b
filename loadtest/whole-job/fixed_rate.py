"""Scenarios that offer Stripe payments at a fixed rate, whatever the response times, and measure ACK latency."""
import argparse
import itertools
import json
import os
import re
import statistics
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple
from urllib.request import Request, urlopen

import webhooks
from servers import Servers, Service, java, unused_port, wait_until


class Latency(NamedTuple):
    p50: float  # milliseconds
    p99: float


class Driver:
    """A gateway between the load driver and a receiver that adds up what it gets."""

    def __init__(self, servers: Servers, seconds: int, other_endpoints: Sequence[dict[str, object]] = (), **route: object) -> None:
        self.unacknowledged = 0
        self.servers, self.seconds, self.seeds = servers, seconds, itertools.count(1)
        # The options keep the tools' own compilers and collectors from adding to the latency.
        self.tools = [java(), '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmn400m', '-cp', f'{servers.home}/lib/loadtest/*', 'tallygate.loadtest.Main']
        port = unused_port()
        servers.receiver = servers.start(Service('downstream', port, [*self.tools, 'downstream', '--port', port]))
        servers.empty_schema('tallygate')
        self.gateway = servers.gateway('tallygate', webhooks.STRIPE_ENDPOINT, servers.default_route('tallygate', **route), other_endpoints)

    def set_behaviour(self, behaviour: str) -> None:
        urlopen(Request(self.servers.receiver_url(f'behaviour?answer={behaviour}'), method='PUT')).close()

    def amount_received(self) -> int:
        return int(json.load(urlopen(self.servers.receiver_url('sums')))['amountMinor'])

    def round(self, label: str, rate: int, behaviour: str = 'ok') -> Latency:
        """Exits unless the receiver ends with the amount acknowledged."""
        servers, gateway = self.servers, self.gateway
        self.set_behaviour(behaviour)
        report = json.loads(subprocess.check_output([
            *self.tools, 'drive', '--url', f'http://127.0.0.1:{gateway.port}/callbacks/shop', '--secret', webhooks.STRIPE_SECRET,
            '--seed', str(next(self.seeds)), '--rate', str(rate), '--warmup', f'{min(6, self.seconds)}s', '--duration', f'{self.seconds}s']))
        servers.sql.execute('SELECT COUNT(*) FROM tallygate.async_task WHERE status = 2'
                            ' AND updated_at + INTERVAL 1 SECOND BETWEEN UTC_TIMESTAMP(3) - INTERVAL %s SECOND AND UTC_TIMESTAMP(3)', self.seconds)
        done, micros = servers.sql.fetchone()[0], report['window']['latencyMicros']
        gateway.amount_sent += report['amountMinor']
        self.unacknowledged += report['whole']['unsent'] + sum(count for status, count in report['whole']['statuses'].items() if status != '200')
        wait_until(lambda: not servers.is_busy(gateway), lambda: 'the gateway did not finish its tasks')
        if (received := self.amount_received()) != gateway.amount_sent:
            raise SystemExit(f"the amount acknowledged is {gateway.amount_sent}, but the receiver has {received}: {report['whole']}")
        ack = Latency(micros['p50'] / 1000, micros['p99'] / 1000)
        print(f'{label}  receiver {behaviour:8}{done / self.seconds:6.0f} done/s  ACK p50 {ack.p50:.1f} ms  p99 {ack.p99:.1f} ms  sum {received} ok', flush=True)
        return ack


class HandlerDriver(Driver):
    """The receiver is a local handler without a database."""

    def __init__(self, servers: Servers, seconds: int, **route: object) -> None:
        servers.install_handlers()
        super().__init__(servers, seconds, (), handler={'kind': 'local', 'class': 'SleepingHandler', 'settings': {'millis': '0'}}, **route)

    def set_behaviour(self, behaviour: str) -> None:
        """The reload also ends the previous handler's threads, so that they do not slow the next round."""
        file, millis = Path('tallygate.yaml'), {'ok': 0, 'late:2s': 2000}[behaviour]
        file.write_text(re.sub(r'"millis": "\d+"', f'"millis": "{millis}"', file.read_text()))
        self.gateway.post('reload', {})

    def amount_received(self) -> int:
        return self.servers.amount_booked(self.gateway)


def latency(servers: Servers, options: argparse.Namespace) -> None:
    """Offers 200 and 1,000 payments per second in turn."""
    driver, rates = Driver(servers, options.seconds), (200, 1000)
    for _ in range(options.warm_up):
        driver.round('cold', max(rates))
    rounds = [[driver.round('warm', rate) for rate in rates] for _ in range(options.rounds)]
    for rate, results in zip(rates, zip(*rounds)):
        p50, p99 = map(statistics.median, zip(*results))
        print(f'Median at {rate} events/s: ACK p50 {p50:.1f} ms, p99 {p99:.1f} ms')


def slow_receiver(servers: Servers, options: argparse.Namespace) -> None:
    compare_with_slow(Driver, 1000, 2000, servers, options)


def slow_handler(servers: Servers, options: argparse.Namespace) -> None:
    """The rate needs 1,000 calls at once. Each has a thread, so the limit leaves only a tenth more for catching up."""
    compare_with_slow(HandlerDriver, 500, 1100, servers, options)


def compare_with_slow(kind: type[Driver], rate: int, concurrency: int, servers: Servers, options: argparse.Namespace) -> None:
    """Offers so many payments per second to a gateway sized for 512 MB, while the receiver takes no time or two seconds in turn."""
    os.environ['TALLYGATE_JAVA_OPTS'] = '-XX:MaxRAM=512m -XX:MaxRAMPercentage=60 ' + os.environ.get('TALLYGATE_JAVA_OPTS', '')
    driver = kind(servers, options.seconds, concurrency=concurrency)
    driver.round('cold', rate, 'late:2s')
    rounds = [[driver.round('warm', rate, behaviour).p99 for behaviour in ('ok', 'late:2s')] for _ in range(options.rounds)]
    fast, slow = map(statistics.median, zip(*rounds))
    peak = Path(f'/proc/{driver.gateway.pid}/status').read_text().partition('VmHWM:')[2].split()[0]
    print(f'Median ACK p99: {slow:.1f} ms = {slow / fast:.2f} x that with a fast receiver. Peak resident memory: {int(peak) // 1024} MiB')
