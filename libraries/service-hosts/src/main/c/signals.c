/*
 * Signals. The kernel keeps and delivers them, but a thread blocks all of them while it is in the
 * library. So a handler runs only when its thread returns from a call, and therefore has the turn.
 *
 * The library needs SIGSYS and SIGSEGV for its traps. The server is shown the actions and the mask
 * that it has set for these two, and its handlers get all that is not a trap.
 */
#include "calls.h"
#include "init.h"
#include "piped.h"
#include "scheduler.h"

enum { HAS_RESTORER = 0x04000000, SIGNALS_MAX = 64 };

#define UNBLOCKABLE (SIGNAL_BIT(SIGKILL) | SIGNAL_BIT(SIGSTOP))

/* A stopped process would keep the turn, so a waiting thread also drops the signals that stop. */
#define IGNORED_BY_DEFAULT                                                                 \
  (SIGNAL_BIT(SIGCHLD) | SIGNAL_BIT(SIGCONT) | SIGNAL_BIT(SIGURG) | SIGNAL_BIT(SIGWINCH) | \
   SIGNAL_BIT(SIGTSTP) | SIGNAL_BIT(SIGTTIN) | SIGNAL_BIT(SIGTTOU))

/* ------------------------------------------------------------------------------------ actions */

static long change_action(int number, const struct action *wanted, struct action *former) {
  return KERNEL(rt_sigaction, number, wanted, former, sizeof(signal_set));
}

static struct action *hidden_action(int number) {
  return &ME->process->hidden_actions[number == SIGSEGV];
}

/* The library's handler of faults runs on the stack, and with the mask, that the server's would. */
static void handle_faults(void) {
  const struct action *hidden = hidden_action(SIGSEGV);
  unsigned long flags = hidden->flags & (SA_ONSTACK | SA_NODEFER | SA_RESTART);
  struct action own = {on_fault, flags | SA_SIGINFO | HAS_RESTORER, return_from_signal,
                       hidden->mask & ~LIBRARY_SIGNALS};
  must(change_action(SIGSEGV, &own, NULL), "handle SIGSEGV");
}

/* Only a pause of the host stops a child, and the server must not notice that. */
static long change_action_of_children(const struct action *wanted, struct action *former) {
  struct action real = {0};
  change_action(SIGCHLD, NULL, &real);
  struct action shown = real;
  if (ME->process->asks_for_stops) shown.flags &= ~SA_NOCLDSTOP;
  if (wanted) {
    ME->process->asks_for_stops = !(wanted->flags & SA_NOCLDSTOP);
    real = (struct action){wanted->handler, wanted->flags | SA_NOCLDSTOP, wanted->restorer,
                           wanted->mask & ~LIBRARY_SIGNALS};
    change_action(SIGCHLD, &real, NULL);
  }
  if (former) *former = shown;
  return 0;
}

static void handle_calls(unsigned long flags) {
  struct action own = {on_system_call, flags | SA_SIGINFO | HAS_RESTORER, return_from_signal,
                       ALL_SIGNALS};
  must(change_action(SIGSYS, &own, NULL), "handle SIGSYS");
}

static bool runs_go;

/*
 * Detects a Go program by its SIGURG handler, which blocks all signals; that also works for
 * stripped programs and Go libraries. A goroutine's stack is too small for the preloaded library,
 * so Go's system calls are then handled on the large signal stack that Go gives each thread.
 */
static void notice_go(int number, const struct action *action) {
  enum { FIRST_SIGNALS = INT_MAX };
  if (!has(STATIC_AND_GO) || number != SIGURG || !(action->flags & SA_ONSTACK)) return;
  if ((action->mask & FIRST_SIGNALS) != FIRST_SIGNALS) return;
  runs_go = true;
  handle_calls(SA_ONSTACK);
}

void take_library_signals(void) {
  struct action of_children = {0};
  memset(ME->process->hidden_actions, 0, sizeof ME->process->hidden_actions);
  handle_calls(0);
  handle_faults();
  change_action(SIGCHLD, NULL, &of_children);
  change_action_of_children(&of_children, NULL);
}

