#!/usr/bin/python3
"""Measures webhooks and sagas completed per second. docs/contributing/benchmarks.md has the method, docs/en/capacity.md the results."""
import argparse
import base64
import json
import os
import signal
import statistics
import sys
import tempfile
from contextlib import ExitStack, chdir
from functools import partial
from pathlib import Path

import aging
import brokers
import carts
import checkouts
import costly
import fixed_rate
import guarantees
import products
import rolling
import sagas
import webhooks
from load import Round, after_restarts, measure, request_count, warm_up, write_requests
from servers import DRAIN_TIMEOUT_SECONDS, HERE, Servers, Service

FIXED_RATE = {'latency': fixed_rate.latency, 'slow-receiver': fixed_rate.slow_receiver, 'slow-handler': fixed_rate.slow_handler,
              'costly-requests': costly.beside_payments, 'rolling-update': rolling.update}
SAGAS = {'paid-sagas': sagas.from_webhooks, 'api-sagas': sagas.from_api}
CHECKOUTS = {'paid-carts': checkouts.paid, 'expired-carts': checkouts.expired}
RIVALS = {'node': 'Node', 'spring': 'Spring with db-scheduler', 'init': 'the route that init writes', 'aged': 'the aged database',
          'original': 'a route with format: original', 'encrypted': 'encrypted payloads', 'carts': 'a database with waiting carts',
          'balances': 'a route with a balance probe'}


def aged_gateway(servers: Servers, scenario: webhooks.Scenario, options: argparse.Namespace) -> Service:
    servers.sql.execute('CREATE DATABASE IF NOT EXISTS aged')
    is_aged = servers.sql.execute("SHOW TABLES FROM aged LIKE 'is_aged'")
    if not is_aged:
        servers.empty_schema('aged')
    gateway = servers.gateway('aged', scenario.endpoint, servers.default_route('aged'))
    if not is_aged:
        payment = webhooks.Payment(scenario.new_id(), 2500, 0, scenario.size)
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
    if name == 'balances':
        gateway.unfinished += ('balance_probe',)  # an order's row goes only when its sums agree
    return gateway


def configuration(servers: Servers, name: str, options: argparse.Namespace) -> str:
    """The sections in which the gateways differ."""
    if name == 'init':
        return servers.init_route(name)
    if name == 'original' or options.original:
        return servers.default_route(name, handler={'kind': 'http', 'url': servers.receiver_url(name), 'format': 'original'})
    if options.handler:
        return servers.handler_route(name, options.pool_size, is_probed=name == 'balances')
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
    rivals = [start_rival(servers, name, scenario, options) for name in options.against if name in RIVALS]
    if options.earlier:
        servers.empty_schema('earlier')
        home = servers.copy_with_handlers(options.earlier, 'earlier-home') if options.handler else options.earlier
        rivals.append(servers.gateway('earlier', scenario.endpoint, configuration(servers, 'earlier', options), home=home))
    rivals += products.start(servers, options)
    if options.rounds == 0:
        return
    servers.empty_schema('tallygate')
    gateway = servers.gateway('tallygate', scenario.endpoint, configuration(servers, 'tallygate', options))
    with_carts = next((rival for rival in rivals if rival.name == 'carts'), None)
    if with_carts and options.idle_seconds:
        carts.report_idle(servers, [gateway, with_carts], options.idle_seconds)
    services, amounts = [gateway, *rivals], write_requests(lifecycles, options.requests)
    checked = [gateway, *(rival for rival in rivals if rival.store)] if products.chosen(options) else []
    cold = rounds = [measure(servers, service, 'cold', amounts, options.cold_seconds or options.seconds) for service in services]
    for service in checked:
        guarantees.refuses_wrong_signature(service)
        guarantees.send_again(servers, service, cold[services.index(service)])

    def warm_up_round(service: Service, count: int) -> Round:
        return measure(servers, service, 'warm-up', write_requests(lifecycles, count), options.seconds)

    if options.warm_up:
        rounds = [warm_up(service, first, partial(warm_up_round, service), options) for service, first in zip(services, cold)]
    warm = []
    for _ in range(options.rounds):
        amounts = write_requests(lifecycles, request_count(rounds, options))
        rounds = [measure(servers, service, 'warm', amounts, options.seconds) for service in services]
        warm.append(rounds)
    for service in checked:
        guarantees.delivered_once(servers, service)
    if with_carts:
        carts.check(servers, with_carts, options.carts)
    for title, measured in (('Cold', [cold]), ('Warm median', warm)):
        rates = {service.name: statistics.median(result.done_per_second for result in column) for service, column in zip(services, zip(*measured))}
        rate = rates[gateway.name]
        print(f'{title}: {rate:.0f} events/s')
        for name, other in ((name, rates[name]) for name in options.against if name in RIVALS):
            print(f'  {rate / other:.2f} x {RIVALS[name]} ({other:.0f}/s)' if name in ('node', 'spring')
                  else f'  {other / rate:.2f} x on {RIVALS[name]} ({other:.0f}/s)')
        if options.earlier:
            print(f"  {rate / rates['earlier']:.2f} x the earlier version ({rates['earlier']:.0f}/s)")
        products.report(rate, rates, options)
    after_restarts([service for service in services if service.name in ('tallygate', 'earlier')], rates,
                   lambda _, count: write_requests(lifecycles, count), servers, options)
    if options.restart:
        after_restart(servers, gateway, write_requests(lifecycles, request_count(rounds, options)), options.seconds)


