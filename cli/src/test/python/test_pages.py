"""Types the manual's commands for root and for servers. RootPagesIT runs each test on a machine of its own."""

import json
import os
import re
import signal
import subprocess
import textwrap
import unittest
from pathlib import Path

from test_attach import LAUNCHER, Case, await_that, on_this_kernel

ROOT = Path(__file__).parents[4]


def blocks(page):
    text = (ROOT / "docs" / page).read_text()
    return [textwrap.dedent(each) for each in re.findall(r"(?m)(?<=\n\n)(?:^    .*\n)+", text)]


def block(page, words):
    """The page's only block of commands with these words."""
    [found] = {each for each in blocks(page) if words in each}
    return found


def bash(lines):
    return ["bash", "-ec", lines.replace("sudo ", "")]


class Typing(Case):
    def setUp(self):
        subprocess.run(["mount", "-t", "tmpfs", "none", "/run"], check=True)
        del os.environ["QUORATE_RUN"]
        os.environ["PATH"] += f":{Path.cwd()}"
        Path("quorate").symlink_to(LAUNCHER)
        for each in ("fabrics", "faults", "pipelines", "examples"):
            Path(each).symlink_to(ROOT / each)

    def type(self, *lines, code=0):
        done = subprocess.run(
            bash("\n".join(lines)), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
        )
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def type_into(self, mininet, dialogue):
        """Types the lines that begin with Mininet's prompt, and expects the other lines as answers."""
        for line in dialogue.splitlines():
            if line.startswith("mininet> "):
                print(line.removeprefix("mininet> "), file=mininet.stdin, flush=True)
                printed = self.read_until(mininet, "mininet> ")
            else:
                self.assertIn(line, printed)