void run_hidden_action(int number, siginfo_t *details, void *context) {
  struct action action = *hidden_action(number);
  bool is_sent = details->si_code <= 0;
  if (action.handler == SIG_IGN && is_sent) return;
  if (action.handler == SIG_DFL || action.handler == SIG_IGN) {
    prepare_robust_mutexes(ME->process);
    change_action(number, &(struct action){0}, NULL);
    KERNEL(tkill, ME->id, number);
    return;
  }
  if (action.flags & SA_RESETHAND) hidden_action(number)->handler = SIG_DFL;
  ((void (*)(int, siginfo_t *, void *))action.handler)(number, details, context);
}

long on_rt_sigaction(int number, const struct action *wanted, struct action *former, size_t bytes) {
  if (bytes != sizeof(signal_set) || number < 1 || number > SIGNALS_MAX) return -EINVAL;
  if (number == SIGCHLD) return change_action_of_children(wanted, former);
  struct action action = {0};
  if (wanted) action = *wanted;
  notice_go(number, &action);
  if (SIGNAL_BIT(number) & LIBRARY_SIGNALS) {
    if (former) *former = *hidden_action(number);
    if (wanted) *hidden_action(number) = action;
    if (wanted && number == SIGSEGV) handle_faults();
    return 0;
  }
  action.mask &= ~LIBRARY_SIGNALS;
  return change_action(number, wanted ? &action : NULL, former);
}

/* -------------------------------------------------------------------------------------- masks */

/* The return from the trap sets the mask and the signal stack, so these two change its context. */
long on_rt_sigprocmask(int how, const signal_set *wanted, signal_set *former, size_t bytes) {
  signal_set before = ME->call->mask;
  signal_set mask = before;
  if (bytes != sizeof mask || (wanted && (how < SIG_BLOCK || how > SIG_SETMASK))) return -EINVAL;
  if (wanted && how == SIG_BLOCK) mask |= *wanted;
  if (wanted && how == SIG_UNBLOCK) mask &= ~*wanted;
  if (wanted && how == SIG_SETMASK) mask = *wanted;
  if (former) *former = before;
  *mask_of(ME->call->context) = mask & ~LIBRARY_SIGNALS & ~UNBLOCKABLE;
  ME->hidden_mask = mask & LIBRARY_SIGNALS;
  return 0;
}

/*
 * Handles sigaltstack. Linux refuses to change a signal stack that is in use, and this handler may
 * itself run on that stack. So the call is made with the stack pointer of the server's own code.
 */
long on_sigaltstack(const stack_t *wanted, stack_t *former) {
  long error = change_signal_stack(wanted, former, callers_stack());
  if (!error && wanted) change_signal_stack(NULL, &ME->call->context->uc_stack, callers_stack());
  return error;
}

long wait_with_mask(const signal_set *mask, size_t bytes) {
  if (!mask) return 0;
  if (bytes != sizeof *mask) return -EINVAL;
  ME->call->mask = *mask;
  ME->may_have_signals = true;
  return 0;
}

void run_handlers(signal_set mask) {
  set_signal_mask(mask & ~LIBRARY_SIGNALS);
  set_signal_mask(ALL_SIGNALS);
}

/* ----------------------------------------------------------------------------------- delivery */

/* An operator may stop and continue the server's processes, and only on one host. */
signal_set pending_signals(void) {
  signal_set pending = 0;
  siginfo_t details;
  KERNEL(rt_sigpending, &pending, sizeof pending);
  if (!(pending & SIGNAL_BIT(SIGCONT)) || take_signal(SIGNAL_BIT(SIGCONT), &details) < 0) {
    return pending;
  }
  if (shown_id(details.si_pid) == 0) return pending & ~SIGNAL_BIT(SIGCONT);
  KERNEL(kill, ME->process->id, SIGCONT);
  return pending;
}

static void alert(struct thread *thread) {
  thread->may_have_signals = true;
  wake(thread);
}

void look_for_signals(void) {
  struct process *process = ME->process;
  process->may_have_signals = false;
  process->looked = server->changes;
  if (!pending_signals()) return;
  renew_signal_events();
  EACH_THREAD (each) {
    if (each->process == process) alert(each);
  }
}

