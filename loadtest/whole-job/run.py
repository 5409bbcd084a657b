#!/usr/bin/python3
"""Measures webhooks acknowledged, delivered and marked done per second. docs/contributing/benchmarks.md has the method, docs/en/capacity.md the results."""
import argparse
import base64
import itertools
import json
import os
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable
from contextlib import ExitStack, chdir
from pathlib import Path
from secrets import token_hex
from typing import NamedTuple

import aging
import carts
import fixed_rate
import webhooks
from servers import DRAIN_TIMEOUT_SECONDS, HERE, Servers, Service, wait_until

RESENDS_MAX = 3
WARM_UP_ROUNDS_MAX = 15
WARM_GAIN = 0.95  # a round that costs less CPU than this share of the best one before it shows that a JVM is still compiling
FIXED_RATE = {'latency': fixed_rate.latency, 'slow-receiver': fixed_rate.slow_receiver, 'slow-handler': fixed_rate.slow_handler}
RIVALS = {'node': 'Node', 'spring': 'Spring with db-scheduler', 'init': 'the route that init writes', 'aged': 'the aged database',
          'original': 'a route with format: original', 'encrypted': 'encrypted payloads', 'carts': 'a database with waiting carts'}


class Round(NamedTuple):
    done_per_second: float
    acks_per_second: float
    requests: int
    cpu_per_event: float


def write_requests(lifecycles: Iterable[webhooks.Lifecycle], count: int) -> dict[int, int]:
    """Writes whole payments with about so many requests. Returns the amount sent after each number of requests."""
    amounts, written, amount = {0: 0}, 0, 0
    with open('requests', 'w', newline='') as file:
        for requests, net in lifecycles:
            file.writelines(f'{len(request)} {int(index == 0)}\n{request}' for index, request in enumerate(requests))
            written, amount = written + len(requests), amount + net
            amounts[written] = amount
            if written >= count:
                break
        os.fsync(file)  # so that writing this file does not delay the database's commits
    return amounts


def send(service: Service, connections: int, seconds: float, requests_max: int) -> tuple[int, int, float]:
    """Returns the number of requests sent, the number acknowledged, and the p99 in milliseconds."""
    report = subprocess.check_output(['wrk', '--threads=1', f'--connections={connections}', f'--duration={int(seconds) + 15}', '--timeout=15',
                                      f'--script={HERE}/send.lua', f'http://127.0.0.1:{service.port}', '--', str(seconds), str(requests_max)])
    sent, acknowledged, p99 = report.split()[-3:]
    return int(sent), int(acknowledged), float(p99)


def measure(servers: Servers, service: Service, label: str, amounts: dict[int, int], seconds: float, repeat: int = 0) -> Round:
    """Sends the requests, or repeats the first so many, and waits until all is done. Exits unless the receiver has the amount sent."""
    cpu, database_cpu, start = service.cpu_seconds(), servers.database.cpu_seconds(), time.monotonic()
    sent, acknowledged, p99 = send(service, servers.connections, seconds, repeat or max(amounts))
    sending = time.monotonic() - start
    for resends in itertools.count():
        if acknowledged == sent:
            break
        if resends == RESENDS_MAX:
            sys.exit(f'{service.name} keeps refusing requests:\n{Path(service.name + ".log").read_text()[-2000:]}')
        print(f'{service.name} acknowledged {acknowledged} of {sent} requests; sending them again', flush=True)
        acknowledged = send(service, servers.connections, DRAIN_TIMEOUT_SECONDS, sent)[1]
    wait_until(lambda: not servers.is_busy(service), lambda: f'{service.name} did not finish its tasks')
    elapsed, cpu, database_cpu = time.monotonic() - start, service.cpu_seconds() - cpu, servers.database.cpu_seconds() - database_cpu
    service.amount_sent += 0 if repeat else amounts[sent]
    # nginx writes its log with a delay.
    wait_until(lambda: servers.amount_booked(service) == service.amount_sent,
               lambda: f'{service.name}: the amount sent is {service.amount_sent}, but the receiver has {servers.amount_booked(service)}')
    print(f'{label:11}{service.name:10}{sent / elapsed:7.0f} done/s {sent / sending:7.0f} ACK/s  ACK p99 {p99:4.0f} ms  '
          f'CPU per event {cpu / sent * 1e6:.0f} µs + database {database_cpu / sent * 1e6:.0f} µs  sum {service.amount_sent} ok', flush=True)
    return Round(sent / elapsed, sent / sending, sent, cpu / sent)


