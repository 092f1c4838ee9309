"""An independent simulator for a subset of the design file format, built on SimPy.

It shares no code with src/core/service-sim. The CLI tests compare `lab simulate` with its recorded
results. To record them again (Python 3.11 or later, with `pip install simpy`):

    python3 tests/simpy/reference.py > tests/simpy/results.json

Besides services, it models LRU cache-aside caches, databases with asynchronous replicas, and work
queues whose consumers never fail. It stores no values, so it can't check stale reads or lag.
"""

import collections
import itertools
import json
import math
import pathlib
import random
import re
import statistics
import tomllib

import simpy

DESIGNS = ["closed-loop", "fan-out", "gc-death-spiral", "lifo-overload", "timeout-cascade"]
DESIGNS += ["cache-aside", "read-replicas", "work-queue"]
RUNS = 10

# The action is "call", "read", "write", or "publish".
Request = collections.namedtuple("Request", "action key")


def seconds(text):
    number, unit = re.fullmatch(r"([\d.]+)(\w+)", text).groups()
    return float(number) * {"us": 1e-6, "ms": 1e-3, "s": 1, "min": 60}[unit]


def sample(distribution):
    match distribution:
        case {"exponential": mean}:
            return random.expovariate(1 / seconds(mean))
        case {"log-normal": {"median": median, "p99": p99}}:
            sigma = math.log(seconds(p99) / seconds(median)) / statistics.NormalDist().inv_cdf(0.99)
            return seconds(median) * random.lognormvariate(0, sigma)
    return seconds(distribution)


def keys(distribution):
    match distribution:
        case "sequential":
            yield from itertools.count()
        case {"uniform": count}:
            weights = [1] * count
        case {"zipf": {"keys": count, "exponent": exponent}}:
            weights = [rank**-exponent for rank in range(1, count + 1)]
    cumulative = list(itertools.accumulate(weights))
    while True:
        yield from random.choices(range(count), cum_weights=cumulative)


class Instance:
    """Workers and a queue. Every process returns whether it succeeded."""

    default_workers = 1

    def __init__(self, env, services, config):
        self.env, self.services, self.config = env, services, config
        self.workers = config.get("workers", self.default_workers)
        self.lifo = config.get("queue", {}).get("discipline") == "lifo"
        self.limit = config.get("queue", {}).get("limit", math.inf)
        self.waiting = collections.deque()
        self.outgoing = collections.Counter()
        self.busy = self.connections = 0
        self.slow, self.stalled = 1, False

    def dispatch(self):
        while self.waiting and self.busy < self.workers and not self.stalled:
            self.busy += 1
            (self.waiting.pop() if self.lifo else self.waiting.popleft()).succeed(True)
        if len(self.waiting) > self.limit:
            (self.waiting.popleft() if self.lifo else self.waiting.pop()).succeed(False)

    def serve(self, latency, request):
        yield self.env.timeout(sample(latency))
        self.waiting.append(admitted := self.env.event())
        self.dispatch()
        if ok := (yield admitted):
            ok = yield from self.handle(request)
            self.busy -= 1
            self.dispatch()
        yield self.env.timeout(sample(latency))
        return ok

    def handle(self, request):
        return self.run_steps(self.config["steps"], request.key)

    def run_steps(self, steps, key):
        for step in steps:
            if "compute" in step:
                slowdown = self.config.get("slowdown", {"above": 0, "per_request": 0})
                excess = max(0, self.busy + len(self.waiting) - slowdown["above"])
                factor = self.slow * (1 + excess * slowdown["per_request"])
                yield self.env.timeout(sample(step["compute"]) * factor)
            else:
                [(action, to)] = step.items()
                action, callees = ("call", to) if action == "parallel" else (action, [to])
                calls = [self.env.process(self.call(c, Request(action, key))) for c in callees]
                if not all((yield self.env.all_of(calls)).values()):
                    return False
        return True

    def call(self, call, request):
        call = {"to": call} if isinstance(call, str) else call
        retry = call.get("retry", {"attempts": 1})
        for attempt in range(retry["attempts"]):
            if attempt:
                jitter = random.random() if retry.get("jitter") == "full" else 1
                yield self.env.timeout(seconds(retry["backoff"]) * 2 ** (attempt - 1) * jitter)
            if self.outgoing[id(call)] >= call.get("bulkhead", math.inf):
                break
            self.outgoing[id(call)] += 1
            ok = yield from self.hedged(call, request)
            self.outgoing[id(call)] -= 1
            if ok:
                return True
        return call.get("fallback", False)

    def hedged(self, call, request):
        service = self.services[call["to"]]
        target = service.pick(request)
        first = self.env.process(self.attempt(call, request, target))
        if "hedge" in call and first not in (yield first | self.env.timeout(seconds(call["hedge"]))):
            other = service.pick(request, exclude=target)
            second = self.env.process(self.attempt(call, request, other))
            return any((yield first | second).values()) or any((yield first & second).values())
        return (yield first)

    def attempt(self, call, request, target):
        target.connections += 1
        response = self.env.process(target.serve(call.get("latency", "0s"), request))
        yield response | self.env.timeout(seconds(call["timeout"])) if "timeout" in call else response
        target.connections -= 1
        return response.triggered and response.value


class Service:
    """Instances behind a load balancer."""

    def __init__(self, env, services, config):
        self.instances = [Instance(env, services, config) for _ in range(config.get("instances", 1))]
        self.policy = config.get("balancer", {}).get("policy", "round-robin")
        self.picks = 0

    def pick(self, request, exclude=None):
        instances = [instance for instance in self.instances if instance is not exclude]
        self.picks += 1
        if self.policy == "round-robin":
            return instances[self.picks % len(instances)]
        choices = {"random": 1, "power-of-choices": 2, "least-connections": len(instances)}[self.policy]
        return min(random.sample(instances, choices), key=lambda instance: instance.connections)


