/*
 * The ids of a translated server's processes and threads; see piped.h. The server sees the ids that
 * a PID namespace would give. The rest of the library, like the kernel, uses the real ids.
 */
#include <linux/capability.h>
#include <linux/futex.h>
#include <linux/sched.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/wait.h>

#include "piped.h"

/* Linux gives no process this id. An id that the server has made up must reach no other program. */
enum { NOBODY = IDS_MAX };

enum { ARGUMENT_0 = 1, ARGUMENT_1 = 2, RESULT = 4 };

/* Where a call has an id, whatever its other arguments are. */
static const uint8_t PLACES[] = {
    [SYS_getpid] = RESULT,
    [SYS_gettid] = RESULT,
    [SYS_getpgrp] = RESULT,
    [SYS_setsid] = RESULT,
    [SYS_set_tid_address] = RESULT,
    [SYS_clone] = RESULT,
    [SYS_fork] = RESULT,
    [SYS_vfork] = RESULT,
    [SYS_getpgid] = ARGUMENT_0 | RESULT,
    [SYS_getsid] = ARGUMENT_0 | RESULT,
    [SYS_wait4] = ARGUMENT_0 | RESULT,
    [SYS_setpgid] = ARGUMENT_0 | ARGUMENT_1,
    [SYS_tgkill] = ARGUMENT_0 | ARGUMENT_1,
    [SYS_rt_tgsigqueueinfo] = ARGUMENT_0 | ARGUMENT_1,
    [SYS_kcmp] = ARGUMENT_0 | ARGUMENT_1,
    [SYS_kill] = ARGUMENT_0,
    [SYS_tkill] = ARGUMENT_0,
    [SYS_rt_sigqueueinfo] = ARGUMENT_0,
    [SYS_pidfd_open] = ARGUMENT_0,
    [SYS_prlimit64] = ARGUMENT_0,
    [SYS_get_robust_list] = ARGUMENT_0,
    [SYS_migrate_pages] = ARGUMENT_0,
    [SYS_move_pages] = ARGUMENT_0,
    [SYS_process_vm_readv] = ARGUMENT_0,
    [SYS_process_vm_writev] = ARGUMENT_0,
    [SYS_sched_getaffinity] = ARGUMENT_0,
    [SYS_sched_setaffinity] = ARGUMENT_0,
    [SYS_sched_getattr] = ARGUMENT_0,
    [SYS_sched_setattr] = ARGUMENT_0,
    [SYS_sched_getparam] = ARGUMENT_0,
    [SYS_sched_setparam] = ARGUMENT_0,
    [SYS_sched_getscheduler] = ARGUMENT_0,
    [SYS_sched_setscheduler] = ARGUMENT_0,
    [SYS_sched_rr_get_interval] = ARGUMENT_0,
    [SYS_getpriority] = ARGUMENT_1,
    [SYS_setpriority] = ARGUMENT_1,
    [SYS_ioprio_get] = ARGUMENT_1,
    [SYS_ioprio_set] = ARGUMENT_1,
};

pid_t shown_id(pid_t real) {
  if (!server->is_translated || real == -1 || real <= -IDS_MAX || real >= IDS_MAX) return real;
  return real < 0 ? -server->shown_ids[-real] : server->shown_ids[real];
}

pid_t real_id(pid_t shown) {
  if (!server->is_translated || shown == 0 || shown == -1 || shown == INT_MIN) return shown;
  pid_t positive = MAX(shown, -shown);
  pid_t real = positive <= server->last_id ? server->real_ids[positive] : NOBODY;
  if (shown_id(real) != positive) real = NOBODY;
  return shown < 0 ? -real : real;
}

void assign_id(pid_t real) {
  if (!server->is_translated) return;
  if (++server->last_id == IDS_MAX) give_up("it has started %d threads and processes", IDS_MAX);
  server->real_ids[server->last_id] = real;
  server->shown_ids[real] = server->last_id;
}

