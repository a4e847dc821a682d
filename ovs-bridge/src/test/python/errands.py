"""A TCP server that relies on details of Linux, for LinuxHabitsLiveTest.

A client sends one line, in plain text or by TLS. The line names a function below, whose result is the answer.
"""

import contextlib
import ctypes
import multiprocessing
import os
import select
import signal
import socket
import ssl
import struct
import subprocess
import time
from pathlib import Path

TLS_HANDSHAKE = b"\x16"


def clock(_client):
    return workers.apply(time.time_ns)


def keys(_client):
    return f"{OWN_KEY.hex()} {WORKERS_KEY.hex()}"


def measure(_client, *words):
    return workers.apply(len, ("".join(words),))


def nothing(client):
    return len(os.read(client.fileno(), 0))


def store(client):
    """Keeps all that the client sends before a clean end."""
    client.sendall(b"ready\n")
    Path("stored").write_bytes(b"".join(iter(lambda: client.recv(4096), b"")))
    return "stored"


def fetch(_client):
    return Path("stored").read_text().strip()


def abort(client):
    client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    return "giving up"


def interrupt(client):
    """A child ends while the server waits in accept. Python would hide an EINTR, so libc is called directly."""
    if os.fork() == 0:
        time.sleep(0.2)
        os._exit(0)
    client.close()
    libc = ctypes.CDLL(None)
    with socket.socket(fileno=libc.accept(listener.fileno(), None, None)) as following:
        following.sendall(b"restarted\n")


def serve(plain):
    is_tls = plain.recv(1, socket.MSG_PEEK) == TLS_HANDSHAKE
    with tls.wrap_socket(plain, server_side=True) if is_tls else plain as client:
        with client.makefile() as lines:
            verb, *words = lines.readline().split()
        answer = globals()[verb](client, *words)
        if answer is not None:
            client.sendall(f"{answer}\n".encode())
        if is_tls:
            client.unwrap().close()


os.chdir(os.environ["SERVER_DIR"])
subprocess.run("openssl req -x509 -newkey ed25519 -noenc -subj /CN=errands -keyout key -out crt".split(), check=True)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("crt", "key")

# OpenSSL's generator is seeded before the fork, and the fork comes before the bind.
ssl.RAND_bytes(1)
workers = multiprocessing.get_context("fork").Pool(1)
OWN_KEY, WORKERS_KEY = ssl.RAND_bytes(16), workers.apply(ssl.RAND_bytes, (16,))

# Only SIGCHLD has SA_RESTART.
signal.signal(signal.SIGTERM, signal.default_int_handler)
signal.signal(signal.SIGCHLD, lambda *_: None)
signal.siginterrupt(signal.SIGCHLD, False)

# As Asio does, the server gives its listener to epoll before the bind.
listener, arrivals = socket.socket(), select.epoll()
arrivals.register(listener, select.EPOLLIN | select.EPOLLET)
listener.bind(("", int(os.environ["SERVICE_PORT"])))
listener.listen()
while True:
    arrivals.poll()
    while select.select([listener], [], [], 0)[0]:
        with contextlib.suppress(ConnectionError):
            serve(listener.accept()[0])
