#!/usr/bin/python3
"""Measures webhooks acknowledged, delivered and marked done per second. docs/en/capacity.md has the method and the results."""
import argparse
import itertools
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, chdir
from pathlib import Path
from urllib.request import Request, urlopen

import webhooks
from servers import HERE, Servers, Service, unused_port

ROUND_SECONDS = 10
MEASURED_ROUNDS = 3
DRAIN_TIMEOUT_SECONDS = 300


def sign(requests: Iterator[str], count: int) -> None:
    with open('requests', 'w', newline='') as file:
        file.writelines(f'{len(request)}\n{request}' for request in itertools.islice(requests, count))
    os.sync()  # so that writing this file does not delay the database's commits


def measure(servers: Servers, service: Service, label: str, incomplete: int) -> float:
    """Sends for one round and waits until at most `incomplete` tasks are left. Returns completed events per second."""
    done = servers.count(service, 'status = 2')
    cpu, database_cpu, start = service.cpu_seconds(), servers.database.cpu_seconds(), time.monotonic()
    report = subprocess.check_output(['wrk', '--threads=1', '--connections=64', f'--duration={ROUND_SECONDS}', '--timeout=10',
                                      f'--script={HERE}/send.lua', f'http://127.0.0.1:{service.port}'])
    acknowledged, p99 = (float(word) for word in report.split()[-2:])
    while (servers.count(service, 'status IN (0, 1)', incomplete + 1) > incomplete
           or service.name == 'tallygate' and servers.count(service, 'link_due <= UTC_TIMESTAMP(3)', incomplete + 1) > incomplete):
        if time.monotonic() - start > DRAIN_TIMEOUT_SECONDS:
            sys.exit(f'{service.name} did not finish its tasks')
        time.sleep(0.2)
    seconds, cpu, database_cpu = time.monotonic() - start, service.cpu_seconds() - cpu, servers.database.cpu_seconds() - database_cpu
    done = servers.count(service, 'status = 2') - done
    if not 0 < acknowledged <= done + incomplete:
        sys.exit(f'{service.name} acknowledged {acknowledged:.0f} events and completed {done}')
    print(f'{label:8}{service.name:10}{done / seconds:7.0f} done/s {acknowledged / ROUND_SECONDS:7.0f} ACK/s  ACK p99 {p99:4.0f} ms  '
          f'CPU per event {cpu / done * 1e6:.0f} µs + database {database_cpu / done * 1e6:.0f} µs', flush=True)
    return done / seconds


def slow_receiver(servers: Servers, home: Path) -> None:
    """Offers 1,000 events per second to a gateway sized for 512 MB, while the receiver takes no time or two seconds in turn."""
    # The options keep the tools' own compilers and collectors from adding to the latency.
    tools = [os.environ['JAVA_HOME'] + '/bin/java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmn400m',
             '-cp', f'{home}/lib/loadtest/*', 'tallygate.loadtest.Main']
    port = unused_port()
    servers.receiver = servers.start('downstream', port, [*tools, 'downstream', '--port', port])
    os.environ['TALLYGATE_JAVA_OPTS'] = '-XX:MaxRAM=512m -XX:MaxRAMPercentage=60'
    gateway = servers.gateway(home, webhooks.STRIPE_ENDPOINT, concurrency=2000)
    for seed, behaviour in enumerate(['late:2s'] + ['ok', 'late:2s'] * MEASURED_ROUNDS):
        urlopen(Request(f'http://127.0.0.1:{port}/behaviour?answer={behaviour}', method='PUT')).close()
        report = json.loads(subprocess.check_output([
            *tools, 'drive', '--url', f'http://127.0.0.1:{gateway.port}/callbacks/shop', '--secret', webhooks.STRIPE_SECRET,
            '--seed', str(seed + 1), '--rate', '1000', '--warmup', '6s', '--duration', f'{ROUND_SECONDS}s']))
        done = servers.count(gateway, 'status = 2 AND updated_at BETWEEN UTC_TIMESTAMP(3) - INTERVAL 9 SECOND'
                                      ' AND UTC_TIMESTAMP(3) - INTERVAL 1 SECOND')
        print(f"{'warm' if seed else 'cold'}  receiver {behaviour:8}{done / 8:6.0f} done/s  "
              f"ACK p99 {report['window']['latencyMicros']['p99'] / 1000:.1f} ms", flush=True)
    peak = Path(f'/proc/{gateway.pid}/status').read_text().partition('VmHWM:')[2].split()[0]
    print(f'Peak resident memory: {int(peak) // 1024} MiB')


def throughput(servers: Servers, home: Path, options: argparse.Namespace) -> None:
    # The end of a Checkout round cuts off some payments, whose Session never arrives.
    endpoint, requests, incomplete = {
        'stripe': (webhooks.STRIPE_ENDPOINT, webhooks.stripe(options.size), 0),
        'stripe-checkout': (webhooks.STRIPE_ENDPOINT, webhooks.stripe_checkout(options.size), 64),
        'wechatpay-v3': (webhooks.WECHAT_ENDPOINT, webhooks.wechat_pay(), 0)}[options.scenario]
    baselines = [servers.baseline()] if options.scenario == 'stripe' else []
    sign(requests, options.requests)
    gateway = servers.gateway(home, endpoint)
    services = [gateway, *baselines]
    cold = [measure(servers, service, 'cold', incomplete) for service in services]
    for _ in range(options.warm_up):
        sign(requests, options.requests)
        measure(servers, gateway, 'warm-up', incomplete)
    rounds = []
    for _ in range(MEASURED_ROUNDS):
        sign(requests, options.requests)
        rounds.append([measure(servers, service, 'warm', incomplete) for service in services])
    print('Payments delivered without an order:', servers.count(gateway, "status = 2 AND effect_key IS NOT NULL AND biz_id = ''"))
    for label, (rate, *others) in (('Cold', cold), ('Warm median', [statistics.median(rates) for rates in zip(*rounds)])):
        print(f'{label}: {rate:.0f} events/s', *(f'= {rate / other:.2f} x Node ({other:.0f}/s)' for other in others))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('scenario', choices=['stripe', 'stripe-checkout', 'wechatpay-v3', 'slow-receiver'])
    parser.add_argument('--size', type=int, default=1024, help='bytes per Stripe event')
    parser.add_argument('--requests', type=int, default=150_000, help='requests signed before each round')
    parser.add_argument('--warm-up', type=int, default=1, help='rounds between the cold one and the measured ones')
    parser.add_argument('--home', type=Path, default=HERE / '../../gateway/target/tallygate', help='the distribution')
    options = parser.parse_args()
    home = options.home.resolve()
    with tempfile.TemporaryDirectory() as folder, chdir(folder), ExitStack() as cleanup:
        servers = Servers(cleanup)
        if options.scenario == 'slow-receiver':
            slow_receiver(servers, home)
        else:
            throughput(servers, home, options)


if __name__ == '__main__':
    main()