class Pages(Typing):
    def test_doctor(self):
        self.type(block("run/doctor.md", "doctor"))

    def test_live_fabrics(self):
        page = "run/live.md"
        self.assertRegex(self.type(block(page, "leader-dies")), r"history +linearizable")
        up, status, down = block(page, "live up fabrics/wan-three").splitlines()
        self.assertIn("Bridge S1", self.type(up, status, block(page, "ovs-vsctl show")))
        self.type(down, block(page, "quorate compare"))
        self.assertRegex(self.type(block(page, "traceroute")), r"\d +10\.0\.2\.7 ")

    def test_a_fabric_on_disk(self):
        commands = block("run/live.md", "--delete-data")
        self.assertIn("deleting all data", self.type(commands))

    def test_keyed_frames(self):
        self.assertIn("leads", self.type(block("guarantees/security.md", "--key"), "quorate live status"))

    def test_a_lost_quorum(self):
        self.type("quorate live up fabrics/wan-three-kv.yaml")
        self.type("quorate live run fabrics/wan-three-kv.yaml --duration 1s")
        run = Path("/run/quorate/wan-three-kv")
        processes = json.loads((run / "state.json").read_text())["processes"]
        for pid in {each["pid"] for each in processes if each["name"].startswith("switch-")}:
            os.kill(pid, signal.SIGKILL)
        look, rebuild = block("guarantees/recovery.md", "live rebuild").splitlines()
        self.type(f"rm -r {run}/switches/S[23]/0/log")
        self.assertIn("nothing was changed", self.type(look, code=2))
        self.assertIn("is rebuilt", self.type(rebuild))
        await_that(lambda: "leads" in self.type("quorate live status"))

    def test_memcached_without_mininet(self):
        page = "run/services.md"
        self.assertRegex(self.type(block(page, "hosts-fail")), r"history +linearizable")
        self.type(block(page, "live up"))
        await_that(lambda: self.type("quorate live status").count("3 of 3 hosts in step") == 3)

    def test_recipes(self):
        commands = block("run/recipes.md", "live up")
        self.assertIn("10.1.0.1", self.type(commands))

    def test_redis(self):
        commands = block("../README.md", "--tcp")
        self.assertRegex(self.type(commands), r"(?m)^OK$")
        # The first killed process may take others with it, and `kill` then fails for those.
        crash = block("run/listen.md", "colour").replace("-KILL", "-KILL || true")
        self.assertRegex(self.type(crash), r"(?m)^blue$")
        self.assertRegex(self.type(block("run/tcp.md", "live run").splitlines()[0]), r"history +linearizable")

    def test_saved_states_of_redis(self):
        save = """--save 'cd $SERVER_DIR && redis-cli -e -s admin save && cp dump.rdb "$STATE_FILE"'"""
        load = """--load 'cd $SERVER_DIR && cp "$STATE_FILE" dump.rdb && redis-cli -e -s admin debug reload nosave'"""
        self.type(f"{block('../README.md', '--tcp').splitlines()[0]} {save} {load} --host-log 1MiB")
        client = "ip netns exec q-redis-c1 redis-cli -h 10.0.0.100 "
        self.type(client + "set colour blue")
        self.type(f"for n in $(seq 20); do head -c 100000 /dev/zero | {client} -x set filler || true; done")
        self.type("for host in h1 h2 h3; do quorate live resync $host; done")
        await_that(lambda: self.type("quorate live status").count("is in step again") == 3)
        self.assertIn("blue", self.type(client + "get colour"))

    def test_attach(self):
        page = "run/attach.md"
        mn = self.start(bash(on_this_kernel(block(page, "sudo mn"))), stdin=subprocess.PIPE)
        self.read_until(mn, "mininet> ")
        *timed, endless = block(page, "until Ctrl-C").splitlines()
        for line in timed:
            self.assertRegex(self.type(line), r"history +linearizable")
        attach = self.start(bash(endless), start_new_session=True)
        self.read_until(attach, "Ctrl-C")
        self.type_into(mn, block(page, "mininet> link"))
        os.killpg(attach.pid, signal.SIGINT)
        self.assertRegex(self.finish(attach, 130), r"history +linearizable")

    def test_attach_redis(self):
        page = "run/attach.md"
        line = on_this_kernel(block(page, "sudo mn").replace("linear,3", "linear,4"))
        mn = self.start(bash(line), stdin=subprocess.PIPE)
        self.read_until(mn, "mininet> ")
        self.type_into(mn, block(page, "preload"))
        for host in "h2", "h3", "h4":
            self.type_into(mn, f"mininet> {host} until ss -uln | grep -q :7000; do sleep 1; done")
        attach = self.start(bash(block(page, "--tcp")), start_new_session=True)
        self.read_until(attach, "Ctrl-C")
        self.type_into(mn, block(page, "redis-cli"))
        os.killpg(attach.pid, signal.SIGINT)
        summary = self.finish(attach, 130)
        self.assertRegex(summary, r"no client sent a datagram\nnot checked .* clients that use TCP")
        self.assertRegex(summary, r"hosts +3 received \d+ packets, all the same in the same order")

    def test_controller(self):
        page, api = "built-on/controller.md", "built-on/controller-api.md"
        self.type("ovs-appctl -t ovsdb-server ovsdb-server/add-remote db:Open_vSwitch,Open_vSwitch,manager_options")
        control, join = block(page, "control join").splitlines()
        self.read_until(self.start(bash(control)), "9696")
        self.type(join, blocks("built-on/controller-switches.md")[0])
        printed = self.type(
            "ip link add tap7 up type veth peer name guest && ip link set guest up",
            block(page, "openstack network create"),
            "until openstack port show vm-7 -f value -c status | grep ACTIVE; do sleep 1; done",
            "PORT=$(openstack port show vm-7 -f value -c id)",
            "curl() { command curl --silent --fail-with-body \"$@\"; }",
            block(api, "/installed"),
            block(api, "quotas/red"),
            block("built-on/logical-networks.md", "/path?"),
        )
        self.assertRegex(printed, r'"port": ?2000')

    def test_trunks(self):
        text = (ROOT / "docs/built-on/trunk.md").read_text()
        for content, name in re.findall(r"(?s)```yaml\n(# (\S+\.yaml)\n.*?)```", text):
            Path(name).write_text(content)
        for line in block("built-on/trunk.md", "--status").splitlines():
            self.start(bash(line.removesuffix("&")))
        self.start(["socat", "udp-recvfrom:5300,bind=127.0.0.1,fork", "pipe"])
        await_that(lambda: "hello" in self.type("echo hello | socat -t 1 - udp:127.0.0.1:5301 || true"))


if __name__ == "__main__":
    unittest.main()