void show_id_to_thread(void) {
  pid_t *word = NULL;
  if (!server->is_translated) return;
  must(KERNEL(prctl, PR_GET_TID_ADDRESS, &word),
       "find a thread's id, which needs a kernel with CONFIG_CHECKPOINT_RESTORE");
  if (word && *word == ME->id) *word = shown_id(ME->id);
}

/* ------------------------------------------------------------------------------------ signals */

/* With sigqueue, the sender itself has written its shown id. */
static bool has_real_sender(int number, int code) {
  return code == SI_USER || code == SI_TKILL || code == SI_MESGQ || (number == SIGCHLD && code > 0);
}

static void show_sender(siginfo_t *details) {
  if (details && has_real_sender(details->si_signo, details->si_code)) {
    details->si_pid = shown_id(details->si_pid);
  }
}

static void run_handler(int number, siginfo_t *details, void *context) {
  show_sender(details);
  ((void (*)(int, siginfo_t *, void *))ME->process->handlers[number])(number, details, context);
}

/* The kernel gets run_handler in the place of each handler that asks for a signal's sender. */
static long change_action(int number, const struct action *wanted, struct action *former,
                          size_t bytes) {
  if (number < 1 || number >= NSIG) return -EINVAL;
  struct action real = wanted ? *wanted : (struct action){0};
  void *handler = real.handler;
  if (real.flags & SA_SIGINFO && handler != SIG_DFL && handler != SIG_IGN) {
    real.handler = run_handler;
  }
  long error = on_rt_sigaction(number, wanted ? &real : NULL, former, bytes);
  if (error) return error;
  if (former && former->handler == run_handler) former->handler = ME->process->handlers[number];
  if (wanted) ME->process->handlers[number] = handler;
  return 0;
}

static void show_senders_in_read(int fd, struct signalfd_siginfo *signals, size_t bytes) {
  char link[32], target[32] = "";
  if (bytes % sizeof *signals || kind_of(fd) != PIPE) return;
  format_text(link, sizeof link, "/proc/self/fd/%d", fd);
  KERNEL(readlink, link, target, sizeof target - 1);
  if (strcmp(target, "anon_inode:[signalfd]") != 0) return;
  for (struct signalfd_siginfo *each = signals; each < signals + bytes / sizeof *each; each++) {
    if (has_real_sender(each->ssi_signo, each->ssi_code)) each->ssi_pid = shown_id(each->ssi_pid);
  }
}

/* -------------------------------------------------------------------------------------- calls */

/* `call` reads or writes the memory of the thread's process. */
static bool access_memory(long call, const struct thread *of, uintptr_t at, void *own,
                          size_t bytes) {
  struct iovec local = {own, bytes}, remote = {(void *)at, bytes};
  return system_call(call, of->id, (long)&local, 1, (long)&remote, 1, 0) > 0;
}

static void reveal_owner_of_mutexes(const struct thread *owner) {
  struct robust_list_head head = {0};
  uintptr_t first = 0;
  KERNEL(get_robust_list, owner->id, &first, &(size_t){0});
  access_memory(SYS_process_vm_readv, owner, first, &head, sizeof head);
  uintptr_t each = (uintptr_t)head.list.next;
  for (int count = 0; each != first && count < ROBUST_LIST_LIMIT; count++) {
    uintptr_t entry = each & ~1UL, place = entry + head.futex_offset;
    uint32_t word = 0;
    if (!access_memory(SYS_process_vm_readv, owner, place, &word, sizeof word)) return;
    word = (word & ~FUTEX_TID_MASK) | owner->id;
    access_memory(SYS_process_vm_writev, owner, place, &word, sizeof word);
    access_memory(SYS_process_vm_readv, owner, entry, &each, sizeof each);
  }
}

void prepare_robust_mutexes(const struct process *ending) {
  EACH_THREAD (each) {
    if (server->is_translated && each->process == ending) reveal_owner_of_mutexes(each);
  }
}

