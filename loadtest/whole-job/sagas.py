"""Measures sagas of three HTTP steps completed per second, started by webhooks or through the API."""
import argparse
import json
import statistics
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from secrets import token_hex

import guarantees
import products
import webhooks
from load import Round, after_restarts, measure, request_count, warm_up, write_requests
from servers import Servers, Service

STEPS = ('order', 'stock', 'ship')
COMPLETED = 2
ROUTE = {'events': ['effect:paid'], 'handler': {'kind': 'saga', 'saga': 'fulfil'}}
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
        service.port = service.store.port if service.store else service.management_port
    compare(servers, services, api_calls, options)
    guarantees.sagas_ended(servers, services[0], COMPLETED)


def api_calls(service: Service) -> Iterator[webhooks.Lifecycle]:
    token = None if service.store else service.token()
    while True:
        key = token_hex(12)
        body = json.dumps({'saga': 'fulfil', 'key': key, 'bizId': 'o' + key, 'payload': {'goods': 'tea', 'quantity': 2, 'amountMinor': 800}})
        header, path = (f'Authorization: Bearer {token}', '/api/v1/sagas') if token else (f'Idempotency-Key: {key}', products.RESTATE_START_PATH)
        yield webhooks.Lifecycle([webhooks.post(header + '\r\n', body, path=path)], 1)


def definitions(servers: Servers, name: str) -> dict[str, object]:
    steps = [{'name': step, 'participant': 'shop', 'action': f'/{step}', 'compensation': f'/{step}/undo'} for step in STEPS]
    return {'participants': {'shop': servers.signed_target(name)}, 'definitions': {'fulfil': {'steps': steps}}}


def start(servers: Servers, options: argparse.Namespace) -> list[Service]:
    """Returns the gateway, followed by its rivals."""
    def gateway(name: str, home: Path | None) -> Service:
        servers.empty_schema(name)
        sections = f"routes: {json.dumps({'stripe': ROUTE})}\nsagas: {json.dumps(definitions(servers, name))}"
        service = servers.gateway(name, webhooks.STRIPE_ENDPOINT, sections, home=home)
        service.steps, service.sending_share = STEPS, 1  # the whole first round; later ones leave time for a drain, if it needs one
        service.unfinished += (UNFINISHED,)
        return service

    earlier = [gateway('earlier', options.earlier)] if options.earlier else []
    return [gateway('tallygate', None), *earlier, *products.start(servers, options, STEPS)]


def compare(servers: Servers, services: list[Service], starts: Starts, options: argparse.Namespace) -> None:
    """The services take turns. The first is the gateway."""
    def one_round(label: str, service: Service, count: int, seconds: int = options.seconds) -> Round:
        return measure(servers, service, label, write_requests(starts(service), count), seconds)

    cold, cold_seconds = [], options.cold_seconds or options.seconds
    for service in services:
        cold.append(one_round('cold', service, min(options.requests, 4000 * cold_seconds), cold_seconds))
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
        if options.earlier:
            print(f"  {rates['tallygate'] / rates['earlier']:.2f} x the earlier version ({rates['earlier']:.0f}/s)")
        products.report(rates[services[0].name], rates, options)
    after_restarts([service for service in services if not service.store], rates,
                   lambda service, count: write_requests(starts(service), count), servers, options)
