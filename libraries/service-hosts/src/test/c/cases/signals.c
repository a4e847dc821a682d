/* Handlers, masks, and the ways to send and to wait for a signal. */

#include <setjmp.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/signalfd.h>

#include "cases.h"

static int ends[2];
static sigjmp_buf way_out;
static siginfo_t last;

static void put_word(void) {
  put(ends[1], "word");
}

static void send_usr1(void) {
  block(SIGUSR1);
  kill(getpid(), SIGUSR1);
}

static void remember(int number, siginfo_t *about, void *context) {
  (void)context;
  last = *about;
  caught[number]++;
}

static void handle(int number, void (*handler)(int, siginfo_t *, void *), int flags) {
  struct sigaction action = {.sa_sigaction = handler, .sa_flags = SA_SIGINFO | flags};
  MUST(sigaction(number, &action, NULL));
}

static bool is_blocked(int number) {
  sigset_t mask;
  sigprocmask(SIG_BLOCK, NULL, &mask);
  return sigismember(&mask, number);
}

CASE(restart_depends_on_the_signal) {
  MUST(pipe(ends));
  count_signal(SIGTERM, 0);
  start_interrupts(SA_RESTART);
  pthread_t thread = later(put_word);
  show_read(ends[0]);
  join(thread);
  count_signal(SIGTERM, SA_RESTART);
  start_interrupts(0);
  show_read(ends[0]);
  stop_interrupts();
}

CASE(actions_are_kept) {
  struct sigaction action = {.sa_sigaction = remember, .sa_mask = *only(SIGHUP)};
  action.sa_flags = SA_SIGINFO | SA_RESETHAND | SA_NODEFER | SA_RESTART;
  int numbers[] = {SIGUSR1, SIGSYS, SIGSEGV, SIGCHLD};
  for (int i = 0; i < 4; i++) {
    struct sigaction old;
    SHOW(sigaction(numbers[i], &action, &old));
    HOLDS(old.sa_handler == SIG_DFL);
    SHOW(sigaction(numbers[i], NULL, &old));
    HOLDS(old.sa_sigaction == remember && sigismember(&old.sa_mask, SIGHUP));
    SHOW(old.sa_flags);
    SHOW(raise(numbers[i]));
    SHOW(caught[numbers[i]]);
    SHOW(sigaction(numbers[i], NULL, &old));
    HOLDS(old.sa_handler == SIG_DFL);
  }
  SHOW(sigaction(SIGKILL, &action, NULL));
  SHOW(syscall(SYS_rt_sigaction, 99, NULL, &action, 8));
  SHOW(syscall(SYS_rt_sigaction, SIGUSR1, NULL, &action, 4));
}

CASE(mask_of_an_action_has_sigsegv) {
  struct sigaction action = {.sa_handler = SIG_IGN, .sa_mask = *only(SIGSEGV)};
  MUST(sigaction(SIGUSR1, &action, NULL));
  MUST(sigaction(SIGUSR1, NULL, &action));
  SHOW(sigismember(&action.sa_mask, SIGSEGV));
}

CASE(masks_are_kept) {
  sigset_t set;
  sigfillset(&set);
  SHOW(sigprocmask(SIG_SETMASK, &set, NULL));
  SHOW(is_blocked(SIGUSR1));
  SHOW(is_blocked(SIGKILL));
  SHOW(is_blocked(SIGSYS));
  SHOW(is_blocked(SIGSEGV));
  count_signal(SIGUSR1, 0);
  raise(SIGUSR1);
  raise(SIGUSR1);
  nap();
  SHOW(sigpending(&set));
  SHOW(sigismember(&set, SIGUSR1));
  SHOW(caught[SIGUSR1]);
  SHOW(sigprocmask(SIG_UNBLOCK, only(SIGUSR1), NULL));
  SHOW(caught[SIGUSR1]);
  SHOW(sigprocmask(99, &set, NULL));
}

static void show_masks(int number) {
  SHOW(is_blocked(number));
  SHOW(is_blocked(SIGUSR2));
  raise(SIGUSR2);
  WAITS(nap());
  SHOW(caught[SIGUSR2]);
}

CASE(handler_has_its_mask_and_may_wait) {
  count_signal(SIGUSR2, 0);
  struct sigaction action = {.sa_handler = show_masks};
  MUST(sigaction(SIGUSR1, &action, NULL));
  raise(SIGUSR1);
  sigfillset(&action.sa_mask);
  MUST(sigaction(SIGUSR1, &action, NULL));
  raise(SIGUSR1);
  SHOW(caught[SIGUSR2]);
  SHOW(is_blocked(SIGUSR1));
}

