"""Restarts two nodes in turn behind the shipped HAProxy, while payments arrive at a fixed rate on kept connections."""
import argparse
import asyncio
import json
import math
import ssl
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from threading import Event
from typing import NamedTuple

import sagas
import webhooks
from servers import Servers, Service, unused_port, wait_until

ROUTES = ('envelope', 'original')
RESPONSE_SECONDS_MAX = 30
P99_SECONDS_MAX = 1
REPEAT_CONNECTIONS, REPEATS_MAX = 32, 10

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]


class Response(NamedTuple):
    due: float  # when the request was to be sent
    seconds: float  # from then, so that a stall of the sender counts too
    status: int  # 0 without a response
    payment: webhooks.Lifecycle


class Provider:
    """Opens a connection only when all others are busy."""

    def __init__(self, port: int) -> None:
        self.port, self.tls = port, ssl.create_default_context(cafile='certificate.pem')
        self.idle: list[Connection] = []
        self.responses: list[Response] = []

    async def post(self, request: str) -> int:
        while self.idle and self.idle[-1][0].at_eof():
            self.idle.pop()[1].close()
        reader, writer = self.idle.pop() if self.idle else await asyncio.open_connection('127.0.0.1', self.port, ssl=self.tls)
        writer.write(request.encode())
        head = (await reader.readuntil(b'\r\n\r\n')).decode().lower()
        await reader.readexactly(int((head.partition('content-length:')[2] or '0').split()[0]))
        if 'connection: close' in head:
            writer.close()
        else:
            self.idle.append((reader, writer))
        return int(head.split()[1])

    async def attempt(self, payment: webhooks.Lifecycle) -> int:
        try:
            return await asyncio.wait_for(self.post(payment.requests[0]), RESPONSE_SECONDS_MAX)
        except (OSError, asyncio.IncompleteReadError):
            return 0

    async def send(self, payment: webhooks.Lifecycle, due: float) -> None:
        status = await self.attempt(payment)
        self.responses.append(Response(due, time.time() - due, status, payment))

    async def send_until(self, is_over: Event, rate: int) -> None:
        due = time.time()
        async with asyncio.TaskGroup() as requests:
            for payment in webhooks.lifecycles(webhooks.SCENARIOS['stripe'], 0, 0):
                if is_over.is_set():
                    break
                due += 1 / rate
                await asyncio.sleep(due - time.time())
                requests.create_task(self.send(payment, due))
        failed = (response.payment for response in self.responses if response.status != 200)
        await asyncio.gather(*(self.repeat(failed) for _ in range(REPEAT_CONNECTIONS)))

    async def repeat(self, payments: Iterator[webhooks.Lifecycle]) -> None:
        """As a provider does, so that the sums can be compared."""
        for payment in payments:
            for _ in range(REPEATS_MAX):
                if await self.attempt(payment) == 200:
                    break
                await asyncio.sleep(1)


def start_nodes(servers: Servers) -> list[Service]:
    """Each payment goes to all three routes."""
    routes = {'stripe': {'handler': servers.http_handler('envelope')},
              'original': {'handler': {'kind': 'http', 'url': servers.receiver_url('original'), 'format': 'original'}},
              'saga': sagas.ROUTE}
    endpoint = webhooks.STRIPE_ENDPOINT | {'additional-routes': ['original', 'saga']}
    servers.empty_schema('tallygate')
    sections = f"routes: {json.dumps(routes)}\nsagas: {json.dumps(sagas.definitions(servers, 'saga'))}"
    nodes = [servers.gateway(name, endpoint, sections, schema='tallygate', is_behind_haproxy=True) for name in ('tallygate', 'second')]
    nodes[0].unfinished += (sagas.UNFINISHED,)
    return nodes


def start_haproxy(servers: Servers, nodes: list[Service]) -> Service:
    subprocess.check_output(['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=benchmark',
                             '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', 'certificate.pem.key', '-out', 'certificate.pem'],
                            stderr=subprocess.STDOUT)
    port = unused_port()
    settings = [f'TALLYGATE_BIND=127.0.0.1:{port}', f'TALLYGATE_FIGURES=127.0.0.1:{unused_port()}', 'TALLYGATE_CERTIFICATE=certificate.pem']
    for number, node in enumerate(nodes, 1):
        settings += [f'GATEWAY_{number}=127.0.0.1:{node.port}', f'GATEWAY_{number}_HEALTH={node.management_port}']
    return servers.start(Service('haproxy', port, ['env', *settings, 'haproxy', '-db', '-f', servers.home / 'config/deploy/haproxy/haproxy.cfg']))


