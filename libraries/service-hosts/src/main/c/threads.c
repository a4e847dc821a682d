/* The beginning and the end of threads and processes, and the waits for children. */
#include <linux/futex.h>
#include <linux/sched.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include "calls.h"
#include "init.h"
#include "piped.h"
#include "scheduler.h"

/* In these a process would have other ids, or would not find the shared state. */
enum { HIDING_NAMESPACES = CLONE_NEWPID | CLONE_NEWIPC };

struct process *new_process(struct process *parent) {
  struct process *process = FREE_PLACE(processes, is_used);
  if (!process) return NULL;
  *process = (struct process){.is_used = true, .parent = parent, .restores = server->restores};
  if (!parent) return process;
  memcpy(process->hidden_actions, parent->hidden_actions, sizeof parent->hidden_actions);
  memcpy(process->handlers, parent->handlers, sizeof parent->handlers);
  process->asks_for_stops = parent->asks_for_stops;
  memcpy(process->limits, parent->limits, sizeof parent->limits);
  strcpy(process->static_program, parent->static_program);
  process->has_port = parent->has_port;
  process->parent_thread = ME;
  return process;
}

struct thread *new_thread(struct process *process) {
  struct thread *thread = FREE_PLACE(threads, process);
  if (!thread) return NULL;
  *thread = (struct thread){.process = process, .call_number = -1, .restores = server->restores};
  wake(thread);
  return thread;
}

void release_parent(struct process *process) {
  if (!process->holds_parent) return;
  process->holds_parent = false;
  EACH_THREAD (each) {
    if (each->process == process->parent && each->wait.for_children) wake(each);
  }
}

void orphan_children_of(const struct thread *parent) {
  EACH_THREAD (each) {
    if (each->process->parent_thread != parent || !each->dies_with_parent) continue;
    each->process->is_ending = true;
    server->needs_init = true;
  }
  EACH_PROCESS (each) {
    if (each->parent_thread == parent) each->parent_thread = NULL;
  }
}

void forget_thread(struct thread *thread) {
  unpark(thread);
  thread->process = NULL;
}

void leave_order(struct process *process) {
  release_parent(process);
  EACH_THREAD (each) {
    if (each->process == process) forget_thread(each);
  }
  EACH_TIMER (each) {
    if (each->process == process) each->process = NULL;
  }
}

/* ---------------------------------------------------------------------------------- beginning */

static long refuse_namespaces(void) {
  return refuse("a new PID or IPC namespace", EINVAL);
}

/*
 * Handles unshare. A start script's request for a PID or IPC namespace is ignored, since the server
 * is already isolated.
 */
long on_unshare(int flags) {
  if (!(flags & HIDING_NAMESPACES)) return forward();
  if (!has(EARLY_UNSHARE) || server->was_bound || server->is_translated) return refuse_namespaces();
  say_once("unshare makes no PID or IPC namespace, because the server has its own");
  return KERNEL(unshare, flags & ~HIDING_NAMESPACES);
}

void begin_thread(struct thread *self) {
  trap_calls_of_thread();
  await_first_turn(self);
}

/* Null if there are too many threads, processes or timers. */
static struct thread *new_child(bool is_thread) {
  struct process *process = is_thread ? ME->process : new_process(ME->process);
  if (!process) return NULL;
  struct thread *child = is_thread || inherit_timers(process) ? new_thread(process) : NULL;
  if (child) {
    child->hidden_mask = ME->hidden_mask;
  } else if (!is_thread) {
    leave_order(process);
    process->is_used = false;
  }
  return child;
}

static void forget_child(struct thread *child) {
  struct process *process = child->process;
  child->process = NULL;
  if (process == ME->process) return;
  leave_order(process);
  process->is_used = false;
}

/*
 * The library makes the parent of vfork wait, since the kernel would make it wait with the turn.
 * A child without a stack of its own gets a copy of the memory, or it would overwrite this frame.
 */
long on_clone(long flags, char *stack, int *parent_id, int *child_id, long tls) {
  if (flags & HIDING_NAMESPACES) return refuse_namespaces();
  bool is_thread = flags & CLONE_THREAD;
  struct thread *child = new_child(is_thread);
  if (!child) return refuse("a further thread or process", EAGAIN);
  struct process *process = child->process;
  long id = stack ? clone_onto_stack(flags & ~CLONE_VFORK, stack, parent_id, child_id, tls, child)
                  : KERNEL(clone, flags & ~(CLONE_VFORK | CLONE_VM), 0, parent_id, child_id, tls);
  if (id == 0) {
    begin_thread(child);
    if (flags & CLONE_CHILD_SETTID) show_id_to_thread();
    return 0;
  }
  if (id < 0) {
    forget_child(child);
    return id;
  }
  child->id = id;
  assign_id(id);
  if (is_thread) return id;
  process->id = id;
  process->holds_parent = flags & CLONE_VFORK;
  while (process->id == id && process->holds_parent) {
    await_quietly((struct wait){.until = NEVER, .for_children = true});
  }
  return id;
}

long on_fork(void) {
  return on_clone(SIGCHLD, NULL, NULL, NULL, 0);
}

long on_vfork(void) {
  return on_clone(CLONE_VFORK | SIGCHLD, NULL, NULL, NULL, 0);
}

/* ------------------------------------------------------------------------------------- ending */

