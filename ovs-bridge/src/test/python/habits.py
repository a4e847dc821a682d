"""A counter on UDP with the habits of ordinary servers. A request is an id and a verb.

Arguments: `master` keeps the socket while it replaces its worker, `connected` gives each client a
socket, `journal` starts from the file of that name, and `six` listens on IPv6 alone.
`header` notes each start in the journal, and `one-client` connects its only socket.
If its working directory has a file named `tcp`, it listens on TCP alone.
"""

import os
import select
import socket
import sys
import threading
import time
from pathlib import Path

HABITS = sys.argv[1:]
ADDRESS = (os.environ["HOST_ADDRESS"], int(os.environ["SERVICE_PORT"]))


def bound():
    if "six" in HABITS:
        made = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
        made.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
        made.bind(("::", ADDRESS[1]))
        return made
    made = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    made.bind(ADDRESS)
    return made


class Counter:
    def __init__(self):
        self.journal = Path("journal") if "journal" in HABITS else None
        kept = self.journal.read_text() if self.journal and self.journal.exists() else ""
        self.count = kept.count(".")
        if "header" in HABITS:
            self.note("started")

    def note(self, text: str) -> None:
        if self.journal:
            with self.journal.open("a") as journal:
                journal.write(text)

    def answer(self, name, verb, argument=""):
        """`until FILE` adds while that file is absent, as a signature is valid for a time."""
        if verb == "until" and Path(argument).exists():
            return "expired"
        if verb == "until":
            Path("accepted").touch()
        if verb in ("add", "quiet", "until"):
            self.count += 1
            self.note(".")
        elif verb == "slow":
            time.sleep(float(argument))
        elif verb == "files":
            folder = Path(os.environ["SERVER_DIR"])
            (folder / f"{name}-{os.getpid()}").touch()
            return len(list(folder.iterdir()))
        return self.count if verb == "get" else "done"


def serve(listening):
    counter = Counter()
    sockets = [listening]
    while True:
        ready = select.select(sockets, [], [])[0][0]
        request, client = ready.recvfrom(999)
        if "connected" in HABITS and ready is listening:
            ready = bound()
            ready.connect(client)
            sockets.append(ready)
        if "one-client" in HABITS:
            ready.connect(client)
        words = request.decode().split()
        reply = f"{words[0]} {counter.answer(*words)}".encode()
        if words[1] == "later":
            threading.Timer(1, ready.sendto, (b"- rejected", client)).start()
        elif words[1] == "aside":
            socket.socket(socket.AF_INET, socket.SOCK_DGRAM).sendto(reply, client)
        elif words[1] == "list":
            for entry in ["first", *Path(words[2]).read_text().split()]:
                ready.sendto(f"{words[0]} {entry}".encode(), client)
        elif words[1] == "reopen" and not Path("reopened").exists():
            Path("reopened").touch()
            ready.close()
            counter, sockets = Counter(), [bound()]
            sockets[0].sendto(f"{words[0]} empty".encode(), client)
        elif words[1] != "quiet":
            ready.sendto(reply, client)


if Path("tcp").exists():
    socket.create_server(ADDRESS).accept()
kept = bound()
while "master" in HABITS and (worker := os.fork()):
    Path("worker").write_text(str(worker))
    os.wait()
serve(kept)
