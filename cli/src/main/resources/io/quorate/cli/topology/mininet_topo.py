"""Prints a Mininet topology as JSON, and starts no network. The arguments are MN SCRIPT TOPO LINK."""

from __future__ import annotations

import inspect
import json
import os
import runpy
import sys
from typing import Any, NoReturn

import mininet.link
import mininet.net
import mininet.util
from mininet.topo import Topo

KEYS = ("delay", "jitter", "bw", "loss", "max_queue_size")
NO_TOPO = "it defines no Topo; move its addSwitch, addHost and addLink calls into the build() of one"


class Started(BaseException):
    """The script was about to start a network."""


def refuse_start(_net: object, topo: Topo | None = None, *_more: object, **_named: object) -> NoReturn:
    raise Started(topo)


def build(mn: str, script: str, spec: str) -> Topo:
    """Like mn, but a script may also just define one class, or pass its topology to Mininet()."""
    offered: dict[str, Any] = {}
    if script:
        sys.argv = [script]
        sys.path.insert(0, os.path.dirname(os.path.abspath(script)))
        try:
            defined = runpy.run_path(script, run_name="custom")
        except Started as started:
            if started.args[0] is None:
                sys.exit(NO_TOPO)
            return started.args[0]
        offered = defined.get("topos") or {
            name: each
            for name, each in defined.items()
            if isinstance(each, type) and issubclass(each, Topo) and each.__module__ == "custom"
        }
        if not spec and len(offered) != 1:
            sys.exit(f"it has the topologies {', '.join(offered)}; choose one with --topo" if offered else NO_TOPO)
    known = {**runpy.run_path(mn)["TOPOS"], **offered}
    spec = spec or next(iter(offered))
    if spec.split(",")[0] not in known:
        sys.exit(f"there is no topology {spec.split(',')[0]}; write one of {', '.join(known)}")
    return mininet.util.buildTopo(known, spec)


def kind(topo: Topo, name: str) -> str:
    if topo.isSwitch(name):
        return "SWITCH"
    cls = getattr(topo.nodeInfo(name).get("cls"), "__name__", "")
    return "ROUTER" if cls == "NAT" or "Router" in cls else "HOST"


def link(a: str, b: str, info: dict[str, Any], usual: dict[str, Any]) -> dict[str, Any]:
    ends = [{**usual, **info, **(info.get(end) or {})} for end in ("params1", "params2")]
    forth, back = ({key: str(end[key]) for key in KEYS if end.get(key) is not None} for end in ends)
    return {"a": a, "b": b, "given": forth, "even": forth == back}


def main(mn: str, script: str, spec: str, usual: str) -> None:
    result = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)  # What the script prints is no result.
    mininet.net.Mininet.__init__ = refuse_start
    topo = build(mn, script, spec)
    given = mininet.util.splitArgs(usual)[2]
    for key in given.keys() - inspect.signature(mininet.link.TCIntf.config).parameters.keys():
        sys.exit(f"--link has the unknown parameter {key}; write {', '.join(KEYS)}")
    nodes = {name: kind(topo, name) for name in topo.nodes()}
    links = [link(a, b, info, given) for a, b, info in topo.links(sort=True, withInfo=True)]
    with result:
        json.dump({"nodes": nodes, "links": links}, result)


main(*sys.argv[1:])
