/*
 * The deterministic scheduler. Only one thread of the server runs at a time: that thread has the
 * "turn". A thread gives the turn up only where the kernel would make it wait, so threads run in
 * the same order on every host. When no thread can run, the server is "at rest". The turn then goes
 * to the server's init process (PID 1 of its namespace, see init.c), which gives the server its
 * next timer or request.
 *
 * A system call that would block is tried without blocking; the thread then calls `await`, and
 * tries again. A futex, a signal or a timer wakes its thread directly. But only the kernel knows
 * when a file descriptor becomes ready. So every system call counts as a "change", and after a
 * change the descriptors of each waiting thread are polled (a "look") before the server may rest. A
 * poll that finds nothing has no effect, so extra polls do not disturb the order. Threads that have
 * been idle for a whole step share one poll (parked.c).
 *
 * One step of a server whose thread A reads requests, and whose thread B answers them:
 *
 *   turn   does                                              then the turn goes to
 *   init   writes the request to the connection: a change    A, whose epoll_wait needs a look
 *   A      reads the request, wakes B's futex, waits again   B, which can run
 *   B      writes the answer, waits for its futex            B itself, to look for A
 *   B      wakes A to try again                              A
 *   A      finds nothing, and waits again: no change         init, since nothing needs a look
 *   init   reads the answer, and reports it to the switch
 */
#include "scheduler.h"

#include <linux/futex.h>
#include <sys/prctl.h>

enum { POLLED_MAX = 4096 };

/* Init checks a thread that keeps the turn after this time, and then ever more rarely. */
#define WATCH_MIN (2 * MS)
#define WATCH_MAX (100 * MS)

struct server *server;

void wake(struct thread *thread) {
  if (thread->can_run) return;
  unpark(thread);
  thread->can_run = true;
  thread->ticket = ++server->tickets;
}

void time_out(struct thread *thread) {
  thread->has_timed_out = true;
  wake(thread);
}

static bool has_timer(const struct thread *thread) {
  return !thread->can_run && !thread->wait.is_pause;
}

ns next_timer(void) {
  ns first = NEVER;
  EACH_THREAD (each) {
    if (has_timer(each)) first = MIN(first, each->wait.until);
  }
  EACH_TIMER (each) first = MIN(first, each->due);
  return first;
}

/* False if no wait is due. */
static bool end_due_waits(void) {
  bool has_ended = false;
  EACH_THREAD (each) {
    if (!has_timer(each) || each->wait.until > server->now) continue;
    time_out(each);
    has_ended = true;
  }
  return has_ended;
}

void advance(ns time) {
  server->now = MAX(server->now, time);
  end_due_waits();
  fire_timers();
}

/* -------------------------------------------------------------------------------------- looks */

static bool wait_needs_look(const struct thread *thread) {
  bool is_watched = thread->wait.count > 0 || thread->wait.retries;
  return is_watched && !thread->is_parked && !thread->can_run && thread->looked != server->changes;
}

static bool signals_need_look(const struct process *process) {
  return process->may_have_signals ||
         (process->gets_io_signals && process->looked != server->changes);
}

/* Wakes the threads of the calling process whose waits may be over. */
static void look(void) {
  static struct pollfd fds[POLLED_MAX];
  static struct thread *owners[POLLED_MAX];
  struct process *process = ME->process;
  if (signals_need_look(process)) look_for_signals();
  nfds_t count = 0;
  EACH_THREAD (each) {
    if (each->process != process || !wait_needs_look(each)) continue;
    each->looked = server->changes;
    if (each->wait.retries || each->wait.count > POLLED_MAX - count) {
      wake(each);
      continue;
    }
    for (nfds_t i = 0; i < each->wait.count; i++) {
      owners[count] = each;
      fds[count++] = each->wait.fds[i];
    }
  }
  if (count == 0) return;
  /* If the only waiter is the caller, its own attempt is as cheap as a poll. */
  bool is_own = owners[0] == ME && owners[count - 1] == ME;
  bool wakes_all = is_own || real_poll(fds, count, 0) < 0;
  for (nfds_t i = 0; i < count; i++) {
    if (wakes_all || fds[i].revents) wake(owners[i]);
  }
}