class DatabaseInstance(Instance):
    """A connection pool."""

    def handle(self, request):
        yield self.env.timeout(sample(self.config.get(f"{request.action}_time", "0s")))
        return True


class Database:
    """A primary and its replicas. Replication uses no connections, and writes don't wait for it."""

    def __init__(self, env, services, config):
        config = config | {"workers": config.get("connections", 10)}
        count = 1 + config.get("replicas", 0)
        self.primary, *self.replicas = [DatabaseInstance(env, services, config) for _ in range(count)]
        self.read_from = config.get("read_from", "primary")

    def pick(self, request):
        if request.action == "read" and self.read_from == "replica":
            return random.choice(self.replicas)
        return self.primary


class Singleton(Instance):
    """A component with one instance and unlimited concurrency."""

    default_workers = math.inf

    def pick(self, request):
        return self


class Cache(Singleton):
    """An LRU cache. A write goes to the origin, and then deletes the entry."""

    def __init__(self, env, services, config):
        super().__init__(env, services, config)
        self.ttl = seconds(config["ttl"]) if "ttl" in config else math.inf
        self.expires = collections.OrderedDict()  # The least recently used key is first.

    def handle(self, request):
        action, key = request
        if action == "read" and self.env.now < self.expires.get(key, 0):
            self.expires.move_to_end(key)
            return True
        if not (yield from self.call(self.config["origin"], request)):
            return False
        self.expires.pop(key, None)
        if action == "read":
            self.expires[key] = self.env.now + self.ttl
            if len(self.expires) > self.config.get("capacity", 10_000):
                self.expires.popitem(last=False)
        return True


class Broker(Singleton):
    """A work queue with one group. Each credit is a process that takes one message at a time."""

    def __init__(self, env, services, config):
        super().__init__(env, services, config)
        self.messages, self.unacknowledged = simpy.Store(env), 0
        [group] = config["groups"]
        for consumer in services[group["consumer"]].instances * group.get("credits", 1):
            env.process(self.deliver(consumer))

    def handle(self, request):
        yield self.env.timeout(sample(self.config.get("publish_time", "0s")))
        if self.unacknowledged >= self.config.get("capacity", math.inf):
            return False
        self.unacknowledged += 1
        self.messages.put(request.key)
        return True

    def deliver(self, consumer):
        while True:
            key = yield self.messages.get()
            ok = yield from consumer.serve("0s", Request("call", key))
            assert ok, "redelivery isn't modeled"
            self.unacknowledged -= 1


def simulate(file, seed):
    """Returns one run's metrics, keyed by their JSON pointers in the output of `lab simulate`."""
    random.seed(seed)
    env, services, latencies = simpy.Environment(), {}, []
    kinds = {"services": Service, "databases": Database, "caches": Cache, "brokers": Broker}
    for section, kind in kinds.items():
        services.update({c["name"]: kind(env, services, c) for c in file["design"].get(section, [])})
    [client], [traffic] = file["design"]["clients"], file["workload"]["traffic"]
    endpoints = {e["name"]: e["steps"] for e in client.get("endpoints", [client])}
    mix = traffic.get("mix", dict.fromkeys(endpoints, 1))
    client, key_stream = Instance(env, services, client), keys(traffic.get("keys", "sequential"))

    def request():
        start = env.now
        [name] = random.choices(list(mix), mix.values()) if len(mix) > 1 else mix
        if (yield from client.run_steps(endpoints[name], next(key_stream))):
            latencies.append((env.now - start) * 1e6)

    def poisson(rate):
        while True:
            yield env.timeout(random.expovariate(rate))
            env.process(request())

    def user(think):
        while True:
            yield env.timeout(sample(think))
            yield from request()

    def inject(fault, instance):
        yield env.timeout(seconds(fault["at"]))
        instance.stalled = fault["kind"] == "stall"
        instance.slow = 1 if instance.stalled else fault["kind"]["slow"]
        yield env.timeout(seconds(fault["duration"]))
        instance.slow, instance.stalled = 1, False
        instance.dispatch()

    if closed := traffic["arrivals"].get("closed"):
        for _ in range(closed["users"]):
            env.process(user(closed["think"]))
    else:
        env.process(poisson(traffic["arrivals"]["poisson"]))
    for fault in file.get("faults", []):
        for instance in services[fault["component"]].instances:
            env.process(inject(fault, instance))
    env.run(seconds(file["workload"]["duration"]))
    percentiles = statistics.quantiles(latencies, n=100)
    return {
        "/goodput": len(latencies) / env.now,
        "/latency/mean": statistics.fmean(latencies),
        "/latency/p50": percentiles[49],
        "/latency/p99": percentiles[98],
    }


def summarize(path):
    runs = [simulate(tomllib.loads(path.read_text()), seed) for seed in range(RUNS)]
    samples = {metric: [run[metric] for run in runs] for metric in runs[0]}
    return {
        metric: {
            "mean": round(statistics.fmean(values), 1),
            "standard_error": round(statistics.stdev(values) / math.sqrt(RUNS), 1),
        }
        for metric, values in samples.items()
    }


if __name__ == "__main__":
    designs = pathlib.Path(__file__).resolve().parents[2] / "content/example-designs"
    print(json.dumps({name: summarize(designs / f"{name}.toml") for name in DESIGNS}, indent=2))
