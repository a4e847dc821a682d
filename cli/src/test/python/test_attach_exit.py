"""The exit code of `quorate attach`. AttachIT runs each test with an Open vSwitch of its own."""

import os
import unittest
from pathlib import Path

import test_attach


class Exit(test_attach.AtThePrompt):
    def test_persian_digits(self):
        """This is what Java makes of LANG=fa_IR.UTF-8, which sudo passes on."""
        os.environ["JAVA_TOOL_OPTIONS"] = "-Duser.language=fa -Duser.country=IR"
        attach = self.attach("--duration", "1s", "--workload", "kv:think=100ms")
        self.assertRegex(self.finish(attach, 0), r"history +linearizable")

    def test_a_fault_that_never_began(self):
        Path("late.yaml").write_text("faults: [{at: 10min, link-down: s1-s2, for: 1s}]")
        attach = self.attach("--faults", "late.yaml")
        self.assertIn("me 1 ok", self.ask("me 1 put x 5"))
        print("exit", file=self.mn.stdin, flush=True)
        self.assertIn("1 of 1 fault", self.finish(attach, 3))


if __name__ == "__main__":
    unittest.main()