/*
 * A thread whose process must look, by preference the calling process; null if none must. Any
 * thread of a process finds the same. The last caller probably runs next, which spares a switch.
 */
static struct thread *next_looker(void) {
  struct thread *found = NULL;
  EACH_THREAD (each) {
    if (!wait_needs_look(each) && !signals_need_look(each->process)) continue;
    if (each->process == ME->process) return ME;
    if (!found || (each == server->last_caller && each->process == found->process)) found = each;
  }
  return found;
}

/* ----------------------------------------------------------------------------------- the turn */

/* The thread that has been able to run for longest. A process gets its expirations before that. */
static struct thread *next_runner(void) {
  struct thread *first = NULL;
  EACH_THREAD (each) {
    if (each->process->has_expirations) return each;
    if (each->can_run && (!first || each->ticket < first->ticket)) first = each;
  }
  return first;
}

/* Who gets the turn next. A wait whose time is already up ends only when all others wait too. */
static struct thread *choose(void) {
  while (!server->needs_init) {
    if (ME->process && ME->process->has_expirations) deliver_expirations();
    if (server->loans.have_ended && ME->process) break;
    if (server->loans.have_ended) close_ended_loans();
    struct thread *next = next_runner();
    if (next) return next;
    next = next_looker();
    if (next == ME) {
      look();
    } else if (!next && (next = next_sweeper()) == ME) {
      sweep();
    } else if (next) {
      return next;
    } else if (!end_due_waits()) {
      break;
    }
  }
  return &server->init;
}

void give_turn(struct thread *to) {
  server->is_turn_taken = false;
  server->turn = to;
  to->bell++;
  KERNEL(futex, &to->bell, FUTEX_WAKE, 1);
}

static void await_turn(struct thread *self) {
  ns patience = WATCH_MIN;
  for (int rung = self->bell; server->turn != self; rung = self->bell) {
    struct timespec limit = timespec_of(patience);
    bool watches = self == &server->init;
    if (KERNEL(futex, &self->bell, FUTEX_WAIT, rung, watches ? &limit : NULL) == -ETIMEDOUT) {
      watch_turn(patience);
      patience = MIN(2 * patience, WATCH_MAX);
    }
  }
  server->is_turn_taken = true;
  if (!self->process) return;
  if (self->process->ending_thread) await_ended_thread();
  if (self->restores != server->restores) resume_after_restore();
}

void pass_turn(void) {
  struct thread *self = ME;
  for (struct thread *next = choose(); next != self; next = choose()) {
    give_turn(next);
    await_turn(self);
  }
  ASSERT(ME == self && (self->can_run || self == &server->init));
}

void await_first_turn(struct thread *self) {
  await_turn(self);
  ASSERT(self->id == KERNEL(gettid));
  pass_turn();
}

void call_init(void) {
  server->needs_init = true;
  pass_turn();
}

bool await_quietly(struct wait wait) {
  struct thread *self = ME;
  ASSERT(self->can_run && self->call);
  if (self->dies_with_parent) {
    int number = 0; /* A change of the user cancels the request. */
    KERNEL(prctl, PR_GET_PDEATHSIG, &number);
    self->dies_with_parent = number == SIGKILL;
  }
  self->wait = wait;
  publish_wait(self);
  self->looked = server->changes;
  self->can_run = false;
  self->has_timed_out = false;
  pass_turn();
  return self->has_timed_out;
}

long await(struct wait wait) {
  long result = interruption();
  if (result) return result;
  bool is_poll = wait.until <= server->now;
  if (!is_poll) ME->effort = (struct effort){0};
  if (!await_quietly(wait)) return interruption();
  ME->effort.polls += is_poll;
  return -ETIMEDOUT;
}
