"""A server on UDP and TCP that answers each datagram with a list of all that has reached it."""

import os
import select
import socket

ADDRESS = ("", int(os.environ["SERVICE_PORT"]))

listener = socket.create_server(ADDRESS)
datagrams = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
datagrams.bind(ADDRESS)
seen = []
while True:
    if listener in select.select([listener, datagrams], [], [])[0]:
        listener.accept()
        seen.append("connection")
    else:
        request, client = datagrams.recvfrom(999)
        seen.append(request.decode("latin-1"))
        datagrams.sendto(" ".join(seen).encode(), client)
