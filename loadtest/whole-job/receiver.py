"""nginx as the receiver. It logs a few fields of each delivery, which are added up after the round."""
from collections import Counter, defaultdict
from pathlib import Path

# `return` alone would not read the body. `mirror` does, and `empty_gif` then passes the POST on to @accept.
# The first pattern reads the gateway's envelope, the second the Stripe event that the peers forward.
CONFIGURATION = r'''daemon off; pid nginx.pid; events { worker_connections 2048; }
http {
  client_body_temp_path body; client_body_buffer_size 1m; client_body_in_single_buffer on; keepalive_requests 1000000;
  map $request_body $fields {
    ~"bizId":"([^"]*)".*?"deltaMinor":(-?\d+) "$2 $1";
    ~(?s)^.\s*"id".*?"amount":\s?(\d+).*?"id":\s?"(pi|re)_(\w+)" "$1 $2_$3";
  }
  log_format delivery "$request_uri $http_idempotency_key $fields";
  access_log deliveries delivery buffer=1m flush=100ms;
  server {
    listen 127.0.0.1:PORT;
    location / { mirror /discard; empty_gif; error_page 405 = @accept; }
    location /discard { internal; return 204; }
    location @accept { return 200; }
  }
}'''


class Books:
    """What the receiver has booked from each service: every effect once, and only if it names its order."""

    def __init__(self) -> None:
        self.position = 0
        self.keys: set[tuple[str, str]] = set()
        self.sums: dict[str, int] = {}
        self.requests: defaultdict[str, Counter[str]] = defaultdict(Counter)  # how often each path got each idempotency key

    def sum(self, service: str) -> int:
        self.read()
        return self.sums.get(service, 0)

    def calls(self, path: str) -> int:
        """The number of different requests to the path."""
        self.read()
        return len(self.requests[path])

    def repeats(self, service: str) -> int:
        """The number of requests that the service had sent before."""
        self.read()
        return sum(keys.total() - len(keys) for path, keys in self.requests.items() if path.partition('/')[0] == service)

    def read(self) -> None:
        with Path('deliveries').open('rb') as log:
            log.seek(self.position)
            lines = log.read().rpartition(b'\n')[0]
        self.position += len(lines)
        for line in lines.decode().splitlines():
            words = line.split()
            if words:
                self.requests[words[0][1:]][words[1]] += 1
            match words:
                case [path, key, amount, subject]:
                    is_peer = subject.startswith(('pi_', 're_'))
                    self.book(path[1:], subject if is_peer else key, -int(amount) if subject.startswith('re_') else int(amount))

    def book(self, service: str, key: str, amount: int) -> None:
        if (service, key) not in self.keys:
            self.keys.add((service, key))
            self.sums[service] = self.sums.get(service, 0) + amount
