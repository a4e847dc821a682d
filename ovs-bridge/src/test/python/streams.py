"""A server with blocking calls, and a thread or a process for each connection. Its first line says what it does."""

import os
import socket
import socketserver
import sys
import tempfile
import time


class Handler(socketserver.BaseRequestHandler):
    def handle(self):
        line = b""
        while not line.endswith(b"\n") and (byte := self.request.recv(1)):
            line += byte
        verb, *words = line.decode().split() or ["echo"]
        getattr(self, verb)(*map(int, words))

    def echo(self):
        while data := self.request.recv(1 << 16):
            self.request.sendall(data)

    def nap(self, seconds):
        time.sleep(seconds)
        self.echo()

    def whole(self, count):
        self.request.send(self.request.recv(count, socket.MSG_WAITALL))

    def file(self, count):
        with tempfile.TemporaryFile() as file:
            file.write(b"x" * count)
            file.flush()
            os.sendfile(self.request.fileno(), file.fileno(), 0, count)

    def pieces(self):
        size = int(os.environ["PIECE"])
        for at in range(0, 6000, size):
            self.request.send((b"abc" * 2000)[at : at + size])

    def deaf(self):
        self.request.shutdown(socket.SHUT_WR)
        while data := self.request.recv(99):
            print("heard", data.decode(), flush=True)

    def names(self):
        own = socket.socket(fileno=os.dup(self.request.fileno()))
        own.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        names = (own.family.name, own.getsockname()[:2], own.getpeername()[:2], self.client_address[:2])
        own.sendall(repr(names).encode())


class Server(socketserver.ForkingTCPServer if "fork" in sys.argv else socketserver.ThreadingTCPServer):
    address_family = socket.AF_INET6 if "six" in sys.argv else socket.AF_INET


Server(("", int(os.environ["SERVICE_PORT"])), Handler).serve_forever(3600)
