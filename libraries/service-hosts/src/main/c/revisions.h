/*
 * The revisions of the library's behaviour. Replaying a log rebuilds a server only if the library
 * behaves as it did when the log was written. So this table lists each change that a working server
 * could notice, and the code tests has(CHANGE) to choose the old or the new behaviour.
 * Revision.java has the revision numbers.
 */
#pragma once

/* Revision 1 is another design, and has a folder of its own. */
enum { OLDEST_REVISION = 2, NEWEST_REVISION = 3 };

/* Each value is the first revision that has the change. */
enum change {
  FIXED_MACHINE = 3,     /* all hosts report the same kernel and memory, and no cgroups */
  FIXED_LIMITS = 3,      /* the server starts with fixed resource limits */
  FIXED_ENVIRONMENT = 3, /* variables are sorted; session, signals and umask are not inherited */
  FIXED_ADDRESSES = 3,  /* neither personality(2) nor the size of the environment moves the stack */
  OWN_TMP = 3,          /* the server's writes below /tmp go to a private folder */
  WORLD_FROM_RUN = 3,   /* without namespaces, a path relative to /run finds $SERVER_DIR */
  STATIC_AND_GO = 3,    /* static programs and Go programs run deterministically */
  MPTCP_AS_TCP = 3,     /* a server that asks for Multipath TCP gets plain TCP */
  CHECKED_OPTIONS = 3,  /* socket options and control messages are honoured or refused */
  ANY_AFFINITY = 3,     /* the server may pin itself to any processor */
  EARLY_UNSHARE = 3,    /* a start script may ask for new PID and IPC namespaces */
  PROFILING_TIMERS = 3, /* ITIMER_PROF and ITIMER_VIRTUAL run on simulated CPU time */
  SECCOMP_ADVICE = 3,   /* the error about a seccomp filter suggests --ignore-seccomp */
  FAILURE_ENDS_ALL = 3, /* if the library fails in one process, the whole server ends */
  PARKED_WAITS = 3,     /* long-idle threads are polled together, after all other threads */
  LONG_ENTRIES = 3,     /* the server tells the switch that it accepts long, checksummed input */
};
