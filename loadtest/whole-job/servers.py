"""The database, the receiver and the services under test, as private processes on loopback."""
import base64
import getpass
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import Request, urlopen

import pymysql
import receiver
import shop
import webhooks
from pymysql.cursors import Cursor

HERE = Path(__file__).resolve().parent
SPRING = HERE.parent / 'baselines/target'
START_TIMEOUT_SECONDS = 300
DRAIN_TIMEOUT_SECONDS = 120


@dataclass
class Service:
    name: str  # also its schema, and its path at the receiver
    port: int
    command: list[object]
    ready_url: str = ''
    unfinished: tuple[str, ...] = ()  # each a table and a condition
    process: subprocess.Popen[bytes] | None = None
    amount_sent: int = 0  # in minor units, or in sagas if it has steps
    steps: tuple[str, ...] = ()  # that each of its sagas calls
    store: 'Service | None' = None  # if that is not MariaDB
    has_work: Callable[[], bool] = lambda: False  # besides the unfinished rows
    sending_share: float | None = None  # the part of a round in which it gets requests, so that its backlog is gone by the end
    nodes: 'tuple[Service, ...]' = ()  # if it is their load balancer

    @property
    def pid(self) -> int:
        assert self.process
        return self.process.pid

    @property
    def management_port(self) -> int:
        return urlsplit(self.ready_url).port or 0

    def cpu_seconds(self) -> float:
        if self.nodes:
            return sum(node.cpu_seconds() for node in self.nodes)
        pids = [str(self.pid), *Path(f'/proc/{self.pid}/task/{self.pid}/children').read_text().split()]
        return sum(cpu_seconds(Path(f'/proc/{pid}/stat').read_text()) for pid in pids)

    def compiler_seconds(self) -> float:
        """The CPU time of a JVM's JIT compiler threads."""
        if self.nodes:
            return sum(node.compiler_seconds() for node in self.nodes)
        seconds = 0.0
        for thread in Path(f'/proc/{self.pid}/task').iterdir():
            with suppress(FileNotFoundError, ProcessLookupError):  # it has just ended
                stat = (thread / 'stat').read_text()
                seconds += cpu_seconds(stat) if 'CompilerThre' in stat else 0
        return seconds

    def token(self) -> str:
        return Path(self.name + '-data/management-token').read_text().strip()

    def post(self, path: str, body: dict[str, object]) -> None:
        """Calls a gateway's management API."""
        urlopen(Request(self.ready_url.replace('readyz', 'api/v1/' + path), json.dumps(body).encode(),
                        {'Authorization': 'Bearer ' + self.token(), 'Content-Type': 'application/json'})).close()

    def start(self) -> None:
        log = Path(self.name + '.log')
        with log.open('w') as output:
            self.process = subprocess.Popen([str(word) for word in self.command], stdin=subprocess.PIPE,
                                            stdout=output, stderr=output, process_group=0)
        deadline = time.monotonic() + START_TIMEOUT_SECONDS
        while self.process.poll() is None and time.monotonic() < deadline:
            try:
                (urlopen(self.ready_url) if self.ready_url else socket.create_connection(('127.0.0.1', self.port))).close()
                return
            except OSError:
                time.sleep(0.1)
        sys.exit(f'{self.name} did not start:\n{log.read_text()}')

    def restart(self) -> float:
        """Returns the seconds from the stop until it is ready."""
        self.stop(signal.SIGTERM)
        stopped = time.monotonic()
        self.start()
        return time.monotonic() - stopped

    def stop(self, how: signal.Signals = signal.SIGKILL) -> None:
        if self.process and self.process.poll() is None:
            os.killpg(self.pid, how)
            self.process.wait()