CASE(waits_with_a_mask) {
  count_signal(SIGUSR1, SA_RESTART);
  block(SIGUSR1);
  int watcher = MUST(epoll_create1(0));
  struct epoll_event event;
  pthread_t thread = later(send_usr1);
  SHOW(sigsuspend(only(SIGHUP)));
  join(thread);
  thread = later(send_usr1);
  SHOW(ppoll(NULL, 0, HOUR, only(SIGHUP)));
  join(thread);
  raise(SIGUSR1);
  SHOW(pselect(0, NULL, NULL, NULL, NULL, only(SIGHUP)));
  raise(SIGUSR1);
  SHOW(epoll_pwait(watcher, &event, 1, -1, only(SIGHUP)));
  raise(SIGUSR1);
  SHOW(syscall(SYS_epoll_pwait2, watcher, &event, 1, HOUR, only(SIGHUP), 8));
  SHOW(caught[SIGUSR1]);
  SHOW(is_blocked(SIGUSR1));
  SHOW(is_blocked(SIGHUP));
  start_interrupts(0);
  WAITS(SHOW(ppoll(NULL, 0, NAP, only(SIGALRM))));
  stop_interrupts();
}

CASE(ignored_signal_interrupts_nothing) {
  signal(SIGALRM, SIG_IGN);
  ualarm(NAP_US / 2, 0);
  IN_CHILD(child) {}
  WAITS(SHOW(poll(NULL, 0, 2 * NAP_MS)));
  show_end(child);
}

CASE(sigwait_and_sigqueue) {
  block(SIGUSR1);
  block(SIGRTMIN);
  pthread_t thread = later(send_usr1);
  int number = 0;
  CODE(sigwait(only(SIGUSR1), &number));
  SHOW(number);
  join(thread);
  WAITS(SHOW(sigtimedwait(only(SIGUSR1), NULL, NAP)));
  SHOW(sigtimedwait(only(SIGUSR1), NULL, &(struct timespec){0, 0}));
  SHOW(sigqueue(getpid(), SIGRTMIN, (union sigval){1}));
  SHOW(sigqueue(getpid(), SIGRTMIN, (union sigval){2}));
  CODE(pthread_sigqueue(pthread_self(), SIGRTMIN, (union sigval){3}));
  for (int i = 0; i < 3; i++) {
    MUST(sigwaitinfo(only(SIGRTMIN), &last));
    SHOW(last.si_value.sival_int);
    HOLDS(last.si_code == SI_QUEUE && last.si_pid == getpid());
  }
  start_interrupts(SA_RESTART);
  SHOW(sigtimedwait(only(SIGUSR1), NULL, HOUR));
  stop_interrupts();
}

CASE(signalfd) {
  block(SIGUSR1);
  block(SIGCHLD);
  int fd = SHOW(signalfd(-1, only(SIGUSR1), 0));
  show_events(fd);
  pthread_t thread = later(send_usr1);
  struct signalfd_siginfo about;
  SHOW(read(fd, &about, sizeof about));
  HOLDS(about.ssi_signo == SIGUSR1 && (pid_t)about.ssi_pid == getpid());
  join(thread);
  SHOW(syscall(SYS_signalfd, fd, only(SIGCHLD), 8));
  IN_CHILD(child) {
    nap();
  }
  await_events(fd, POLLIN);
  SHOW(read(fd, &about, sizeof about));
  HOLDS(about.ssi_signo == SIGCHLD && (pid_t)about.ssi_pid == child);
  RAW(about.ssi_utime + about.ssi_stime);
  show_end(child);
}

static atomic_int waiter;

static void await_usr1(void) {
  waiter = gettid();
  SHOW(sigsuspend(only(SIGALRM)));
  SHOW(last.si_code);
  HOLDS(last.si_pid == getpid());
}

static pthread_t start_waiter(void) {
  waiter = 0;
  pthread_t thread = in_thread(await_usr1);
  while (!waiter) {
    nap();
  }
  return thread;
}

CASE(signal_for_one_thread) {
  handle(SIGUSR1, remember, 0);
  block(SIGUSR1);
  pthread_t thread = start_waiter();
  pthread_kill(thread, SIGUSR1);
  join(thread);
  thread = start_waiter();
  MUST(syscall(SYS_tkill, waiter, SIGUSR1));
  join(thread);
  thread = start_waiter();
  MUST(kill(getpid(), SIGUSR1));
  join(thread);
}

static void jump_out(int number, siginfo_t *about, void *context) {
  remember(number, about, context);
  siglongjmp(way_out, 1);
}

