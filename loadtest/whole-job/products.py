"""Installs and starts BullMQ and Restate, each behind the service in products.js."""
import argparse
import json
import platform
import subprocess
from pathlib import Path
from urllib.request import Request, urlopen

import webhooks
from load import FIRST_SENDING_SHARE
from servers import HERE, Servers, Service, unused_port, wait_until

TITLES = {'bullmq': 'BullMQ', 'restate': 'Restate'}
RESTATE_SERVER = '@restatedev/restate-server-linux-' + ('arm64' if platform.machine() == 'aarch64' else 'x64')
PACKAGES = {'fastify': '5.12.13', 'undici': '8.14.1', 'bullmq': '6.9.14', 'ioredis': '6.2.0', '@restatedev/restate-sdk': '1.18.4', RESTATE_SERVER: '1.8.1'}
RESTATE_START_PATH = '/restate/send/shop/work'


def chosen(options: argparse.Namespace) -> list[str]:
    return [product for product in TITLES if product in options.against]


def start(servers: Servers, options: argparse.Namespace, steps: tuple[str, ...] = ()) -> list[Service]:
    """Starts each chosen product once for each number of processes, with a store of its own. Without steps it forwards the event."""
    if chosen(options):
        install(options.cache)
    return [(bullmq if product == 'bullmq' else restate)(servers, f'{product}-{processes}', processes, steps, options)
            for product in chosen(options) for processes in sorted(set(options.processes))]


def report(rate: float, rates: dict[str, float], options: argparse.Namespace) -> None:
    """Compares the gateway's rate with each product's best."""
    for product in chosen(options):
        best, processes = max((rates[f'{product}-{processes}'], processes) for processes in options.processes)
        print(f'  {rate / best:.2f} x {TITLES[product]} ({best:.0f}/s, Node.js processes: {processes})')


def install(cache: Path) -> None:
    """Install scripts stay off, because a package may use one to report its installation."""
    def version(package: str) -> str | None:
        manifest = cache / 'node_modules' / package / 'package.json'
        return json.loads(manifest.read_text())['version'] if manifest.exists() else None

    if missing := [f'{package}@{pinned}' for package, pinned in PACKAGES.items() if version(package) != pinned]:
        subprocess.check_call(['npm', 'install', f'--prefix={cache}', '--save-exact', '--ignore-scripts', '--loglevel=error', '--no-audit', '--no-fund',
                               '--no-update-notifier', *missing])


def node(servers: Servers, name: str, store: Service, steps: tuple[str, ...], cache: Path, **settings: object) -> Service:
    port = unused_port()
    settings |= {'port': port, 'storePort': store.port, 'receiverUrl': servers.receiver_url(name), 'secret': webhooks.STRIPE_SECRET, 'steps': steps}
    return servers.start(Service(name, port, [
        'env', 'DO_NOT_TRACK=1', 'NODE_ENV=production', 'RESTATE_LOGGING=WARN', f'NODE_PATH={cache}/node_modules',
        'node', HERE / 'products.js', json.dumps(settings)], steps=steps, store=store, sending_share=FIRST_SENDING_SHARE))


def bullmq(servers: Servers, name: str, processes: int, steps: tuple[str, ...], options: argparse.Namespace) -> Service:
    port, folder = unused_port(), Path(name + '-data')
    folder.mkdir()
    store = servers.start(Service(name + '-store', port, ['redis-server', '--bind', '127.0.0.1', '--port', port, '--dir', folder, '--save', '',
                                                          '--appendonly', 'yes', '--appendfsync', 'always', '--maxmemory-policy', 'noeviction']))
    service = node(servers, name, store, steps, options.cache, product='bullmq', processes=processes)
    unfinished = [f'bull:events:{state}' for state in ('wait', 'active', 'delayed', 'failed')]  # Redis removes a key that is empty
    service.has_work = lambda: int(subprocess.check_output(['redis-cli', '-h', '127.0.0.1', '-p', str(port), 'EXISTS', *unfinished])) > 0
    return service


def restate(servers: Servers, name: str, processes: int, steps: tuple[str, ...], options: argparse.Namespace) -> Service:
    """Its default is to sync its log before it responds. Without bind-ip and advertised-host it would listen on, and look for, a public address."""
    fabric, ingress, admin, endpoint = (unused_port() for _ in range(4))
    settings = {'base-dir': f'{Path.cwd()}/{name}-data', 'disable-telemetry': True, 'listen-mode': 'tcp', 'bind-ip': '127.0.0.1',
                'advertised-host': '127.0.0.1', 'bind-port': fabric, 'ingress.bind-port': ingress, 'admin.bind-port': admin,
                'log-filter': 'warn', 'default-num-partitions': options.partitions}
    Path(name + '.toml').write_text(''.join(f'{key} = {json.dumps(value)}\n' for key, value in settings.items()))
    store = servers.start(Service(name + '-store', ingress, [
        'env', 'DO_NOT_TRACK=1', options.cache / 'node_modules' / RESTATE_SERVER / 'bin/restate-server', '--config-file', name + '.toml']))
    service = node(servers, name, store, steps, options.cache, product='restate', processes=processes, endpointPort=endpoint, startPath=RESTATE_START_PATH)

    def call(path: str, **body: str) -> bytes:
        headers = {'Content-Type': 'application/json', 'Accept': 'application/json'}
        with urlopen(Request(f'http://127.0.0.1:{admin}/{path}', json.dumps(body).encode(), headers)) as response:
            return bytes(response.read())

    def has_work() -> bool:
        query = "SELECT COUNT(*) AS n FROM sys_invocation_status WHERE status <> 'completed' OR completion_result <> 'success'"
        return bool(json.loads(call('query', query=query))['rows'][0]['n'])

    def is_ready() -> bool:
        try:
            call('deployments', uri=f'http://127.0.0.1:{endpoint}')
            return not has_work()
        except OSError:
            return False

    wait_until(is_ready, lambda: f'{name} did not start:\n{Path(store.name + ".log").read_text()[-2000:]}')
    service.has_work = has_work
    return service