def cpu_seconds(stat: str) -> float:
    fields = stat.rpartition(')')[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


def unused_port() -> int:
    with socket.create_server(('127.0.0.1', 0)) as server:
        return int(server.getsockname()[1])


def wait_until(condition: Callable[[], bool], failure: Callable[[], str], seconds: float = DRAIN_TIMEOUT_SECONDS) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(failure())
        time.sleep(0.1)


def java() -> str:
    return os.environ['JAVA_HOME'] + '/bin/java' if 'JAVA_HOME' in os.environ else 'java'


def distant() -> list[str]:
    """The words before a database's command that delay its round trips and disk syncs."""
    subprocess.check_call(['cc', '-O2', '-shared', '-fPIC', '-o', 'distant.so', HERE / 'distant.c'])
    return ['env', f'LD_PRELOAD={Path.cwd()}/distant.so']


class Servers:
    """Private servers in the current folder. They are stopped when the ExitStack closes."""

    def __init__(self, cleanup: ExitStack, home: Path, kept_data: Path | None, is_distant: bool, connections: int) -> None:
        self.connections = connections  # over which each service gets its webhooks
        self.cleanup, self.home, self.books = cleanup, home, receiver.Books()
        self.started: list[Service] = []
        self.shops: dict[str, str] = {}  # the schema of each service that runs the shop's transaction
        data, port = kept_data or Path.cwd() / 'db', unused_port()
        options = ['--no-defaults', f'--user={getpass.getuser()}', f'--datadir={data}', f'--tmpdir={Path.cwd()}']
        if not (data / 'mysql').exists():
            subprocess.check_output(['mariadb-install-db', *options, '--skip-test-db', '--auth-root-authentication-method=normal'])
        self.database = self.start(Service('database', port, [
            *(distant() if is_distant else []),
            'mariadbd', *options, '--bind-address=127.0.0.1', f'--port={port}', f'--socket={Path.cwd()}/socket', '--max-connections=500',
            '--character-set-server=utf8mb4', '--innodb-flush-log-at-trx-commit=1', '--innodb-buffer-pool-size=4G',
            '--innodb-buffer-pool-load-at-startup=0', '--innodb-log-file-size=2G']))
        if kept_data:
            cleanup.callback(self.database.stop, signal.SIGTERM)
        self.sql = self.connect()
        self.sql.execute("GRANT ALL ON *.* TO bench IDENTIFIED BY 'bench'")
        port = unused_port()
        Path('nginx.conf').write_text(receiver.CONFIGURATION.replace('PORT', str(port)))
        self.receiver = self.start(Service('receiver', port, ['nginx', '-p', '.', '-e', 'stderr', '-c', 'nginx.conf']))

    def connect(self) -> Cursor:
        return pymysql.connect(host='127.0.0.1', port=self.database.port, user='root', autocommit=True).cursor()

    def restart_database(self) -> None:
        """Empties the buffer pool."""
        self.database.stop(signal.SIGTERM)
        self.database.start()
        self.sql = self.connect()

    def start(self, service: Service) -> Service:
        self.cleanup.callback(service.stop)
        service.start()
        self.started.append(service)
        return service

    def cpu_seconds(self) -> float:
        """Of all that are running."""
        return sum(service.cpu_seconds() for service in self.started if not service.nodes and service.process and service.process.poll() is None)

    def receiver_url(self, name: str) -> str:
        return f'http://127.0.0.1:{self.receiver.port}/{name}'

    def empty_schema(self, name: str) -> None:
        self.sql.execute(f'CREATE OR REPLACE DATABASE {name}')

    def signed_target(self, name: str) -> dict[str, object]:
        return {'url': self.receiver_url(name), 'secret': 'whsec_' + base64.b64encode(os.urandom(24)).decode()}

    def http_handler(self, name: str) -> dict[str, object]:
        return {'kind': 'http', **self.signed_target(name)}

    def default_route(self, name: str, **settings: object) -> str:
        return 'routes: ' + json.dumps({'stripe': {'handler': self.http_handler(name), **settings}})

    def install_handlers(self) -> None:
        self.home = self.copy_with_handlers(self.home, 'home')

    @staticmethod
    def copy_with_handlers(distribution: Path, name: str) -> Path:
        """Makes a copy of the distribution that has this folder's handlers in lib/ext."""
        home = shutil.copytree(distribution, Path.cwd() / name)
        subprocess.check_call([java() + 'c', '-proc:none', '-cp', f'{home}/lib/*:{home}/lib/receiver/*', '-d', 'handlers', *HERE.glob('*Handler.java'),
                               SPRING.parent / 'src/main/java/tallygate/baselines/OrderBooking.java'])
        (home / 'lib/ext').mkdir(exist_ok=True)
        shutil.move(shutil.make_archive('handlers', 'zip', 'handlers'), home / 'lib/ext/handlers.jar')
        return home

    def handler_route(self, name: str, pool_size: int, is_probed: bool = False) -> str:
        schema = self.shops[name] = name + '_shop'
        self.empty_schema(schema)
        shop.create(self.sql, schema)
        database = {'url': f'jdbc:mysql://127.0.0.1:{self.database.port}/{schema}?useServerPrepStmts=true',  # as in the Spring service
                    'username': 'bench', 'password': 'bench'}
        probe = {'after': '1s', 'database': database, 'balance-sql': 'SELECT amount FROM orders WHERE order_id = ?'}
        return self.default_route(name, handler={'kind': 'local', 'class': 'OrderHandler', 'database': {**database, 'pool-size': pool_size}},
                                  **({'probe': probe} if is_probed else {}))

    def amount_booked(self, service: Service) -> int:
        if service.steps:
            return min(self.books.calls(f'{service.name}/{step}') for step in service.steps)
        return shop.booked(self.sql, self.shops[service.name]) if service.name in self.shops else self.books.sum(service.name)

    def init_route(self, name: str) -> str:
        """The routes section that `tallygate init` writes."""
        subprocess.check_output([self.home / 'bin/tallygate', 'init', '--provider', 'stripe', '--forward-to', self.receiver_url(name),
                                 '--config', 'written.yaml'], stdin=subprocess.DEVNULL)
        return next(section for section in Path('written.yaml').read_text().split('\n\n') if section.startswith('routes:'))

    def gateway(self, name: str, endpoint: dict[str, object], routes: str, others: Sequence[dict[str, object]] = (),
                schema: str = '', home: Path | None = None, is_behind_haproxy: bool = False) -> Service:
        """Starts a gateway, by default on the schema of that name. Its route is called stripe, as `init` calls it."""
        port, management = unused_port(), unused_port()
        self.sql.execute(f"GRANT ALL ON *.* TO {name} IDENTIFIED BY 'bench'")
        proxy = {'proxy-protocol': 'required', 'trusted-proxies': ['127.0.0.1']} if is_behind_haproxy else {}
        sections = {
            'server': {'callbacks': {'bind': f'127.0.0.1:{port}', **proxy}, 'management': {'bind': f'127.0.0.1:{management}'},
                       **({} if is_behind_haproxy else {'drain': {'delay': '0s'}})},
            'data-dir': name + '-data',
            'database': {'url': f'jdbc:mysql://127.0.0.1:{self.database.port}/{schema or name}', 'username': name, 'password': 'bench'},
            'endpoints': [{'name': 'shop', 'route': 'stripe', **each} for each in (endpoint, *others)]}
        Path(name + '.yaml').write_text(''.join(f'{key}: {json.dumps(value)}\n' for key, value in sections.items()) + routes)
        return self.start(Service(name, port, [(home or self.home) / 'bin/tallygate', 'serve', '--config', name + '.yaml'],
                                  f'http://127.0.0.1:{management}/readyz',
                                  ('async_task WHERE status IN (0, 1)', 'async_task WHERE link_due <= UTC_TIMESTAMP(3)')))

    def node(self) -> Service:
        self.empty_schema('node')
        self.sql.execute("""CREATE TABLE node.async_task (
            id BIGINT PRIMARY KEY AUTO_INCREMENT, event_id VARBINARY(255), biz_id VARBINARY(255), payload LONGBLOB,
            status TINYINT NOT NULL, due DATETIME(3), UNIQUE KEY (event_id), KEY (biz_id), KEY (status, due))""")
        subprocess.check_call(['npm', 'install', '--prefix=.', '--silent', '--no-audit', 'fastify@5', 'mysql2@3', 'undici@8'])
        port = unused_port()
        return self.start(Service('node', port, ['env', 'NODE_PATH=node_modules', 'node', HERE / 'baseline.js', port, self.database.port,
                                                 self.receiver.port, webhooks.STRIPE_SECRET], unfinished=('async_task WHERE status = 1',)))

    def spring(self, is_in_process: bool) -> Service:
        if not (SPRING / 'lib').exists():
            sys.exit('Build the Spring service first: mvn -f loadtest/baselines package')
        self.empty_schema('spring')
        if is_in_process:
            self.shops['spring'] = 'spring'
            shop.create(self.sql, 'spring')
        port = unused_port()
        return self.start(Service('spring', port, [
            java(), '-XX:+UseParallelGC', '-Xms1g', '-Xmx1g', '-cp', f'{SPRING}/classes:{SPRING}/lib/*', 'tallygate.baselines.SpringService',
            f'--server.port={port}', f'--spring.datasource.url=jdbc:mysql://127.0.0.1:{self.database.port}/spring',
            '--spring.datasource.username=bench', '--spring.datasource.password=bench', f'--webhooks.secret={webhooks.STRIPE_SECRET}',
            f'--wechat.api-key={webhooks.WECHAT_API_KEY}', '--wechat.public-key=' + ''.join(webhooks.PUBLIC_KEY.splitlines()[1:-1]),
            f'--webhooks.in-process={is_in_process}', f'--webhooks.receiver={self.receiver_url("spring")}'], unfinished=('scheduled_tasks',)))

    def is_busy(self, service: Service) -> bool:
        return any(self.sql.execute(f'SELECT 1 FROM {service.name}.{rows} LIMIT 1') for rows in service.unfinished) or service.has_work()
