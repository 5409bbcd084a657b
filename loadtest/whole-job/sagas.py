"""Measures sagas of three HTTP steps completed per second, started by webhooks or through the API."""
import argparse
import json
import statistics
from collections.abc import Callable, Iterator
from functools import partial
from secrets import token_hex
from urllib.parse import urlsplit

import guarantees
import products
import webhooks
from load import FIRST_SENDING_SHARE, Round, measure, request_count, warm_up, write_requests
from servers import Servers, Service

STEPS = ('order', 'stock', 'ship')
COMPLETED = 2
UNFINISHED = 'saga_instance WHERE status IN (0, 1, 3)'

Starts = Callable[[Service], Iterator[webhooks.Lifecycle]]  # the requests that start a service's next sagas; each saga has the amount 1


def from_webhooks(servers: Servers, options: argparse.Namespace) -> None:
    scenario = webhooks.SCENARIOS['stripe']
    payments = webhooks.lifecycles(scenario._replace(size=options.size or scenario.size), 0, options.duplicates)
    services = start(servers, options)
    for service in services:
        guarantees.refuses_wrong_signature(service)
    compare(servers, services, lambda _: (payment._replace(net=1) for payment in payments), options)
    guarantees.sagas_ended(servers, services[0], COMPLETED)


def from_api(servers: Servers, options: argparse.Namespace) -> None:
    services = start(servers, options)
    for service in services:
        service.port = service.store.port if service.store else int(urlsplit(service.ready_url).port or 0)
    compare(servers, services, api_calls, options)
    guarantees.sagas_ended(servers, services[0], COMPLETED)


def api_calls(service: Service) -> Iterator[webhooks.Lifecycle]:
    token = None if service.store else service.token()
    while True:
        key = token_hex(12)
        body = json.dumps({'saga': 'fulfil', 'key': key, 'bizId': 'o' + key, 'payload': {'goods': 'tea', 'quantity': 2, 'amountMinor': 800}})
        header, path = (f'Authorization: Bearer {token}', '/api/v1/sagas') if token else (f'Idempotency-Key: {key}', products.RESTATE_START_PATH)
        yield webhooks.Lifecycle([webhooks.post(header + '\r\n', body, path=path)], 1)


def start(servers: Servers, options: argparse.Namespace) -> list[Service]:
    """Returns the gateway, followed by its rivals."""
    steps = [{'name': step, 'participant': 'shop', 'action': f'/{step}', 'compensation': f'/{step}/undo'} for step in STEPS]
    sagas = {'participants': {'shop': servers.signed_target('tallygate')}, 'definitions': {'fulfil': {'steps': steps}}}
    routes = {'stripe': {'events': ['effect:paid'], 'handler': {'kind': 'saga', 'saga': 'fulfil'}}}
    servers.empty_schema('tallygate')
    gateway = servers.gateway('tallygate', webhooks.STRIPE_ENDPOINT, f'routes: {json.dumps(routes)}\nsagas: {json.dumps(sagas)}')
    gateway.steps, gateway.sending_share = STEPS, FIRST_SENDING_SHARE
    gateway.unfinished += (UNFINISHED,)
    return [gateway, *products.start(servers, options, STEPS)]


def compare(servers: Servers, services: list[Service], starts: Starts, options: argparse.Namespace) -> None:
    """The services take turns. The first is the gateway."""
    def one_round(label: str, service: Service, count: int) -> Round:
        return measure(servers, service, label, write_requests(starts(service), count), options.seconds)

    cold = []
    for service in services:
        cold.append(one_round('cold', service, min(options.requests, 2000 * options.seconds)))
        guarantees.send_again(servers, service, cold[-1])
    rounds = cold
    if options.warm_up:
        rounds = [warm_up(service, first, partial(one_round, 'warm-up', service), options) for service, first in zip(services, cold)]
    warm = []
    for _ in range(options.rounds):
        rounds = [one_round('warm', service, request_count([last], options)) for service, last in zip(services, rounds)]
        warm.append(rounds)
    for service in services:
        guarantees.delivered_once(servers, service)
    for title, measured in (('Cold', [cold]), ('Warm median', warm)):
        rates = {service.name: statistics.median(result.done_per_second for result in column) for service, column in zip(services, zip(*measured))}
        print(f'{title}: {rates[services[0].name]:.0f} sagas/s')
        products.report(rates[services[0].name], rates, options)
