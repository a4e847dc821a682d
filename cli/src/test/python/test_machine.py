"""What a server sees of its machine, and of the command that started it. ServerMachineIT runs each test."""

import contextlib
import os
import shutil
import subprocess
import unittest
from pathlib import Path
from unittest import mock

import redis_fabric as fabric
from redis_fabric import RECIPE, Client
from test_images import SMALL_LOG, are_all_trimmed

SERVE = "examples/servers/redis/serve"


def complaints_of_up(*options: str) -> str:
    words = [fabric.ROOT / "quorate", "live", "up", RECIPE / "fabric.yaml", "--tcp", "--data", fabric.DATA, *options]
    return subprocess.run(words, capture_output=True, text=True, check=False).stderr


class Machine(unittest.TestCase):
    def setUp(self) -> None:
        fabric.prepare_machine()

    def tearDown(self) -> None:
        fabric.assert_none_differed()

    def test_other_variables_and_folder(self) -> None:
        """Redis shows its first working directory in INFO. The recipe's path depends on that directory too."""
        server = SERVE + " --dbfilename $COLOUR$SHADE && exit"  # It declares no data in files.
        with mock.patch.dict(os.environ, COLOUR="blue"):
            fabric.up(server=server)
        self.assertIn(f"executable:{Path.cwd()}/", Client()("INFO", "server"))
        fabric.live("stop")
        with mock.patch.dict(os.environ, COLOUR="red", SHADE="dark"), contextlib.chdir(fabric.ROOT):
            with self.assertRaisesRegex(AssertionError, r"\$COLOUR, \$SHADE: changed"):
                fabric.up(server=server)
            fabric.up("--former-versions", server=server)
        self.assertEqual(Client()("CONFIG", "GET", "dbfilename"), "dbfilename blue")

    def test_removed_folder(self) -> None:
        """Each start is in a new copy of the recipe, as after an upgrade of Quorate."""
        for starts, mode in enumerate((0o755, 0o700, 0o750), 1):
            folder = shutil.copytree(RECIPE, Path(f"download{starts}"))
            folder.chmod(mode)
            with contextlib.chdir(folder):
                fabric.up(*SMALL_LOG, "--former-versions", server="./serve && exit")
            redis = Client()
            self.assertEqual(redis("INCR", "starts"), str(starts))
            former = fabric.images("h1")
            redis.fill_log_until(lambda former=former: are_all_trimmed() and not any(map(Path.exists, former)))
            fabric.live("stop")
            shutil.rmtree(folder)

    def test_letters_outside_ascii(self) -> None:
        folder = shutil.copytree(RECIPE, Path("büro"))
        for starts, locale in enumerate(("C.UTF-8", "C"), 1):
            with mock.patch.dict(os.environ, LC_ALL=locale), contextlib.chdir(folder):
                fabric.up("--files", ".", server="./serve --requirepass 'señal' && exit")
            redis = Client()
            self.assertEqual((redis("AUTH", "señal"), redis("INCR", "starts")), ("OK", str(starts)))
            fabric.live("stop")

    def test_failed_first_start(self) -> None:
        """A variable that was wrong can still be corrected."""
        server = f"sleep ${{PAUSE:-9999}}; {RECIPE}/serve"
        self.assertRegex(complaints_of_up("--server", server, "--start-timeout", "2s"), " 2 s.*--start-timeout")
        with mock.patch.dict(os.environ, PAUSE="0"):
            fabric.up(server=server)
        self.assertEqual(Client()("PING"), "PONG")

    def test_other_kernel(self) -> None:
        """With the personality that setarch gives it, Linux reports the version 2.6."""
        facts = []
        for option in ("", "--uname-2.6"):
            Path("option").write_text(option)
            fabric.up("--former-versions", server=f"exec setarch x86_64 $(cat option) {RECIPE}/serve")
            facts.append([line for line in Client()("INFO").splitlines() if line.startswith("os:")])
            fabric.live("stop")
        self.assertEqual(facts[0][0], facts[1][0])

    def test_old_kernel(self) -> None:
        with mock.patch.dict(os.environ, JAVA_TOOL_OPTIONS="-Dos.version=5.10.0"):
            self.assertRegex(complaints_of_up("--server", SERVE), "cannot be confined .* --revision 1")
            complaints_of_up("--server", SERVE, "--revision", "1")
        self.assertEqual(Client()("PING"), "PONG")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
