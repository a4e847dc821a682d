"""A UDP store of one value. It refuses writes while the file `full-HOST` exists in its folder.

A request is `ID get` or `ID put VALUE`. The file `$SERVER_DIR/asked` appears once a write has run.
"""
import os
import socket
import sys
from pathlib import Path


def serve(folder: Path, host: str, port: int) -> None:
    value = b"none"
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.bind(("0.0.0.0", port))
        while True:
            request, sender = udp.recvfrom(512)
            words = request.split()
            answer = b"=" + value
            if words[1] == b"put":
                is_full = (folder / f"full-{host}").exists()
                value, answer = (value, b"refused") if is_full else (words[2], b"stored")
                Path(os.environ["SERVER_DIR"], "asked").touch()
            udp.sendto(words[0] + b" " + answer, sender)


serve(Path(sys.argv[1]), os.environ["HOST_NAME"], int(os.environ["SERVICE_PORT"]))
