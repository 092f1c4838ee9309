"""Times content/example-designs/baseline.toml in SimPy, and prints the requests per CPU second."""

import itertools
import random
import time

import simpy


def simulate(seconds):
    env = simpy.Environment()
    latencies = []

    def serve(instance):
        with instance.request() as worker:
            yield worker
            yield env.timeout(random.expovariate(100))

    def request(instance):
        start = env.now
        response = env.process(serve(instance))
        yield response | env.timeout(1)
        if response.triggered:
            latencies.append(env.now - start)

    def arrivals():
        for instance in itertools.cycle([simpy.Resource(env, 5) for _ in range(2)]):
            yield env.timeout(random.expovariate(700))
            env.process(request(instance))

    env.process(arrivals())
    start = time.process_time()
    env.run(seconds)
    return len(latencies) / (time.process_time() - start)


# The best of three, as in the Rust benchmarks.
print(max(simulate(100_000 / 700) for _ in range(3)))
