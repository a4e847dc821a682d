"""Runs the installed package under a real systemd, in a container whose files lie over this machine's."""

import os
import shutil
import subprocess
import time
import unittest
from collections.abc import Callable
from pathlib import Path

from redis_fabric import PATIENCE_SECONDS, ROOT, run

TREE = Path("/run/tree")
UNIT = "quorate-server"

# The manual's commands, but the fabric has another name than the recipe, and a setting that a reload can change.
INSTALL = """
dpkg --no-triggers -i /quorate_*.deb
cd /usr/share/quorate
install -D -t /etc/quorate examples/servers/redis/fabric.yaml examples/servers/redis/serve
sed -i 's/^fabric: .*/fabric: shop/' /etc/quorate/fabric.yaml
echo 'sampling: {flows: [{name: votes, match: "dl_type=LEARN", one-in: 1111}]}' >>/etc/quorate/fabric.yaml
cp tools/systemd/quorate-server.service /etc/systemd/system
systemctl enable quorate-server
"""


class Systemd(unittest.TestCase):
    def setUp(self) -> None:
        run("mount", "-t", "tmpfs", "none", "/run")
        for name in ("tree", "upper", "work"):
            Path("/run", name).mkdir()
        run("mount", "-t", "overlay", "-o", "lowerdir=/,upperdir=/run/upper,workdir=/run/work", "none", TREE)
        # None of this machine's services and mounts may start in the container.
        for name in ("etc/systemd/system", "etc/init.d"):
            shutil.rmtree(TREE / name, ignore_errors=True)
            (TREE / name).mkdir()
        (TREE / "etc/fstab").write_text("")
        (TREE / "etc/machine-id").write_text(32 * "1" + "\n")
        run(ROOT / "quorate", "package", "--no-site", "--out", TREE)
        run("mount", "-t", "cgroup2", "none", "/sys/fs/cgroup")
        own = Path("/proc/self/cgroup").read_text().split("0::/")[-1].strip()
        self.group = Path(run("mktemp", "-d", "-p", Path("/sys/fs/cgroup", own), "quorate-XXXXXX").strip())
        self.addCleanup(run, "find", self.group, "-type", "d", "-delete")

    def boot(self) -> None:
        command = f"""echo 0 >$(mktemp -d -p {self.group})/cgroup.procs
            SYSTEMD_SECCOMP=0 exec systemd-nspawn -D {TREE} --boot --private-network --capability all --register no \
            --keep-unit --link-journal no --resolv-conf off --console read-only >>container.log 2>&1"""
        self.container = subprocess.Popen(["sh", "-c", command])
        self.addCleanup(self.shut_down)
        self.until(lambda: self.attempt("systemctl is-active multi-user.target").returncode == 0)

    def shut_down(self) -> None:
        self.container.terminate()
        self.container.wait()

    def attempt(self, script: str) -> subprocess.CompletedProcess[str]:
        enter = f'exec nsenter --all --target "$(pgrep -xP {self.container.pid} systemd)" sh -ec "$0"'
        path = {"PATH": os.environ["PATH"]}
        return subprocess.run(["sh", "-c", enter, script], capture_output=True, text=True, check=False, env=path)

    def journal(self) -> str:
        return self.attempt(f"journalctl -u {UNIT}").stdout or Path("container.log").read_text()

    def inside(self, script: str) -> str:
        done = self.attempt(script)
        assert done.returncode == 0, done.stdout + done.stderr + self.journal()
        return done.stdout.strip()

    def until(self, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + PATIENCE_SECONDS
        while not condition():
            assert time.monotonic() < deadline and self.container.poll() is None, self.journal()
            time.sleep(0.5)

    def shown(self, name: str) -> str:
        return self.inside(f"systemctl show --value -p {name} {UNIT}")

    def test_unit(self) -> None:
        self.boot()
        self.inside(INSTALL)
        self.inside(f"echo OPTIONS=--listen 99999 >/etc/quorate/options; ! systemctl start {UNIT}")
        self.assertEqual(self.shown("SubState"), "failed")

        self.inside(f"echo OPTIONS=--listen 6379 >/etc/quorate/options; systemctl start {UNIT}")
        self.assertEqual(self.inside("runuser -u nobody redis-cli incr count"), "1")

        main, watchdog = self.shown("MainPID"), self.inside("cat /run/quorate/shop/watchdog.pid")
        self.inside(f"kill -KILL {watchdog}")
        self.until(lambda: self.inside("cat /run/quorate/shop/watchdog.pid") != watchdog)
        self.assertEqual(self.shown("MainPID"), main)

        self.inside("sed s/1111/7777/ /etc/quorate/fabric.yaml >/new.yaml; quorate live reload /new.yaml")
        self.inside(f"systemctl restart {UNIT}; grep 7777 /run/quorate/shop/fabric.yaml")
        self.assertEqual(self.inside("redis-cli incr count"), "2")

        self.shut_down()
        self.boot()
        self.assertEqual(self.inside("redis-cli incr count"), "3")
        self.inside("quorate live stop")
        self.until(lambda: self.shown("ActiveState") == "inactive")


if __name__ == "__main__":
    unittest.main()