long on_exit_group(int status) {
  unpark_process(ME->process);
  ME->process->is_ending = true;
  server->needs_init = true;
  give_turn(&server->init);
  end_process(status);
}

/*
 * Handles munmap. If a thread unmaps its own stack, the unmapping is delayed until the thread has
 * exited, because this handler runs on that stack. musl's detached threads do so before they exit.
 */
long on_munmap(char *address, size_t bytes) {
  if (!has(STATIC_AND_GO) || (size_t)(callers_stack() - address) >= bytes) return forward();
  ME->freed_stack = (struct iovec){address, bytes};
  return 0;
}

/*
 * Records the address that the kernel clears once the calling thread has exited (see
 * set_tid_address(2)). The next thread to run waits for that, because it may free the exiting
 * thread's stack.
 */
static void announce_end(struct process *process) {
  must(KERNEL(prctl, PR_GET_TID_ADDRESS, &process->ending_thread),
       "end a thread, which needs a kernel with CONFIG_CHECKPOINT_RESTORE");
  process->freed_stack = ME->freed_stack;
  if (process->ending_thread) return;
  process->ending_thread = &process->ending_word;
  process->ending_word = KERNEL(set_tid_address, process->ending_thread);
}

long on_thread_exit(int status) {
  struct thread *self = ME;
  struct thread *heir = NULL;
  EACH_THREAD (each) {
    if (!heir && each != self && each->process == self->process) heir = each;
  }
  if (!heir) return on_exit_group(status);
  announce_end(self->process);
  orphan_children_of(self);
  self->process = NULL;
  recheck_shared_futexes();
  give_turn(heir);
  return KERNEL(exit, status);
}

/* The kernel first releases the thread's robust mutexes, and then clears the word. */
void await_ended_thread(void) {
  uint32_t *word = ME->process->ending_thread;
  for (uint32_t id; (id = __atomic_load_n(word, __ATOMIC_ACQUIRE));) {
    KERNEL(futex, word, FUTEX_WAIT, id);
  }
  ME->process->ending_thread = NULL;
  struct iovec stack = ME->process->freed_stack;
  if (stack.iov_len) KERNEL(munmap, stack.iov_base, stack.iov_len);
}

/* A daemon sees that its parent has ended by the parent 1, and init adopts such processes. */
long on_getppid(void) {
  long parent = shown_id(forward());
  return parent == INIT_PROCESS ? 1 : parent;
}

/*
 * Pretends to install the server's seccomp filter. A real filter would also block the system calls
 * of the preloaded library.
 */
static long ignore_filter(void) {
  say_once("the server's seccomp filter is not installed, because of --ignore-seccomp");
  return 0;
}

/*
 * Handles seccomp(2), which is refused by default. With --ignore-seccomp, a call that installs a
 * filter does nothing, and a call that only tests for a feature is passed to the kernel.
 */
long on_seccomp(unsigned operation, unsigned flags, const void *filter) {
  if (!server->ignores_seccomp) return refuse("seccomp", ENOSYS);
  if (operation == SECCOMP_SET_MODE_STRICT && !flags && !filter) return ignore_filter();
  if (operation != SECCOMP_SET_MODE_FILTER || !filter) return forward();
  if (flags & SECCOMP_FILTER_FLAG_NEW_LISTENER) return refuse("a listener of seccomp", EINVAL);
  return ignore_filter();
}

static long set_seccomp_mode(long mode, const void *filter) {
  if (!server->ignores_seccomp) return refuse("seccomp", EINVAL);
  bool installs = mode == SECCOMP_MODE_STRICT || (mode == SECCOMP_MODE_FILTER && filter);
  return installs ? ignore_filter() : forward();
}

long on_prctl(int option, long value, const void *filter) {
  if (option == PR_SET_SYSCALL_USER_DISPATCH) return refuse("syscall user dispatch", EINVAL);
  if (option == PR_SET_SECCOMP) return set_seccomp_mode(value, filter);
  if (option == PR_SET_TSC) return refuse("PR_SET_TSC", EINVAL);
  if (option == PR_SET_PDEATHSIG) ME->dies_with_parent = value == SIGKILL;
  return forward();
}

/* ----------------------------------------------------------------------------------- children */

/* Only an operator stops a child, and the server must not notice that. */
enum { STOPS = WSTOPPED | WCONTINUED };

static long await_child(int options) {
  if (!(options & WNOHANG)) return await((struct wait){.until = NEVER, .for_children = true});
  ME->effort.polls++;
  return -EAGAIN;
}

long on_wait4(pid_t id, int *status, int options, struct rusage *used) {
  while (true) {
    long result = KERNEL(wait4, id, status, (options & ~STOPS) | WNOHANG);
    if (result > 0 && used) *used = (struct rusage){0};
    if (result == 0) result = await_child(options);
    if (result) return result == -EAGAIN ? 0 : result;
  }
}

long on_waitid(int kind, pid_t id, siginfo_t *details, int options, struct rusage *used) {
  siginfo_t own = {0};
  if (!details) details = &own;
  if (options & WEXITED) options &= ~STOPS;
  if (used) *used = (struct rusage){0};
  while (true) {
    long result = KERNEL(waitid, kind, id, details, options | WNOHANG);
    if (result < 0 || details->si_pid) return result;
    result = await_child(options);
    if (result) return result == -EAGAIN ? 0 : result;
  }
}