CASE(longjmp_out_of_a_handler) {
  MUST(pipe(ends));
  handle(SIGALRM, jump_out, 0);
  for (volatile int round = 0; round < 3; round++) {
    if (!sigsetjmp(way_out, true)) {
      ualarm(NAP_US / 2, 0);
      show_read(ends[0]);
    }
  }
  SHOW(caught[SIGALRM]);
  SHOW(is_blocked(SIGALRM));
  pthread_t thread = later(put_word);
  show_read(ends[0]);
  join(thread);
}

static char other_stack[1 << 17];

static void show_stack(int number) {
  stack_t now;
  sigaltstack(NULL, &now);
  SHOW(now.ss_flags);
  HOLDS((char *)&number > other_stack && (char *)&number < other_stack + sizeof other_stack);
  nap();
}

static void use_other_stack(void) {
  stack_t old;
  SHOW(sigaltstack(&(stack_t){.ss_sp = other_stack, .ss_size = sizeof other_stack}, &old));
  SHOW(old.ss_flags);
}

CASE(sigaltstack) {
  use_other_stack();
  MUST(sigaction(SIGUSR1, &(struct sigaction){.sa_handler = show_stack, .sa_flags = SA_ONSTACK},
                 NULL));
  raise(SIGUSR1);
  stack_t now;
  SHOW(sigaltstack(NULL, &now));
  HOLDS(now.ss_sp == other_stack && now.ss_flags == 0);
  SHOW(sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL));
  SHOW(sigaltstack(NULL, &now));
  SHOW(now.ss_flags);
  SHOW(sigaltstack(&(stack_t){.ss_sp = other_stack, .ss_size = 1}, NULL));
}

static void allow_writes(int number, siginfo_t *about, void *context) {
  remember(number, about, context);
  mprotect(about->si_addr, 1, PROT_READ | PROT_WRITE);
}

CASE(segfault_that_a_handler_repairs) {
  volatile char *page = mmap(NULL, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  handle(SIGSEGV, allow_writes, 0);
  *page = 7;
  SHOW(*page);
  HOLDS(last.si_addr == page && last.si_code == SEGV_ACCERR);
}

static int descend(int depth) {
  volatile char frame[4000] = {1};
  return depth < 0 ? 0 : descend(depth + 1) + frame[0];
}

static void overflow_stack(void) {
  use_other_stack();
  if (!sigsetjmp(way_out, true)) {
    descend(0);
  }
  SHOW(caught[SIGSEGV]);
}

CASE(segfault_of_a_full_stack) {
  handle(SIGSEGV, jump_out, SA_ONSTACK);
  join(in_thread(overflow_stack));
}

CASE(signals_that_end_a_process) {
  MUST(setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0}));
  IN_CHILD(crashing) {
    *(volatile char *)mmap(NULL, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) = 1;
  }
  show_end(crashing);
  IN_CHILD(aborting) {
    abort();
  }
  show_end(aborting);
  IN_CHILD(raising) {
    raise(SIGSYS);
  }
  show_end(raising);
  IN_CHILD(raising_segv) {
    raise(SIGSEGV);
  }
  show_end(raising_segv);
}

CASE(sigpipe) {
  MUST(pipe(ends));
  close(ends[0]);
  IN_CHILD(child) {
    put_word();
  }
  show_end(child);
  count_signal(SIGPIPE, 0);
  SHOW(write(ends[1], "x", 1));
  SHOW(caught[SIGPIPE]);
  MUST(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
  close(ends[0]);
  SHOW(send(ends[1], "x", 1, MSG_NOSIGNAL));
  SHOW(caught[SIGPIPE]);
  SHOW(write(ends[1], "x", 1));
  SHOW(caught[SIGPIPE]);
}

CASE(sigchld) {
  handle(SIGCHLD, remember, 0);
  block(SIGCHLD);
  IN_CHILD(child) {
    nap();
    _exit(3);
  }
  SHOW(sigsuspend(only(SIGHUP)));
  HOLDS(last.si_pid == child && last.si_code == CLD_EXITED);
  SHOW(last.si_status);
  RAW(last.si_utime + last.si_stime);
  HOLDS(waitpid(-1, NULL, WNOHANG) == child);
  signal(SIGCHLD, SIG_IGN);
  IN_CHILD(unreaped) {
    nap();
  }
  SHOW(wait(NULL));
}

CASE(sigio) {
  MUST(pipe(ends));
  block(SIGIO);
  SHOW(fcntl(ends[0], F_SETOWN, getpid()));
  HOLDS(fcntl(ends[0], F_GETOWN) == getpid());
  SHOW(fcntl(ends[0], F_SETFL, O_ASYNC));
  pthread_t thread = later(put_word);
  SHOW(sigwaitinfo(only(SIGIO), NULL));
  join(thread);
}
