"""A server for the workload kv. Its argument names what it does wrong."""

import os
import socket
import sys

flaw = sys.argv[1]
store = {}
latest = {}


def compare_and_set(key, expected, value):
    if key not in store:
        return "nil"
    if store[key] == expected and flaw != "stubborn":
        store[key] = value
        return "ok"
    return "fail " + (store[key].upper() if flaw == "shouts" else store[key])


def execute(verb, key, *values):
    if verb == "cas":
        return compare_and_set(key, *values)
    if verb == "del":
        return "ok" if store.pop(key, None) else "nil"
    if verb == "put":
        store[key] = values[0]
        return "ok"
    if verb == "append":
        store[key] = store.get(key, "") + values[0]
    return f"ok {store[key]}" if key in store else "nil"


with socket.socket(type=socket.SOCK_DGRAM) as port:
    port.bind(("0.0.0.0", int(os.environ["SERVICE_PORT"])))
    while True:
        request, address = port.recvfrom(4096)
        words = request.decode().split()
        name = " ".join(words[:2])
        if name not in latest:
            latest[name] = execute(*words[2:])
        port.sendto(f"{name} {latest[name]}".encode(), address)
