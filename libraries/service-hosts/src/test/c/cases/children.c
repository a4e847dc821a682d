/* Children that end, or get signals, in unusual ways. */

#include <sched.h>
#include <sys/prctl.h>

#include "cases.h"

#define STATIC_PROGRAM "/sbin/ldconfig"

/* The static program prints its version into a file. */
static pid_t start_static_program(bool by_descriptor) {
  IN_CHILD(child) {
    char *arguments[] = {"ldconfig", "--version", NULL};
    MUST(dup2(file_with("version", ""), STDOUT_FILENO));
    if (by_descriptor) {
      fexecve(open(STATIC_PROGRAM, O_RDONLY), arguments, environ);
    }
    execv(STATIC_PROGRAM, arguments);
  }
  return child;
}

CASE(static_program) {
  show_end(start_static_program(false));
  WAITS(nap());
}

CASE(static_program_by_its_descriptor) {
  show_end(start_static_program(true));
}

CASE(static_program_is_polled) {
  for (int i = 0; i < 10; i++) {
    pid_t child = start_static_program(false);
    int polls = 0;
    while (MUST(waitpid(child, NULL, WNOHANG)) == 0) {
      polls++;
      sched_yield();
    }
    RAW(polls);
  }
  SHOW(wait(NULL));
}

/* The orphan has the last writing end of a pipe. Each host must see that close at one place. */
static void orphan_is_killed(void) {
  int ready[2];
  int alive[2];
  MUST(pipe(ready));
  MUST(pipe2(alive, O_NONBLOCK));
  IN_CHILD(parent) {
    IN_CHILD(orphan) {
      MUST(prctl(PR_SET_PDEATHSIG, SIGKILL));
      put(ready[1], "x");
      pause();
    }
    MUST(read(ready[0], &(char){0}, 1));
  }
  close(alive[1]);
  show_end(parent);
  RAW(read(alive[0], &(char){0}, 1));
  await_events(alive[0], POLLIN);
  show_read(alive[0]);
}

CASE(orphan_is_killed_with_its_parent) {
  for (int i = 0; i < 5; i++) {
    orphan_is_killed();
  }
}

CASE(sigio_for_another_process) {
  int ends[2];
  MUST(pipe(ends));
  block(SIGIO);
  IN_CHILD(child) {
    SHOW(sigwaitinfo(only(SIGIO), NULL));
  }
  nap();
  MUST(fcntl(ends[0], F_SETOWN, child));
  MUST(fcntl(ends[0], F_SETFL, O_ASYNC));
  put(ends[1], "x");
  show_end(child);
}

CASE(stop_signal_of_a_terminal) {
  IN_CHILD(child) {
    pause();
  }
  SHOW(kill(child, SIGTSTP));
  MUST(kill(child, SIGKILL));
  show_end(child);
}
