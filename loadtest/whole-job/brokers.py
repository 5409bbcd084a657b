"""A route to HTTP, Redis, RabbitMQ and Kafka in turn, on one node and on two. A reload changes the handler, so the nodes stay warm."""
import argparse
import statistics
import subprocess
from collections.abc import Callable
from functools import partial
from pathlib import Path

import webhooks
from load import Round, measure, request_count, warm_up, write_requests
from servers import HERE, Servers, Service, java, unused_port

HANDLERS = ['http', 'redis', 'amqp', 'kafka']
SETTLING_SECONDS = 1
SCENARIO = webhooks.SCENARIOS['stripe']
BALANCER = '''load_module /usr/lib/nginx/modules/ngx_stream_module.so;
daemon off; pid %s.pid; events { worker_connections 2048; }
stream { upstream nodes { %s } server { listen 127.0.0.1:%d; proxy_pass nodes; } }'''
KAFKA_POM = '''<project><modelVersion>4.0.0</modelVersion><groupId>benchmark</groupId><artifactId>kafka</artifactId><version>0</version>
<dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>%s</version></dependency></dependencies>
</project>'''


def start_rabbit(servers: Servers) -> str:
    port, mapper, folder = unused_port(), unused_port(), Path.cwd()
    servers.start(Service('epmd', mapper, ['epmd', '-address', '127.0.0.1', '-port', mapper]))
    settings = {'NODENAME': 'bench@localhost', 'NODE_IP_ADDRESS': '127.0.0.1', 'NODE_PORT': port, 'DIST_PORT': unused_port(),
                'MNESIA_BASE': folder / 'rabbit', 'LOG_BASE': folder, 'ENABLED_PLUGINS_FILE': folder / 'plugins', 'CONFIG_FILE': folder / 'none',
                'CONF_ENV_FILE': folder / 'none', 'SERVER_ADDITIONAL_ERL_ARGS': '-kernel inet_dist_use_interface {127,0,0,1} +sbwt none'}
    servers.start(Service('rabbit', port, ['env', f'HOME={folder}', f'ERL_EPMD_PORT={mapper}', 'RUNNING_UNDER_SYSTEMD=true',
                                           *(f'RABBITMQ_{key}={value}' for key, value in settings.items()), '/usr/lib/rabbitmq/bin/rabbitmq-server']))
    return f'amqp://guest:guest@127.0.0.1:{port}'


def kafka_class_path(home: Path, cache: Path) -> str:
    """Fetches the broker once, in the version of the distribution's client."""
    version = next(home.glob('lib/kafka-clients-*.jar')).stem.removeprefix('kafka-clients-')
    jars = cache / f'kafka-{version}'
    if not jars.exists():
        unfinished = cache / f'kafka-{version}.part'
        Path('pom.xml').write_text(KAFKA_POM % version)
        subprocess.check_call(['mvn', '--batch-mode', '--quiet', 'dependency:copy-dependencies', f'-DoutputDirectory={unfinished}'])
        unfinished.rename(jars)
    return f'{jars}/*'


def start_kafka(servers: Servers, names: list[str], cache: Path) -> str:
    """Starts one broker that is its own controller, and the consumer of its topics. Returns the broker's address."""
    port, ready = unused_port(), unused_port()
    address, controller = f'127.0.0.1:{port}', f'127.0.0.1:{unused_port()}'
    settings = {'node.id': 1, 'process.roles': 'broker,controller', 'log.dirs': Path.cwd() / 'kafka',
                'listeners': f'PLAINTEXT://{address},CONTROLLER://{controller}', 'controller.listener.names': 'CONTROLLER',
                'controller.quorum.voters': f'1@{controller}', 'offsets.topic.replication.factor': 1, 'group.initial.rebalance.delay.ms': 0}
    Path('kafka.properties').write_text(''.join(f'{key}={value}\n' for key, value in settings.items()))
    jvm = [java(), '-Xmx1g', '-cp', kafka_class_path(servers.home, cache)]
    subprocess.check_output([*jvm, 'kafka.tools.StorageTool', 'format', '--cluster-id', 'benchmark', '--config', 'kafka.properties'])
    servers.start(Service('kafka', port, [*jvm, 'kafka.Kafka', 'kafka.properties']))
    servers.start(Service('kafka-consumer', ready, [*jvm, HERE / 'KafkaReceiver.java', ready, address, *names]))
    return address


