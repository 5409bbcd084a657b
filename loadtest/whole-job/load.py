"""Sends a round of requests to a service, and measures until all their work is done."""
import argparse
import itertools
import os
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

import webhooks
from servers import DRAIN_TIMEOUT_SECONDS, HERE, Servers, Service, wait_until

RESENDS_MAX = 3
WARM_UP_ROUNDS_MAX = 40
WARM_GAIN = 0.95  # a round that costs less CPU than this share of the best one before it shows that a service is still warming up
WARM_COMPILER_SHARE = 0.1  # of its CPU time; a JVM that compiles more is not warm, even if a round brings no gain
FIRST_SENDING_SHARE = 0.1
SENDING_SECONDS_MIN = 0.5
FIRST_SECONDS = 20  # after a restart
SETTLED_CORES = 0.15
SETTLING_CHECKS_MAX = 15
QUIET_SECONDS = 0.2  # twice the delay of nginx's log


class Usage(NamedTuple):
    time: float
    cpu: float
    store_cpu: float


class Round(NamedTuple):
    done_per_second: float
    acks_per_second: float
    requests: int
    cpu_per_event: float
    compiler_share: float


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


def usage(servers: Servers, service: Service) -> Usage:
    return Usage(time.monotonic(), service.cpu_seconds(), (service.store or servers.database).cpu_seconds())


def drain(servers: Servers, service: Service) -> Usage:
    """Waits until all is done. Asking a rival's own store can take seconds, so that waits for its last delivery, which counts as its end."""
    end = usage(servers, service)

    def is_done() -> bool:
        nonlocal end
        end = usage(servers, service)
        if service.store:
            log = Path('deliveries').stat()
            end = end._replace(time=time.monotonic() - (time.time() - log.st_mtime))
            time.sleep(QUIET_SECONDS)
            if Path('deliveries').stat().st_size > log.st_size:
                return False
        return not servers.is_busy(service)

    wait_until(is_done, lambda: f'{service.name} did not finish what it acknowledged')
    return end


def settle(servers: Servers) -> None:
    """Waits briefly for what the last round has left behind, such as a purge or a compaction, so that the next service does not pay for it."""
    for _ in range(SETTLING_CHECKS_MAX):
        before = servers.cpu_seconds()
        time.sleep(QUIET_SECONDS)
        if servers.cpu_seconds() - before <= SETTLED_CORES * QUIET_SECONDS:
            return


def measure(servers: Servers, service: Service, label: str, amounts: dict[int, int], seconds: float, repeat: int = 0) -> Round:
    """Sends the requests, or repeats the first so many, and waits until all is done. Exits unless the receiver has the amount sent."""
    if service.sending_share:
        seconds = max(SENDING_SECONDS_MIN, seconds * service.sending_share)
    if label not in ('cold', 'restarted', 'new', 'duplicates'):  # those are measured right after a start
        settle(servers)
    compiled = service.compiler_seconds()
    start = usage(servers, service)
    sent, acknowledged, p99 = send(service, servers.connections, seconds, repeat or max(amounts))
    sending = time.monotonic() - start.time
    for resends in itertools.count():
        if acknowledged == sent:
            break
        if resends == RESENDS_MAX:
            sys.exit(f'{service.name} keeps refusing requests:\n{Path(service.name + ".log").read_text()[-2000:]}')
        print(f'{service.name} acknowledged {acknowledged} of {sent} requests; sending them again', flush=True)
        acknowledged = send(service, servers.connections, DRAIN_TIMEOUT_SECONDS, sent)[1]
    service.amount_sent += 0 if repeat else amounts[sent]
    elapsed, cpu, database_cpu = (after - before for before, after in zip(start, drain(servers, service)))
    elapsed = max(elapsed, sending)
    compiler_share = (service.compiler_seconds() - compiled) / cpu if cpu else 0
    if service.sending_share:
        service.sending_share = sending / elapsed
    # nginx writes its log with a delay.
    wait_until(lambda: servers.amount_booked(service) == service.amount_sent,
               lambda: f'{service.name}: the amount sent is {service.amount_sent}, but the receiver has {servers.amount_booked(service)}')
    print(f'{label:11}{service.name:12}{sent / elapsed:7.0f} done/s {sent / sending:7.0f} ACK/s  ACK p99 {p99:4.0f} ms  '
          f'CPU per event {cpu / sent * 1e6:.0f} µs ({compiler_share:.0%} JIT) + database {database_cpu / sent * 1e6:.0f} µs  sum {service.amount_sent} ok', flush=True)
    return Round(sent / elapsed, sent / sending, sent, cpu / sent, compiler_share)


def warm_up(service: Service, cold: Round, next_round: Callable[[int], Round], options: argparse.Namespace) -> Round:
    """Runs rounds until --warm-up of them in a row compile little and save no CPU time. Returns the last one. next_round takes a number of requests."""
    last, best, steady = cold, cold.cpu_per_event, 0
    for _ in range(WARM_UP_ROUNDS_MAX):
        last = next_round(request_count([last], options))
        steady = steady + 1 if last.cpu_per_event > WARM_GAIN * best and last.compiler_share < WARM_COMPILER_SHARE else 0
        best = min(best, last.cpu_per_event)
        if steady == options.warm_up:
            return last
    sys.exit(f'{service.name} is still gaining speed after {WARM_UP_ROUNDS_MAX} rounds')


def after_restarts(gateways: list[Service], warm: dict[str, float], write: Callable[[Service, int], dict[int, int]],
                   servers: Servers, options: argparse.Namespace) -> None:
    """Restarts the gateways in turn, and measures each from the moment when it is ready."""
    results: dict[str, list[tuple[float, float]]] = {gateway.name: [] for gateway in gateways}
    for _ in range(options.restarts):
        for gateway in gateways:
            amounts = write(gateway, int(1.5 * FIRST_SECONDS * warm[gateway.name]))
            ready = gateway.restart()
            results[gateway.name].append((ready, measure(servers, gateway, 'restarted', amounts, FIRST_SECONDS).done_per_second))
    for name, rounds in results.items():
        if rounds:
            ready, rate = map(statistics.median, zip(*rounds))
            print(f'{name}: ready after {ready:.1f} s, then {rate:.0f}/s for {FIRST_SECONDS} s = {rate / warm[name]:.2f} x its warm rate')


def request_count(rounds: list[Round], options: argparse.Namespace) -> int:
    return int(min(options.requests, 2.5 * options.seconds * max(result.acks_per_second for result in rounds)))
