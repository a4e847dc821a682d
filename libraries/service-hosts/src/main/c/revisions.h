/*
 * What a server sees under this library is a stored format, because a log rebuilds its server only
 * while that stays the same. So each change that a working server could notice has a line in this
 * table, and the code asks has(CHANGE) where the behaviour differs. Revision.java has the numbers.
 */
#pragma once

/* Revision 1 is another design, and has a folder of its own. */
enum { OLDEST_REVISION = 2, NEWEST_REVISION = 3 };

/* Each value is the first revision that has the change. */
enum change {
  FIXED_MACHINE = 3,     /* one kernel version and memory size, and no control groups */
  FIXED_LIMITS = 3,      /* resource limits do not come from the caller */
  FIXED_ENVIRONMENT = 3, /* sorted variables; no session, signals or umask of the caller */
  FIXED_ADDRESSES = 3,  /* neither personality(2) nor the size of the environment moves the stack */
  OWN_TMP = 3,          /* what the server writes below /tmp is its own */
  WORLD_FROM_RUN = 3,   /* without namespaces, a path relative to /run finds $SERVER_DIR */
  STATIC_AND_GO = 3,    /* static programs and Go programs run deterministically */
  MPTCP_AS_TCP = 3,     /* a socket of Multipath TCP is a socket of TCP */
  CHECKED_OPTIONS = 3,  /* socket options and control messages are honoured or refused */
  ANY_AFFINITY = 3,     /* the server may pin itself to any processor */
  EARLY_UNSHARE = 3,    /* a start script may ask for new PID and IPC namespaces */
  PROFILING_TIMERS = 3, /* ITIMER_PROF and ITIMER_VIRTUAL follow the shown processor time */
  SECCOMP_ADVICE = 3,   /* the refusal of seccomp names --ignore-seccomp */
  FAILURE_ENDS_ALL = 3, /* if the library fails in one process, the whole server ends */
  PARKED_WAITS = 3,     /* threads that have waited through a whole step go on after the others */
  LONG_ENTRIES = 3,     /* data segments say that the server checks long steps */
};