def warm_up(servers: Servers, service: Service, cold: Round, lifecycles: Iterable[webhooks.Lifecycle], options: argparse.Namespace) -> Round:
    """Runs rounds until --warm-up of them in a row bring no gain in CPU time per event. Returns the last one."""
    last, best, steady = cold, cold.cpu_per_event, 0
    for _ in range(WARM_UP_ROUNDS_MAX):
        last = measure(servers, service, 'warm-up', write_requests(lifecycles, request_count([last], options)), options.seconds)
        steady = steady + 1 if last.cpu_per_event > WARM_GAIN * best else 0
        best = min(best, last.cpu_per_event)
        if steady == options.warm_up:
            return last
    sys.exit(f'{service.name} is still gaining speed after {WARM_UP_ROUNDS_MAX} rounds')


def request_count(rounds: list[Round], options: argparse.Namespace) -> int:
    return int(min(options.requests, 2.5 * options.seconds * max(result.acks_per_second for result in rounds)))


def aged_gateway(servers: Servers, scenario: webhooks.Scenario, options: argparse.Namespace) -> Service:
    servers.sql.execute('CREATE DATABASE IF NOT EXISTS aged')
    is_aged = servers.sql.execute("SHOW TABLES FROM aged LIKE 'is_aged'")
    if not is_aged:
        servers.empty_schema('aged')
    gateway = servers.gateway('aged', scenario.endpoint, servers.default_route('aged'))
    if not is_aged:
        payment = webhooks.Payment(token_hex(12), 2500, 0, scenario.size)
        measure(servers, gateway, 'model', write_requests([webhooks.Lifecycle(scenario.events(payment), payment.amount)], 1), 5)
        gateway.stop(signal.SIGTERM)
        aging.age(servers.sql, 'aged', payment.id, options.aged_tasks)
        servers.sql.execute('CREATE TABLE aged.is_aged (id INT)')
        if options.cold_indexes:
            servers.restart_database()
        gateway.start()
    if not options.cold_indexes:
        print(f"Secondary indexes read into the buffer pool: {aging.read_indexes(servers.sql, 'aged') / 1e9:.1f} GB")
    # Counting the rows would read an index.
    servers.sql.execute("SELECT n_rows FROM mysql.innodb_table_stats WHERE database_name = 'aged' AND table_name = 'async_task'")
    print('Tasks in the aged database: about', servers.sql.fetchone()[0], flush=True)
    return gateway


def start_rival(servers: Servers, name: str, scenario: webhooks.Scenario, options: argparse.Namespace) -> Service:
    if name == 'aged':
        return aged_gateway(servers, scenario, options)
    if name in ('node', 'spring'):
        return servers.node() if name == 'node' else servers.spring(options.handler)
    servers.empty_schema(name)
    gateway = servers.gateway(name, scenario.endpoint, configuration(servers, name, options))
    if name == 'carts':
        carts.fill(servers, gateway, options.carts)
    return gateway


def configuration(servers: Servers, name: str, options: argparse.Namespace) -> str:
    """The sections in which the gateways differ."""
    if name == 'init':
        return servers.init_route(name)
    if name == 'original':
        return servers.default_route(name, handler={'kind': 'http', 'url': servers.receiver_url(name), 'format': 'original'})
    if options.handler:
        return servers.handler_route(name, options.pool_size)
    routes = carts.routes(servers, name) if 'carts' in options.against else servers.default_route(name)
    if name == 'encrypted':
        return routes + '\nprivacy: ' + json.dumps({'keys': [{'id': 'first', 'key': base64.b64encode(os.urandom(32)).decode()}]})
    return routes


def throughput(servers: Servers, options: argparse.Namespace) -> None:
    scenario = webhooks.SCENARIOS[options.scenario]
    scenario = scenario._replace(size=options.size or scenario.size)
    lifecycles = webhooks.lifecycles(scenario, options.refunds, options.duplicates)
    if options.handler:
        servers.install_handlers()
    rivals = [start_rival(servers, name, scenario, options) for name in options.against]
    if options.rounds == 0:
        return
    servers.empty_schema('tallygate')
    gateway = servers.gateway('tallygate', scenario.endpoint, configuration(servers, 'tallygate', options))
    with_carts = next((rival for rival in rivals if rival.name == 'carts'), None)
    if with_carts and options.idle_seconds:
        carts.report_idle(servers, [gateway, with_carts], options.idle_seconds)
    services, amounts = [gateway, *rivals], write_requests(lifecycles, options.requests)
    cold = rounds = [measure(servers, service, 'cold', amounts, options.seconds) for service in services]
    if options.warm_up:
        rounds = [warm_up(servers, service, first, lifecycles, options) for service, first in zip(services, cold)]
    warm = []
    for _ in range(options.rounds):
        amounts = write_requests(lifecycles, request_count(rounds, options))
        rounds = [measure(servers, service, 'warm', amounts, options.seconds) for service in services]
        warm.append(rounds)
    if with_carts:
        carts.check(servers, with_carts, options.carts)
    for title, measured in (('Cold', [cold]), ('Warm median', warm)):
        rate, *others = (statistics.median(result.done_per_second for result in column) for column in zip(*measured))
        print(f'{title}: {rate:.0f} events/s')
        for name, other in zip(options.against, others):
            print(f'  {rate / other:.2f} x {RIVALS[name]} ({other:.0f}/s)' if name in ('node', 'spring')
                  else f'  {other / rate:.2f} x on {RIVALS[name]} ({other:.0f}/s)')
    if options.restart:
        after_restart(servers, gateway, write_requests(lifecycles, request_count(rounds, options)), options.seconds)