/* The clock of a thread or a process has the inverted id above its three lowest bits. */
static clockid_t real_clock(clockid_t shown) {
  enum { KIND = 7, OF_DESCRIPTOR = 3 };
  if (shown >= 0 || (shown & KIND) == OF_DESCRIPTOR) return shown;
  return (unsigned)~real_id(~(shown >> 3)) << 3 | (shown & KIND);
}

/* Room for an argument that has an id inside. The server's own structure may be read-only. */
union copy {
  struct sigevent event;
  struct f_owner_ex owner;
  struct __user_cap_header_struct header;
};

static void reveal_ids(long number, long *with, union copy *copy) {
  if (number == SYS_waitid && (with[0] == P_PID || with[0] == P_PGID)) {
    with[1] = real_id(with[1]);
  } else if (number == SYS_clock_gettime || number == SYS_clock_getres) {
    with[0] = real_clock(with[0]);
  } else if (number == SYS_fcntl && with[1] == F_SETOWN) {
    with[2] = real_id(with[2]);
  } else if (number == SYS_fcntl && with[1] == F_SETOWN_EX && with[2]) {
    copy->owner = *(struct f_owner_ex *)with[2];
    copy->owner.pid = real_id(copy->owner.pid);
    with[2] = (long)copy;
  } else if (number == SYS_ioctl && (with[1] == FIOSETOWN || with[1] == SIOCSPGRP) && with[2]) {
    copy->owner.pid = real_id(*(pid_t *)with[2]);
    with[2] = (long)&copy->owner.pid;
  } else if (number == SYS_timer_create && with[1]) {
    copy->event = *(struct sigevent *)with[1];
    copy->event._sigev_un._tid = real_id(copy->event._sigev_un._tid);
    with[1] = (long)copy;
  } else if ((number == SYS_capget || number == SYS_capset) && with[0] && with[1]) {
    copy->header = *(struct __user_cap_header_struct *)with[0];
    copy->header.pid = real_id(copy->header.pid);
    with[0] = (long)copy;
  } else if (number == SYS_exit) {
    reveal_owner_of_mutexes(ME);
  } else if (number == SYS_exit_group) {
    prepare_robust_mutexes(ME->process);
  }
}

/* The id that a successful call has written to the server's memory; null for none. */
static pid_t *written_id(long number, const long *with, long result) {
  if (number == SYS_clone && with[0] & CLONE_PARENT_SETTID && result > 0) return (pid_t *)with[2];
  if (number == SYS_getsockopt && with[1] == SOL_SOCKET && with[2] == SO_PEERCRED) {
    return &((struct ucred *)with[3])->pid;
  }
  if (number != SYS_fcntl) return NULL;
  if (with[1] == F_GETOWN_EX) return &((struct f_owner_ex *)with[2])->pid;
  struct flock *lock = (struct flock *)with[2];
  bool names_holder = (with[1] == F_GETLK || with[1] == F_OFD_GETLK) && lock->l_type != F_UNLCK;
  return names_holder ? &lock->l_pid : NULL;
}

long dispatch_with_ids(struct call *call) {
  long number = call->number, *with = call->arguments;
  uint8_t places = (size_t)number < COUNT(PLACES) ? PLACES[number] : 0;
  union copy copy;
  if (number == SYS_rt_sigaction) {
    return change_action(with[0], (void *)with[1], (void *)with[2], with[3]);
  }
  if (number == SYS_kill && (pid_t)with[0] == -1) return refuse("a signal to all processes", EPERM);
  if (places & ARGUMENT_0) with[0] = real_id(with[0]);
  if (places & ARGUMENT_1) with[1] = real_id(with[1]);
  reveal_ids(number, with, &copy);
  long result = dispatch(call);
  if (result < 0) return result;
  pid_t *written = written_id(number, with, result);
  if (written) *written = shown_id(*written);
  if (number == SYS_waitid) show_sender((siginfo_t *)with[2]);
  if (number == SYS_rt_sigtimedwait) show_sender((siginfo_t *)with[1]);
  if (number == SYS_read) show_senders_in_read(with[0], (void *)with[1], result);
  return places & RESULT ? shown_id(result) : result;
}
