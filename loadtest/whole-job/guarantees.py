"""Checks that a service keeps the promises that its rivals are measured with. Each exits if it does not."""
import sys
import time
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import load
import webhooks
from servers import DRAIN_TIMEOUT_SECONDS, Servers, Service

REPEATS = 100


def refuses_wrong_signature(service: Service) -> None:
    body = webhooks.stripe(webhooks.Payment('forged', 1000, 0, 0))[0].partition('\r\n\r\n')[2]
    headers = {'Content-Type': 'application/json', 'Stripe-Signature': f't={int(time.time())},v1={"0" * 64}'}
    try:
        urlopen(Request(f'http://127.0.0.1:{service.port}/callbacks/shop', body.encode(), headers)).close()
    except HTTPError as refusal:
        if refusal.code not in (400, 401):
            sys.exit(f'{service.name} responded {refusal.code} to a wrong signature')
    else:
        sys.exit(f'{service.name} accepted a wrong signature')


def send_again(servers: Servers, service: Service, finished: load.Round) -> None:
    """Repeats the first requests of the last round, whose work is done. delivered_once then finds any that the service took for new."""
    sent, acknowledged, _ = load.send(service, 1, DRAIN_TIMEOUT_SECONDS, min(REPEATS, finished.requests))
    if acknowledged < sent:
        sys.exit(f'{service.name} acknowledged {acknowledged} of {sent} duplicates')
    load.drain(servers, service)


def delivered_once(servers: Servers, service: Service) -> None:
    time.sleep(load.QUIET_SECONDS)
    if repeats := servers.books.repeats(service.name):
        sys.exit(f'{service.name} delivered {repeats} duplicates')
    for step in service.steps:
        if (calls := servers.books.calls(f'{service.name}/{step}')) != service.amount_sent:
            sys.exit(f'{service.name} called {step} {calls} times for {service.amount_sent} sagas')


def sagas_ended(servers: Servers, gateway: Service, status: int) -> None:
    """Checks that the gateway has as many sagas with this status as it was sent."""
    servers.sql.execute(f'SELECT COUNT(*) FROM {gateway.name}.saga_instance WHERE status = %s', status)
    if (found := servers.sql.fetchone()[0]) != gateway.amount_sent:
        sys.exit(f'{found} of {gateway.amount_sent} sagas have the status {status}')