def start_receivers(servers: Servers, names: list[str], options: argparse.Namespace) -> dict[str, Callable[[str], dict[str, object]]]:
    """Starts the brokers and their consumers. Returns, for each kind, the handler of a service."""
    port, ready = unused_port(), unused_port()
    servers.start(Service('redis', port, ['redis-server', '--bind', '127.0.0.1', '--port', port, '--save', '']))
    redis, rabbit = f'redis://127.0.0.1:{port}', start_rabbit(servers)
    subprocess.check_call(['npm', 'install', '--prefix=.', '--silent', '--no-audit', 'amqplib@2', 'ioredis@6'])
    servers.start(Service('consumer', ready, ['env', 'NODE_PATH=node_modules', 'node', HERE / 'consumer.js', ready, rabbit, redis, *names]))
    kafka = start_kafka(servers, names, options.cache) if 'kafka' in options.kinds else ''
    return {'http': servers.http_handler,
            'redis': lambda name: {'kind': 'redis', 'url': redis, 'queue': name},
            'amqp': lambda name: {'kind': 'amqp', 'url': rabbit, 'queue': name, 'declare': 'nobody'},
            'kafka': lambda name: {'kind': 'kafka', 'servers': kafka, 'topic': name}}


def start_installation(servers: Servers, name: str, home: Path, count: int) -> Service:
    """Returns the load balancer of so many nodes. A single node has one too, so that all pay for it."""
    servers.empty_schema(name)
    routes = servers.default_route(name)
    nodes = tuple(servers.gateway(f'{name}{number}', SCENARIO.endpoint, routes, schema=name, home=home) for number in range(count))
    port = unused_port()
    Path(name + '.conf').write_text(BALANCER % (name, ' '.join(f'server 127.0.0.1:{node.port};' for node in nodes), port))
    return servers.start(Service(name, port, ['nginx', '-p', '.', '-e', 'stderr', '-c', name + '.conf'], unfinished=nodes[0].unfinished, nodes=nodes))


def replace_routes(service: Service, routes: str) -> None:
    for node in service.nodes:
        file = Path(node.name + '.yaml')
        file.write_text(file.read_text().partition('routes:')[0] + routes)
        node.post('reload', {})


def compare(servers: Servers, options: argparse.Namespace) -> None:
    installations = {'one': (servers.home, 1), 'two': (servers.home, 2)} | ({'earlier': (options.earlier, 1)} if options.earlier else {})
    handlers = start_receivers(servers, list(installations), options)
    services = [start_installation(servers, name, *how) for name, how in installations.items()]
    lifecycles = webhooks.lifecycles(SCENARIO, options.refunds, options.duplicates)

    def one_round(label: str, service: Service, count: int, seconds: float = options.seconds) -> Round:
        return measure(servers, service, label, write_requests(lifecycles, count), seconds)

    def switch_to(kind: str) -> None:
        for service in services:
            replace_routes(service, servers.default_route(service.name, handler=handlers[kind](service.name)))

    counts = {}
    for kind in options.kinds:
        switch_to(kind)
        rounds = [one_round('cold', service, options.requests) for service in services]
        if options.warm_up:
            rounds = [warm_up(service, first, partial(one_round, 'warm-up', service), options) for service, first in zip(services, rounds)]
        counts[kind] = request_count(rounds, options)
    rates: dict[str, dict[str, list[float]]] = {kind: {name: [] for name in installations} for kind in options.kinds}
    for _ in range(options.rounds):
        for kind, count in counts.items():
            switch_to(kind)
            for service in services:
                # The new handler has yet to connect, and on Kafka to join its group.
                one_round('settling', service, count // options.seconds, SETTLING_SECONDS)
                rates[kind][service.name].append(one_round(kind, service, count).done_per_second)
    report(rates)


def report(rates: dict[str, dict[str, list[float]]]) -> None:
    """Takes the events per second of each round, by kind and installation."""
    def summary(rounds: list[float]) -> str:
        return f'{statistics.median(rounds):.0f}/s, from {min(rounds):.0f} to {max(rounds):.0f}'

    def ratio(rounds: list[float], others: list[float]) -> str:
        return f'{statistics.median(rounds) / statistics.median(others):.2f} x'

    for kind, rate in rates.items():
        print(f"{kind} on one node: {summary(rate['one'])}\n  {ratio(rate['two'], rate['one'])} on two nodes ({summary(rate['two'])})")
        if 'earlier' in rate:
            print(f"  {ratio(rate['one'], rate['earlier'])} the earlier version ({summary(rate['earlier'])})")
        if kind != 'http' and 'http' in rates:
            print(f"  {ratio(rate['one'], rates['http']['one'])} HTTP")
