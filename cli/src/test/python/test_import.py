"""Attaches to a Mininet of the same words that ImportIT gives to `quorate import`."""

import subprocess
import sys

from test_attach import LAUNCHER

out, *words = sys.argv[1:]
switch = "ovs,datapath=user,failMode=standalone,stp=" + str(int("torus" in str(words) or "--custom" in words))
mn = subprocess.Popen(
    ["mn", "--switch", switch, "--controller", "none", *words],
    stdin=subprocess.PIPE,
    stdout=subprocess.PIPE,
    stderr=subprocess.STDOUT,
    text=True,
)
try:
    next(line for line in mn.stdout if "Starting CLI" in line)
    subprocess.run([LAUNCHER, "attach", "--mininet", "--duration=1s", "--out", out], check=True)
finally:
    mn.communicate("exit\n")