def after_restart(servers: Servers, gateway: Service, amounts: dict[int, int], seconds: float) -> None:
    """Sends new events to a gateway that has just started, restarts it, and sends the same events again."""
    gateway.stop(signal.SIGTERM)
    gateway.start()
    new = measure(servers, gateway, 'new', amounts, seconds)
    gateway.stop(signal.SIGTERM)
    gateway.start()
    repeated = measure(servers, gateway, 'duplicates', amounts, DRAIN_TIMEOUT_SECONDS, repeat=new.requests)
    print(f'Duplicates after a restart: {repeated.done_per_second / new.done_per_second:.2f} x new events done, '
          f'{repeated.acks_per_second / new.acks_per_second:.2f} x new events acknowledged')


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('scenario', choices=[*webhooks.SCENARIOS, *FIXED_RATE])
    parser.add_argument('--against', nargs='*', choices=list(RIVALS), help='what takes turns with the gateway; for Stripe, node by default')
    parser.add_argument('--handler', action='store_true', help="each service runs the shop's transaction itself; against spring by default")
    parser.add_argument('--pool-size', type=int, default=32, help="connections of the gateway's handler; Spring has 32")
    parser.add_argument('--carts', type=int, default=100_000, help='sagas that wait for their payment')
    parser.add_argument('--idle-seconds', type=int, default=60, help='how long to count the idle statements with and without carts; 0 skips that')
    parser.add_argument('--restart', action='store_true', help='finally compare duplicates with new events, each after a restart')
    parser.add_argument('--distant', action='store_true', help='add 1 ms to each database round trip and 3 ms to each disk sync')
    parser.add_argument('--connections', type=int, default=64, help='webhooks in flight')
    parser.add_argument('--seconds', type=int, default=10, help='length of a round')
    parser.add_argument('--rounds', type=int, default=3, help='measured rounds; 0 only prepares the aged database')
    parser.add_argument('--warm-up', type=int, default=2, help='a service is warm after so many rounds in a row without a gain; 0 skips the warm-up')
    parser.add_argument('--refunds', type=float, default=0.1, help='share of payments with a partial refund')
    parser.add_argument('--duplicates', type=float, default=0.02, help='share of events sent twice')
    parser.add_argument('--size', type=int, help='bytes per Stripe event: 2500 for Checkout, otherwise 1024')
    parser.add_argument('--requests', type=int, default=150_000, help='most requests signed for a round, which ends when they run out')
    parser.add_argument('--aged-tasks', type=int, default=5_000_000, help='size of the aged database')
    parser.add_argument('--cold-indexes', action='store_true', help='start the aged database with an empty buffer pool')
    parser.add_argument('--data', type=lambda text: Path(text).resolve(), help='keep the database here, to reuse the aged one')
    parser.add_argument('--home', type=Path, default=HERE / '../../gateway/target/tallygate', help='the distribution')
    options = parser.parse_args()
    is_stripe = options.scenario.startswith('stripe')
    if options.against is None:
        options.against = ['spring'] if options.handler else ['node'] if is_stripe else []
    if options.handler:
        if options.scenario not in ('stripe', 'wechatpay-v3') or set(options.against) - {'spring'}:
            parser.error('--handler takes stripe or wechatpay-v3, and no rival but spring')
    elif not is_stripe and set(options.against) - {'aged', 'encrypted', 'carts'}:
        parser.error('node, spring, init and original take Stripe events only')
    if options.rounds < (0 if 'aged' in options.against else 1) or options.seconds < 1:
        parser.error('--rounds and --seconds must be at least 1')
    return options


def main() -> None:
    options = parse_options()
    home = options.home.resolve()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit('stopped'))
    with tempfile.TemporaryDirectory() as folder, chdir(folder), ExitStack() as cleanup:
        FIXED_RATE.get(options.scenario, throughput)(Servers(cleanup, home, options.data, options.distant, options.connections), options)


if __name__ == '__main__':
    main()