def after_restart(servers: Servers, gateway: Service, amounts: dict[int, int], seconds: float) -> None:
    """Sends new events to a gateway that has just started, restarts it, and sends the same events again."""
    gateway.restart()
    new = measure(servers, gateway, 'new', amounts, seconds)
    gateway.restart()
    repeated = measure(servers, gateway, 'duplicates', amounts, DRAIN_TIMEOUT_SECONDS, repeat=new.requests)
    print(f'Duplicates after a restart: {repeated.done_per_second / new.done_per_second:.2f} x new events done, '
          f'{repeated.acks_per_second / new.acks_per_second:.2f} x new events acknowledged')


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('scenario', choices=[*webhooks.SCENARIOS, *FIXED_RATE, *SAGAS, *CHECKOUTS, 'brokers'])
    parser.add_argument('--against', nargs='*', choices=[*RIVALS, *products.TITLES], help='what takes turns with the gateway; for Stripe, node by default')
    parser.add_argument('--cache', type=lambda text: Path(text).resolve(), default=Path.home() / '.cache/tallygate-benchmark',
                        help='where Kafka, BullMQ and Restate are installed')
    parser.add_argument('--processes', type=int, nargs='+', default=[1, 2], help='numbers of Node.js processes for bullmq and restate; the best counts')
    parser.add_argument('--partitions', type=int, default=1, help="Restate's partitions")
    parser.add_argument('--handler', action='store_true', help="each service runs the shop's transaction itself; against spring by default")
    parser.add_argument('--pool-size', type=int, default=32, help="connections of the gateway's handler; Spring has 32")
    parser.add_argument('--carts', type=int, help='sagas that wait for their payment: 10,000 for expired-carts, otherwise 100,000')
    parser.add_argument('--expiry-seconds', type=int, default=60, help='the time over which the carts of expired-carts expire; 0 for all at once')
    parser.add_argument('--idle-seconds', type=int, default=60, help='how long to count the idle statements with and without carts; 0 skips that')
    parser.add_argument('--kinds', nargs='+', choices=brokers.HANDLERS, default=brokers.HANDLERS, help='the handlers that brokers measures')
    parser.add_argument('--earlier', type=lambda text: Path(text).resolve(), help='for events, sagas and brokers, an earlier distribution that takes turns with this one')
    parser.add_argument('--original', action='store_true', help='give the route format: original')
    parser.add_argument('--restarts', type=int, default=0, help='finally restart each gateway so many times, and measure its first 20 s')
    parser.add_argument('--rate', type=int, default=200, help='payments per second in rolling-update')
    parser.add_argument('--settle-seconds', type=int, default=60, help='traffic before rolling-update; half as much follows it')
    parser.add_argument('--busy', type=int, default=0, help='processes that compete for the CPU during rolling-update')
    parser.add_argument('--restart', action='store_true', help='finally compare duplicates with new events, each after a restart')
    parser.add_argument('--distant', action='store_true', help='add 1 ms to each database round trip and 3 ms to each disk sync')
    parser.add_argument('--connections', type=int, default=64, help='webhooks in flight')
    parser.add_argument('--seconds', type=int, default=10, help='length of a round')
    parser.add_argument('--cold-seconds', type=int, default=0, help='length of the first round of events after the start, if it differs')
    parser.add_argument('--rounds', type=int, default=3, help='measured rounds; 0 only prepares the aged database')
    parser.add_argument('--warm-up', type=int, default=2, help='a service is warm after so many rounds in a row without a gain; 0 skips the warm-up')
    parser.add_argument('--refunds', type=float, default=0.1, help='share of payments with a partial refund')
    parser.add_argument('--duplicates', type=float, default=0.02, help='share of events sent twice')
    parser.add_argument('--size', type=int, help='pads each Stripe event to this many bytes; they have 1,900 to 3,600')
    parser.add_argument('--requests', type=int, default=150_000, help='most requests signed for a round, which ends when they run out')
    parser.add_argument('--aged-tasks', type=int, default=5_000_000, help='size of the aged database')
    parser.add_argument('--cold-indexes', action='store_true', help='start the aged database with an empty buffer pool')
    parser.add_argument('--data', type=lambda text: Path(text).resolve(), help='keep the database here, to reuse the aged one')
    parser.add_argument('--home', type=Path, default=HERE / '../../gateway/target/tallygate', help='the distribution')
    options = parser.parse_args()
    is_stripe = options.scenario.startswith('stripe')
    if options.against is None:
        options.against = ['spring'] if options.handler else ['node'] if is_stripe else []
    if options.carts is None:
        options.carts = 10_000 if options.scenario == 'expired-carts' else 100_000
    if options.carts < 2 or options.expiry_seconds < 0 or min(options.partitions, *options.processes) < 1:
        parser.error('--carts must be at least 2, --processes and --partitions at least 1, and --expiry-seconds at least 0')
    if products.chosen(options) and options.distant:
        parser.error('--distant delays only MariaDB, so it cannot be used against bullmq or restate')
    if options.original and (options.handler or not is_stripe):
        parser.error('--original takes Stripe events, and no --handler')
    if options.handler:
        if options.scenario not in ('stripe', 'wechatpay-v3') or set(options.against) - {'spring', 'balances'}:
            parser.error('--handler takes stripe or wechatpay-v3, and no rival but spring or balances')
    elif 'balances' in options.against:
        parser.error('balances takes --handler, whose tables it asks')
    elif options.scenario in SAGAS:
        if set(options.against) - {'restate'}:
            parser.error(f'{options.scenario} takes no rival but restate')
    elif options.scenario in (*CHECKOUTS, 'brokers'):
        if options.against:
            parser.error(f'{options.scenario} takes no rival')
    elif not is_stripe and set(options.against) - {'aged', 'encrypted', 'carts'}:
        parser.error('node, spring, bullmq, restate, init and original take Stripe events only')
    if options.rounds < (0 if 'aged' in options.against else 1) or options.seconds < 1:
        parser.error('--rounds and --seconds must be at least 1')
    return options


def main() -> None:
    options = parse_options()
    home = options.home.resolve()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit('stopped'))
    with tempfile.TemporaryDirectory() as folder, chdir(folder), ExitStack() as cleanup:
        run = (FIXED_RATE | SAGAS | CHECKOUTS | {'brokers': brokers.compare}).get(options.scenario, throughput)
        run(Servers(cleanup, home, options.data, options.distant, options.connections), options)


if __name__ == '__main__':
    main()
