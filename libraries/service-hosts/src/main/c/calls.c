/*
 * The table of system calls. A call is in it if it can block, shows the time, draws random bytes,
 * or concerns threads, signals, sockets or the times of files. The kernel answers all the others.
 */
#include "calls.h"

#include <stdarg.h>

#include "paths.h"
#include "piped.h"
#include "scheduler.h"

/* The server gets the calls of Linux 5.11. A later one might block or show the time unnoticed. */
enum { LAST_CALL = 441 };

typedef long answer(long, long, long, long, long, long);

struct entry {
  const char *name;
  answer *answer; /* null if the call is refused */
  int error;
};

#define HANDLE(name, function) [SYS_##name] = {#name, (answer *)(void (*)(void))function, 0}

/* The call fails as on a kernel that lacks or forbids it, and the server's output names it. */
#define REFUSE(name, error) [SYS_##name] = {#name, NULL, error}

/* For a call that programs only try, and then do without. */
static long on_optional_call(void) {
  return -ENOSYS;
}

static const struct entry CALLS[LAST_CALL + 1] = {
    /* threads and processes */
    HANDLE(clone, on_clone),
    HANDLE(clone3, on_optional_call),
    HANDLE(fork, on_fork),
    HANDLE(vfork, on_vfork),
    HANDLE(execve, on_execve),
    HANDLE(execveat, on_execveat),
    HANDLE(exit, on_thread_exit),
    HANDLE(exit_group, on_exit_group),
    HANDLE(wait4, on_wait4),
    HANDLE(waitid, on_waitid),
    HANDLE(getppid, on_getppid),
    HANDLE(prctl, on_prctl),
    HANDLE(unshare, on_unshare),
    HANDLE(munmap, on_munmap),
    HANDLE(futex, on_futex),
    HANDLE(sched_yield, on_sched_yield),
    HANDLE(pkey_alloc, on_optional_call),
    REFUSE(ptrace, EPERM),
    HANDLE(seccomp, on_seccomp),
    REFUSE(setns, EPERM),
    REFUSE(userfaultfd, ENOSYS),

    /* signals */
    HANDLE(rt_sigaction, on_rt_sigaction),
    HANDLE(rt_sigprocmask, on_rt_sigprocmask),
    HANDLE(rt_sigsuspend, on_rt_sigsuspend),
    HANDLE(rt_sigtimedwait, on_rt_sigtimedwait),
    HANDLE(sigaltstack, on_sigaltstack),
    HANDLE(pause, on_pause),
    HANDLE(kill, on_kill),
    HANDLE(tgkill, on_tgkill),
    HANDLE(tkill, on_tkill),
    HANDLE(rt_sigqueueinfo, on_kill),
    HANDLE(rt_tgsigqueueinfo, on_tgkill),
    HANDLE(pidfd_send_signal, on_pidfd_send_signal),

    /* clocks and timers */
    HANDLE(clock_gettime, on_clock_gettime),
    HANDLE(gettimeofday, on_gettimeofday),
    HANDLE(time, on_time),
    HANDLE(times, on_times),
    HANDLE(getrusage, on_getrusage),
    HANDLE(adjtimex, on_adjtimex),
    HANDLE(clock_adjtime, on_clock_adjtime),
    HANDLE(nanosleep, on_nanosleep),
    HANDLE(clock_nanosleep, on_clock_nanosleep),
    HANDLE(alarm, on_alarm),
    HANDLE(getitimer, on_getitimer),
    HANDLE(setitimer, on_setitimer),
    HANDLE(timer_create, on_timer_create),
    HANDLE(timer_settime, on_timer_settime),
    HANDLE(timer_gettime, on_timer_gettime),
    HANDLE(timer_getoverrun, on_timer_getoverrun),
    HANDLE(timer_delete, on_timer_delete),
    HANDLE(timerfd_create, on_timerfd_create),
    HANDLE(timerfd_settime, on_timerfd_settime),
    HANDLE(timerfd_gettime, on_timerfd_gettime),
    REFUSE(clock_settime, EPERM),
    REFUSE(settimeofday, EPERM),

    /* waits for descriptors, locks and queues */
    HANDLE(poll, on_poll),
    HANDLE(ppoll, on_ppoll),
    HANDLE(select, on_select),
    HANDLE(pselect6, on_pselect6),
    HANDLE(epoll_ctl, on_epoll_ctl),
    HANDLE(epoll_wait, on_epoll_wait),
    HANDLE(epoll_pwait, on_epoll_pwait),
    HANDLE(epoll_pwait2, on_epoll_pwait2),
    HANDLE(flock, on_flock),
    HANDLE(semop, on_semop),
    HANDLE(semtimedop, on_semtimedop),
    HANDLE(msgsnd, on_msgsnd),
    HANDLE(msgrcv, on_msgrcv),
    HANDLE(mq_timedsend, on_message_queue),
    HANDLE(mq_timedreceive, on_message_queue),
    HANDLE(mq_notify, on_mq_notify),

    /* descriptors, reading and writing */
    HANDLE(close, on_close),
    HANDLE(close_range, on_close_range),
    HANDLE(dup, on_dup),
    HANDLE(dup2, on_dup),
    HANDLE(dup3, on_dup),
    HANDLE(fcntl, on_fcntl),
    HANDLE(ioctl, on_ioctl),
    HANDLE(read, on_read),
    HANDLE(readv, on_readv),
    HANDLE(pread64, on_pread64),
    HANDLE(preadv, on_preadv),
    HANDLE(preadv2, on_preadv2),
    HANDLE(write, on_write),
    HANDLE(writev, on_writev),
    HANDLE(pwritev2, on_pwritev2),
    HANDLE(sendfile, on_sendfile),
    HANDLE(splice, on_splice),
    HANDLE(tee, on_tee),
    REFUSE(vmsplice, ENOSYS),
    REFUSE(io_setup, ENOSYS),
    REFUSE(io_uring_setup, ENOSYS),

    /* sockets */
    HANDLE(socket, on_socket),
    HANDLE(bind, on_bind),
    HANDLE(listen, on_listen),
    HANDLE(accept, on_accept),
    HANDLE(accept4, on_accept4),
    HANDLE(connect, on_connect),
    HANDLE(shutdown, on_shutdown),
    HANDLE(getsockname, on_getsockname),
    HANDLE(getpeername, on_getpeername),
    HANDLE(setsockopt, on_setsockopt),
    HANDLE(getsockopt, on_getsockopt),
    HANDLE(recvfrom, on_recvfrom),
    HANDLE(recvmsg, on_recvmsg),
    HANDLE(recvmmsg, on_recvmmsg),
    HANDLE(sendto, on_sendto),
    HANDLE(sendmsg, on_sendmsg),
    HANDLE(sendmmsg, on_sendmmsg),

    /* files */
    HANDLE(open, on_open),
    HANDLE(creat, on_creat),
    HANDLE(openat, on_openat),
    HANDLE(openat2, on_optional_call),
    HANDLE(memfd_create, on_memfd_create),
    HANDLE(mkdir, on_make),
    HANDLE(mknod, on_make),
    HANDLE(mkdirat, on_make_at),
    HANDLE(mknodat, on_make_at),
    HANDLE(symlink, on_symlink),
    HANDLE(symlinkat, on_symlinkat),
    HANDLE(link, on_link),
    HANDLE(linkat, on_linkat),
    HANDLE(unlink, on_remove),
    HANDLE(rmdir, on_remove),
    HANDLE(unlinkat, on_unlinkat),
    HANDLE(rename, on_rename),
    HANDLE(renameat, on_renameat),
    HANDLE(renameat2, on_renameat2),
    HANDLE(pwrite64, on_modify),
    HANDLE(pwritev, on_modify),
    HANDLE(ftruncate, on_modify),
    HANDLE(fallocate, on_modify),
    HANDLE(truncate, on_truncate),
    HANDLE(copy_file_range, on_copy_file_range),
    HANDLE(mmap, on_mmap),
    HANDLE(msync, on_msync),
    HANDLE(lchown, on_lchown),
    HANDLE(chmod, on_change),
    HANDLE(chown, on_change),
    HANDLE(fchmodat, on_change_at),
    HANDLE(fchownat, on_change_at),
    HANDLE(fchmod, on_change_open),
    HANDLE(fchown, on_change_open),
    HANDLE(utime, on_utime),
    HANDLE(utimes, on_utimes),
    HANDLE(futimesat, on_futimesat),
    HANDLE(utimensat, on_utimensat),
    HANDLE(stat, on_stat),
    HANDLE(lstat, on_stat),
    HANDLE(fstat, on_stat),
    HANDLE(newfstatat, on_newfstatat),
    HANDLE(statx, on_statx),
    HANDLE(getdents64, on_getdents64),

    /* the host */
    HANDLE(getrandom, on_getrandom),
    HANDLE(sched_getaffinity, on_sched_getaffinity),
    HANDLE(sched_setaffinity, on_sched_setaffinity),
    HANDLE(getcpu, on_getcpu),
    HANDLE(rseq, on_optional_call),
    HANDLE(sysinfo, on_sysinfo),
    HANDLE(uname, on_uname),
    HANDLE(personality, on_personality),
    HANDLE(getrlimit, on_getrlimit),
    HANDLE(setrlimit, on_setrlimit),
    HANDLE(prlimit64, on_prlimit64),
    REFUSE(perf_event_open, ENOSYS),
};

