/* Init's care for the server's processes: those that end, hang, or run outside the order. */
#include <stdlib.h>
#include <sys/wait.h>

#include "bypass.h"
#include "calls.h"
#include "init.h"
#include "piped.h"
#include "scheduler.h"

/* A thread that keeps the turn for so long, without another call, is named. */
#define HANG (40 * SECOND)

/* A program that the library has not entered after so long never will be. */
#define LOADING_MAX (10 * SECOND)

/* A step waits so long for a program that runs outside the order. */
#define OUTSIDER_MAX (2 * SECOND)

/* A refused call is a likely cause of an end that follows within so many calls. */
enum { CALLS_AFTER_REFUSAL = 50 };

static int exit_status;

/* The status of a process that has failed while the server was asked to end. */
static int failed_end;

int status_of_command(void) {
  return exit_status;
}

int exit_status_of(int status) {
  return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

/* Waits for at most a span of real time; true if all of the process's threads have ended. */
static bool has_ended(const struct process *process, ns span) {
  long fd = KERNEL(pidfd_open, process->id);
  if (fd < 0) return fd == -ESRCH;
  bool is_over = events_of(fd, POLLIN, span);
  KERNEL(close, fd);
  return is_over;
}

/* --------------------------------------------------------------------------------------- ends */

/*
 * Collects the first process, and those whose parents have ended. SIGTERM ends a start script at
 * once, so only init learns whether the script's server could save its data.
 */
static void collect_children(void) {
  int status = 0;
  for (long id; (id = KERNEL(wait4, -1, &status, WNOHANG | __WALL)) > 0;) {
    if (shown_id(id) == FIRST_PROCESS) exit_status = exit_status_of(status);
    bool has_failed = status != 0 && exit_status_of(status) != 128 + SIGTERM;
    /* An end by SIGINT may count as orderly, so it must not hide another process's failure. */
    if (failed_end != 0 && exit_status_of(status) == 128 + SIGINT) continue;
    if (has_failed && KERNEL(access, ENDING, F_OK) == 0) failed_end = exit_status_of(status);
  }
}

/* A daemon leaves its socket to a child, and workers may each have a socket of their own. */
static void find_next_binder(void) {
  server->binder = NULL;
  EACH_PROCESS (each) {
    if (each->has_port && !server->binder) server->binder = each;
  }
  /* A program of the start script may only try the port, as `nginx -t` does. */
  if (!server->binder && server->is_starting) server->was_bound = false;
}

/* 0 if no signal has ended the process. The last field of /proc/PID/stat is the status of wait. */
static int fatal_signal_of(const struct process *process) {
  char line[1024];
  read_text(line, sizeof line, "/proc/%d/stat", process->id);
  const char *field = strrchr(line, ' ');
  if (!field) return 0;
  int status = 0;
  for (field++; *field >= '0' && *field <= '9'; field++) status = 10 * status + (*field - '0');
  return WTERMSIG(status);
}

/* A test must see the crash of a worker, also if the server goes on without that worker. */
static void note_crash(const struct process *process) {
  int number = fatal_signal_of(process);
  if (number == SIGSEGV || number == SIGABRT || number == SIGBUS || number == SIGILL ||
      number == SIGFPE)
    server->signs |= CRASHED;
}

static void bury(struct process *process) {
  if (server->has_failed) end_process(1);
  if (piped.folder && !server->is_starting) note_crash(process);
  /* The kernel sends SIGCHLD a moment after the end, under a lock that this call takes too. */
  collect_children();
  EACH_THREAD (each) {
    if (each->process == process) orphan_children_of(each);
  }
  leave_order(process);
  forget_readers(process, 0, UINT_MAX);
  process->is_used = false;
  if (process == server->binder) find_next_binder();
  EACH_PROCESS (each) {
    if (each->parent == process) each->parent = NULL;
    each->may_have_signals = true;
  }
  EACH_THREAD (each) {
    if (each->wait.for_children) wake(each);
  }
  recheck_shared_futexes();
  server->changes++;
}

void bury_processes(void) {
  EACH_PROCESS (each) {
    if (!each->is_ending) continue;
    while (!has_ended(each, NEVER)) continue;
    bury(each);
  }
}

bool await_outsiders(void) {
  EACH_PROCESS (each) {
    if (!each->is_outsider) continue;
    if (has_ended(each, each->is_overdue ? 0 : OUTSIDER_MAX)) {
      bury(each);
      return true;
    }
    if (each->is_overdue) continue;
    each->is_overdue = true;
    not_covered("a program outside the order that runs for more than two seconds");
    server->changes++;
    return true;
  }
  return false;
}

void end_if_empty(void) {
  EACH_PROCESS (each) return;
  if (exit_status != 0 && server->last_refusal.name[0] &&
      server->calls - server->last_refusal.calls <= CALLS_AFTER_REFUSAL) {
    give_up("it has ended with status %d after %s was refused%s", exit_status,
            server->last_refusal.name, advice_on_refusal());
  }
  end_process(failed_end ? failed_end : exit_status);
}

void forward_signals(void) {
  siginfo_t details;
  for (long number; (number = take_signal(ALL_SIGNALS, &details)) > 0;) {
    bool is_from_outside = shown_id(details.si_pid) <= WARDEN_PROCESS;
    if (!is_from_outside || number == SIGCHLD || number == SIGCONT || number == SIGPIPE) continue;
    if (is_stop_signal(number)) continue;
    KERNEL(kill, server->binder ? server->binder->id : real_id(-FIRST_PROCESS), number);
  }
}

/* -------------------------------------------------------------- a thread that keeps the turn */

/* False if the thread has passed the turn on meanwhile. */
static bool take_turn_from(struct thread *holder) {
  return atomic_compare_exchange_strong(&server->turn, &holder, &server->init);
}

/* A crash happens on all hosts alike. After a kill from outside, this copy is no longer one. */
static void notice_end(struct process *process, bool had_run) {
  if (server->has_failed) end_process(1);
  if ((!had_run || fatal_signal_of(process) == SIGKILL) && !process->is_ending) {
    say("process %d of the server was killed from outside, so the server ends",
        shown_id(process->id));
    end_process(128 + SIGKILL);
  }
  process->is_ending = true;
  server->needs_init = true;
}

static ns hang_limit(void) {
  return server->is_starting && !server->is_piped ? server->start_timeout : HANG;
}

/*
 * Tells the user that a thread of the server hangs. If a Java process such as the simulator drives
 * the server, ending the server is left to HangWatch.java.
 */
static void name_hang(const struct thread *holder) {
  const char *what = describe_thread(holder);
  long seconds = hang_limit() / SECOND;
  if (server->is_starting && !server->is_piped) {
    give_up("%s, and has done so for %ld s; --start-timeout raises that limit", what, seconds);
  }
  say("the server %s: %s, and has done so for %ld s",
      server->is_starting ? "has not started yet" : "hangs", what, seconds);
}

void watch_turn(ns waited) {
  static uint64_t changes;
  static ns stuck;
  struct thread *holder = server->turn;
  struct process *process = holder->process;
  if (!process) return;
  forward_signals();
  ns stuck_before = changes == server->changes ? stuck : 0;
  stuck = stuck_before + waited;
  changes = server->changes;
  if (has_ended(process, 0)) {
    if (take_turn_from(holder)) notice_end(process, server->is_turn_taken);
  } else if (process->is_loading && (process->is_unreachable || stuck > LOADING_MAX)) {
    /* execve removes the library's handler of SIGSYS, but Go sets one of its own. */
    bool has_left =
        !has_handler(process->id, SIGSYS) || program_of(process) != process->former_program;
    if (!has_left || !take_turn_from(holder)) return;
    if (!process->is_unreachable) not_covered("a program that does not load the library");
    leave_order(process);
    process->is_outsider = true;
    process->has_port = false;
    server->needs_init = true;
    server->changes++;
  } else if (stuck_before < hang_limit() && stuck >= hang_limit()) {
    name_hang(holder);
  }
}
