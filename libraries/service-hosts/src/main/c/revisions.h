/*
 * The revisions of the preloaded library's behaviour. Replaying a log rebuilds a server only if the
 * library behaves as it did when the log was written. So this file lists each change that a working
 * server could notice, and the code tests has(CHANGE) to choose the old or the new behaviour.
 * Revision.java has the revision numbers.
 */
#pragma once

/*
 * The range of revisions (versions of the preloaded library's behaviour) that this code can run.
 * Logs of revision 1 are run by the separate code in the folder revision1.
 */
enum { OLDEST_REVISION = 2, NEWEST_REVISION = 6 };

/*
 * Each constant names a change in the preloaded library's behaviour. The constant's value is the
 * number of the first revision of the library that has the change.
 */
enum change {
  /* The server sees the same kernel version and memory size on all hosts, and no cgroups. */
  FIXED_MACHINE = 3,
  /* The server starts with the same resource limits (rlimits) on all hosts. */
  FIXED_LIMITS = 3,
  /*
   * The server's environment variables are sorted. The server does not inherit the variables of the
   * user's login session, the signal settings or the umask.
   */
  FIXED_ENVIRONMENT = 3,
  /*
   * The server's stack has the same address on all hosts, whatever the size of the environment and
   * the flags of personality(2).
   */
  FIXED_ADDRESSES = 3,
  /* The server's writes below /tmp go to a private folder, which other replicas do not see. */
  OWN_TMP = 3,
  /*
   * A server that runs without namespaces can reach its data folder, $SERVER_DIR, through a path
   * that is relative to /run.
   */
  WORLD_FROM_RUN = 3,
  /* Statically linked programs and Go programs can run in deterministic mode. */
  STATIC_AND_GO = 3,
  /* A server that asks for a Multipath TCP socket gets a plain TCP socket. */
  MPTCP_AS_TCP = 3,
  /*
   * A socket option or control message (cmsg) that deterministic mode does not support fails with
   * an error, and is not silently ignored.
   */
  CHECKED_OPTIONS = 3,
  /* The server may pin itself to any processor with sched_setaffinity. */
  ANY_AFFINITY = 3,
  /*
   * If the server's start script asks unshare(2) for a new PID or IPC namespace, the request is
   * ignored instead of refused.
   */
  EARLY_UNSHARE = 3,
  /* The server's timers ITIMER_PROF and ITIMER_VIRTUAL run on simulated CPU time. */
  PROFILING_TIMERS = 3,
  /*
   * When a server fails to install a seccomp filter, Quorate's message suggests --ignore-seccomp.
   */
  SECCOMP_ADVICE = 3,
  /* A fatal error of the preloaded library in one process ends all processes of the server. */
  FAILURE_ENDS_ALL = 3,
  /*
   * Threads that have been blocked on file descriptors for a whole step are checked in one combined
   * poll, after all other threads. That changes the order in which the server's threads run.
   */
  PARKED_WAITS = 3,
  /*
   * The preloaded library tells the switch that the switch may send log entries that are longer
   * than one packet, protected by a checksum.
   */
  LONG_ENTRIES = 3,
  /* A folder in /tmp that has the working directory, or that the command names, is not private. */
  NAMED_TMP = 4,
  /* The server starts with the umask and the limits that $QUORATE_LIMITS gives. */
  GIVEN_LIMITS = 4,
  /* A static program is read into memory and not mapped, so its file may be overwritten. */
  STATIC_IN_MEMORY = 4,
  /* The recipes keep their servers' own durability. Before, the file OLDER_LOG turns it off. */
  DURABLE_RECIPES = 4,
  /*
   * The server can write only in its own folders. All its changes in /tmp are private, also in a
   * named folder and with --save.
   */
  CONFINED = 5,
  /* The server finds the temporary files that the server before the restart has left. */
  KEPT_TMP = 5,
  /* mkstemp and mkdtemp draw their names. The C library derives them from a stack address. */
  DRAWN_NAMES = 5,
  /* The recipes have secret passwords, and give up root. Before, OPEN_LOG prevents that. */
  PRIVATE_RECIPES = 5,
  /* The server's changes in its working folder are private. Before, they fail. */
  OWN_WORKING_FOLDER = 6,
};