def under_traffic(port: int, rate: int, action: Callable[[], float]) -> tuple[float, list[Response]]:
    provider, is_over = Provider(port), Event()
    with ThreadPoolExecutor(1) as thread:
        sending = thread.submit(asyncio.run, provider.send_until(is_over, rate))
        try:
            result = action()
        finally:
            is_over.set()
        sending.result()
    return result, provider.responses


def update(servers: Servers, options: argparse.Namespace) -> None:
    nodes = start_nodes(servers)
    haproxy = start_haproxy(servers, nodes)

    def restart_in_turn() -> float:
        """Returns when it began. As in update.sh, the second node stops as soon as the first is ready."""
        time.sleep(options.settle_seconds)
        began = time.time()
        with ExitStack() as competitors:
            for _ in range(options.busy):
                competitors.callback(subprocess.Popen([sys.executable, '-c', 'while True: pass']).kill)
            for node in nodes:
                print(f'{node.name} was ready {node.restart():.0f} s after it had stopped', flush=True)
            time.sleep(options.settle_seconds / 2)
        return began

    began, responses = under_traffic(haproxy.port, options.rate, restart_in_turn)
    is_fast = report_responses([response for response in responses if response.due >= began])
    wait_until(lambda: not servers.is_busy(nodes[0]), lambda: 'the nodes did not finish what they acknowledged', 600)
    report_delays(servers, began)
    check_sums(servers, responses)
    if not is_fast:
        sys.exit(f'A webhook failed, or the p99 is above {P99_SECONDS_MAX} s.')


def report_responses(responses: list[Response]) -> bool:
    seconds = sorted(response.seconds for response in responses)
    p99 = seconds[math.ceil(len(seconds) * 0.99) - 1]
    failed = Counter(response.status for response in responses if response.status != 200)
    print(f'{len(responses)} webhooks during the update, {failed.total()} failed {dict(failed) or ""}')
    print(f'Response time: p50 {seconds[len(seconds) // 2] * 1000:.0f} ms, p99 {p99 * 1000:.0f} ms, longest {seconds[-1] * 1000:.0f} ms')
    retried = sum('retries=0' not in line for line in Path('haproxy.log').read_text().splitlines() if 'retries=' in line)
    print(f'HAProxy repeated {retried} requests in the whole run', flush=True)
    return not failed and p99 < P99_SECONDS_MAX


def report_delays(servers: Servers, began: float) -> None:
    def longest(route: str, rows: str, end: str) -> str:
        servers.sql.execute(f"SELECT MAX(TIMESTAMPDIFF(MICROSECOND, t.created_at, {end}.updated_at)) / 1e6 FROM {rows}"
                            " WHERE t.route = %s AND t.created_at >= '1970-01-01' + INTERVAL %s SECOND", (route, int(began)))
        return f'{servers.sql.fetchone()[0]:.1f} s'

    tasks = 'tallygate.async_task t'
    print(f"Longest delay: envelope {longest('stripe', tasks, 't')}, original {longest('original', tasks, 't')},",
          'saga', longest('saga', f'tallygate.saga_instance s STRAIGHT_JOIN {tasks} ON t.id = s.task_id', 's'))


def check_sums(servers: Servers, responses: list[Response]) -> None:
    amount = sum(response.payment.net for response in responses)
    expected = {route: amount for route in ROUTES} | {step: len(responses) for step in sagas.STEPS}

    def received() -> dict[str, int]:
        return {route: servers.books.sum(route) for route in ROUTES} | {step: servers.books.calls('saga/' + step) for step in sagas.STEPS}

    wait_until(lambda: received() == expected, lambda: f'sent {expected}, but the receivers have {received()}', 5)
    print(f'Sums: {amount} on both routes, and {len(responses)} calls of each step, as sent')