/* The next call overwrites the text. */
static const char *call_name(long number) {
  static char name[40];
  if (number >= 0 && number <= LAST_CALL && CALLS[number].name) return CALLS[number].name;
  format_text(name, sizeof name, "system call %ld", number);
  return name;
}

long forward(void) {
  const long *with = ME->call->arguments;
  return system_call(ME->call->number, with[0], with[1], with[2], with[3], with[4], with[5]);
}

long dispatch(const struct call *call) {
  if (call->number < 0 || call->number > LAST_CALL) return refuse(call_name(call->number), ENOSYS);
  const struct entry *entry = &CALLS[call->number];
  const long *with = call->arguments;
  if (entry->answer) return entry->answer(with[0], with[1], with[2], with[3], with[4], with[5]);
  return entry->error ? refuse(entry->name, entry->error) : forward();
}

long answer_call(struct call *call) {
  ASSERT(ME->process && ME->can_run && ME->call_number == -1);
  signal_set own_mask = *mask_of(call->context) | ME->hidden_mask;
  call->mask = own_mask;
  ME->call = call;
  ME->call_step = be64toh(server->step.number);
  server->last_caller = ME;
  server->calls++;
  server->changes++;
  if (is_busy()) {
    pause_busy_thread();
    server->changes++;
  }
  ME->call_number = call->number;
  if (server->bypass.unread) call_init();
  long result = server->is_piped ? dispatch_with_paths(call) : dispatch_on_sound_disk(call);
  if (result == -EMFILE) check_descriptor_limit();
  ME->call_number = -1;
  if (call->is_interrupted && call->mask != own_mask) run_handlers(call->mask);
  return result;
}