long interruption(void) {
  if (!ME->may_have_signals) return 0;
  ME->may_have_signals = false;
  for (signal_set left = pending_signals() & ~ME->call->mask; left; left &= left - 1) {
    int number = __builtin_ctzl(left) + 1;
    struct action action = {0};
    change_action(number, NULL, &action);
    if (action.handler == SIG_IGN ||
        (action.handler == SIG_DFL && SIGNAL_BIT(number) & IGNORED_BY_DEFAULT)) {
      take_signal(SIGNAL_BIT(number), NULL);
      continue;
    }
    ME->call->is_interrupted = true;
    return action.flags & SA_RESTART ? -RESTART : -EINTR;
  }
  return 0;
}

long on_pause(void) {
  long result = 0;
  while (result == 0) result = await((struct wait){.until = NEVER});
  return -EINTR;
}

long on_rt_sigsuspend(const signal_set *mask, size_t bytes) {
  long error = wait_with_mask(mask, bytes);
  return error ? error : on_pause();
}

long on_rt_sigtimedwait(const signal_set *set, siginfo_t *details, const struct timespec *span,
                        size_t bytes) {
  if (bytes != sizeof *set || !is_valid(span)) return -EINVAL;
  struct wait wait = {.until = after(ns_of(span))};
  ME->call->mask |= *set;
  while (true) {
    long result = take_signal(*set, details);
    if (result != -EAGAIN) return result;
    result = await(wait);
    if (result) return result == -ETIMEDOUT ? -EAGAIN : -EINTR;
  }
}

/* ------------------------------------------------------------------------------------ sending */

void notice_signal(struct process *process, pid_t thread) {
  if (!thread) process->may_have_signals = true;
  EACH_THREAD (each) {
    if (each->process == process && each->id == thread) alert(each);
  }
}

bool is_stop_signal(int number) {
  return number == SIGSTOP || number == SIGTSTP || number == SIGTTIN || number == SIGTTOU;
}

/* Finds the server's process with this PID; null if there is none, as for a process group's id. */
static const struct process *process_with_id(pid_t id) {
  EACH_PROCESS (each) {
    if (id > 0 && each->id == id) return each;
  }
  return NULL;
}

/* True if kill(2) with this id reaches the process. */
static bool is_meant(const struct process *process, pid_t id) {
  if (id > 0) return KERNEL(tgkill, process->id, id) == 0;
  if (id == -1) return process != ME->process;
  return KERNEL(getpgid, process->id) == (id == 0 ? KERNEL(getpgid) : -id);
}

/* Makes the caller's call, which sends a signal to processes as kill(2) names them. */
static long send_signal(pid_t id, pid_t thread, int number) {
  if (number == SIGKILL && (id == -1 || shown_id(id) == INIT_PROCESS))
    return refuse("SIGKILL to init", EPERM);
  EACH_PROCESS (each) {
    if (is_stop_signal(number) && is_meant(each, id) && !has_handler(each->id, number)) {
      return refuse("a signal that stops a process", EPERM);
    }
  }
  const struct process *only = process_with_id(id);
  EACH_PROCESS (each) {
    if (only && each != only) continue;
    if (!number || !is_meant(each, id) || KERNEL(kill, each->id) < 0) continue;
    if (number == SIGKILL) unpark_process(each);
    each->is_ending |= number == SIGKILL;
    if (number == SIGKILL) prepare_robust_mutexes(each);
    notice_signal(each, thread);
  }
  long result = forward();
  if (number == SIGKILL) call_init();
  return result;
}

long on_kill(pid_t id, int number) {
  return send_signal(id, 0, number);
}

long on_tgkill(pid_t id, pid_t thread, int number) {
  long error = KERNEL(tgkill, id, thread);
  return error ? error : send_signal(id, thread, number);
}

/*
 * pidfd_send_signal is not supported, and fails with ENOSYS. The user gets no warning for a Go
 * program, because Go makes the call only to test whether the kernel has it.
 */
long on_pidfd_send_signal(void) {
  return runs_go ? -ENOSYS : refuse("pidfd_send_signal", ENOSYS);
}

long on_tkill(pid_t thread, int number) {
  EACH_THREAD (each) {
    if (each->id == thread) return send_signal(each->process->id, thread, number);
  }
  return forward();
}
