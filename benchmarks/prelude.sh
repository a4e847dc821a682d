# shellcheck shell=bash
# Gives a benchmark's script a network, processes and a folder of its own, and functions for its figures.
set -euo pipefail
shopt -s inherit_errexit
[ $$ = 1 ] || exec unshare --net --mount --pid --fork --kill-child --mount-proc "$BASH" "$0" "$@"
root=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d "${TMPDIR:-/var/tmp}/quorate-benchmark.XXXXXX")
trap '"$root/quorate" live down --delete-data $(ls /run/quorate 2>/dev/null) &>/dev/null; rm -rf "$work"' EXIT
chmod 755 "$work"
cd "$work"
mount -t tmpfs -o mode=755 none /run
mkdir -p /var/lib/quorate
mount -t tmpfs -o mode=755 none /var/lib/quorate
ip link set lo up
unset QUORATE_RUN
export LC_NUMERIC=C

# Prints the median of the input's lines, and their range.
median() { # FORMAT
  sort -g | awk -v f="$1" '{ v[NR] = $1 } END { printf f " (" f " – " f ")", (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2, v[1], v[NR] }'
}

# Runs two commands in turn, each of which prints a rate. Prints a table's row with both rates and their ratio.
compare() { # TITLE COMMAND OTHER
  local one other
  for _ in $(seq "${ROUNDS:-5}"); do
    one=$($2)
    other=$($3)
    echo "${one:?} ${other:?}"
  done >readings
  echo "| $1 | $(cut -d' ' -f1 readings | median %.0f) | $(cut -d' ' -f2 readings | median %.0f) | $(awk '{ print $1 / $2 }' readings | median %.3g) |"
}

# Reads the output of redis-benchmark --csv.
redis_rate() {
  tail -n 1 | cut -d'"' -f4
}

# A fabric with fewer hosts would be faster.
require_all_hosts() {
  "$root/quorate" live status >hosts
  [ "$(grep -c '1 of 1 host in step' hosts)" = 3 ] || { cat hosts >&2 && false; }
}