/* ----------------------------------------------------------------------------------- messages */

void say_once(const char *format, ...) {
  char line[300];
  va_list values;
  va_start(values, format);
  format_values(line, sizeof line, format, values);
  va_end(values);
  uint32_t hash = 1;
  for (const char *each = line; *each; each++) hash = 31 * hash + *each;
  for (size_t i = 0; i < COUNT(server->named) && server->named[i] != hash; i++) {
    if (server->named[i]) continue;
    server->named[i] = hash;
    say("%s%s", line, i + 1 == COUNT(server->named) ? "; no further such lines follow" : "");
    return;
  }
}

const char *advice_on_refusal(void) {
  bool is_seccomp = has(SECCOMP_ADVICE) && strcmp(server->last_refusal.name, "seccomp") == 0;
  return is_seccomp ? "; --ignore-seccomp runs the server without its filter" : "";
}

long refuse(const char *what, int error) {
  format_text(server->last_refusal.name, sizeof server->last_refusal.name, "%s", what);
  server->last_refusal.calls = server->calls;
  say_once("refused %s (%s), which deterministic mode does not support%s", what,
           strerrorname_np(error), advice_on_refusal());
  return -error;
}

void not_covered(const char *what) {
  server->signs |= UNCOVERED;
  say_once("the server uses %s, which is not covered", what);
}

const char *describe_thread(const struct thread *thread) {
  static char text[120];
  char name[20];
  read_text(name, sizeof name, "/proc/%d/task/%d/comm", thread->process->id, thread->id);
  name[strcspn(name, "\n")] = '\0';
  const char *deed =
      thread->effort.since ? "computes or polls" : "computes or spins without a system call";
  bool waits = thread->call_number >= 0;
  format_text(text, sizeof text, "its thread %d (%s) %s%s", shown_id(thread->id), name,
              waits ? "waits in " : deed, waits ? call_name(thread->call_number) : "");
  return text;
}
