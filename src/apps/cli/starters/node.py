"""A starter for the coding exercises, which passes the first stage of Broadcast. Copy it, and change Node.

    lab code broadcast -- python3 node.py

One process plays every node. It reads one event per line, and prints one list of effects for each.
docs/exercises.md has the details.
"""

import json
import random
import sys


class Host:
    """What a node can do. Each method adds an effect to the current turn."""

    def __init__(self, start):
        self.id = start["node"]
        self.peers = [node for node in start["nodes"] if node != self.id]
        self.disk = start["disk"]
        self.random = random.Random(start["seed"])
        self.now = start["now"]
        self.effects = []
        self.callbacks = []

    def send(self, to, body, on_reply=None):
        """Sends a message. If a reply ever arrives, on_reply gets it, possibly more than once."""
        call = self._register(on_reply) if on_reply else None
        self._emit("send", {"to": to, "body": body, "call": call})

    def reply(self, message, body):
        if message["request"] is not None:
            self._emit("reply", {"request": message["request"], "body": body})

    def after(self, milliseconds, callback):
        self._emit("set-timer", {"timer": self._register(callback), "after": milliseconds})

    def write(self, key, value):
        self.disk[key] = value
        self._emit("write", {"key": key, "value": value})

    def log(self, text):
        self._emit("log", text)

    def report(self, report):
        self._emit("report", report)

    def _register(self, callback):
        self.callbacks.append(callback)
        return len(self.callbacks) - 1

    def _emit(self, name, value):
        self.effects.append(json.dumps({name: value}))


class Node:
    """Your code. A crash throws this object away."""

    def __init__(self, host):
        self.host = host
        self.messages = set()

    def on_message(self, message):
        body = message["body"]
        if body["type"] == "read":
            return self.host.reply(message, {"messages": sorted(self.messages)})
        self.messages.add(body["message"])
        if body["type"] == "broadcast":
            for peer in self.host.peers:
                self.host.send(peer, {"type": "gossip", "message": body["message"]})
        self.host.reply(message, {})


def main():
    nodes = {}
    for line in sys.stdin:
        event = json.loads(line)
        if event["event"] == "start":
            nodes[event["node"]] = Node(Host(event))
        node = nodes[event["node"]]
        host = node.host
        host.now = event["now"]
        if event["event"] == "message":
            node.on_message(event)
        elif event["event"] == "reply":
            host.callbacks[event["call"]](event["body"])
        elif event["event"] == "timer":
            host.callbacks[event["timer"]]()
        print(f"[{','.join(host.effects)}]", flush=True)
        host.effects.clear()


if __name__ == "__main__":
    main()
