/* How threads begin, compute and end. */

#include <fenv.h>
#include <sched.h>
#include <semaphore.h>
#include <sys/prctl.h>
#include <ucontext.h>

#include "cases.h"

static atomic_bool is_done;
static sem_t semaphore;
static int ends[2];

static void await_semaphore(void) {
  sem_wait(&semaphore);
}

static void set_done(void) {
  is_done = true;
}

CASE(timed_join) {
  sem_init(&semaphore, 0, 0);
  pthread_t thread = in_thread(await_semaphore);
  CODE(pthread_tryjoin_np(thread, NULL));
  WAITS(CODE(pthread_timedjoin_np(thread, NULL, after_nap(CLOCK_REALTIME))));
  WAITS(CODE(pthread_clockjoin_np(thread, NULL, CLOCK_MONOTONIC, after_nap(CLOCK_MONOTONIC))));
  sem_post(&semaphore);
  CODE(pthread_timedjoin_np(thread, NULL, &(struct timespec){time(NULL) + HOUR_S, 0}));
  CODE(pthread_join(pthread_self(), NULL));
}

static void show_cleanup(void *text) {
  show("cleanup", "%s", (char *)text);
}

static void read_for_ever(void) {
  pthread_cleanup_push(show_cleanup, "of the reader");
  show_read(ends[0]);
  pthread_cleanup_pop(false);
}

static void sleep_for_ever(void) {
  sleep(HOUR_S);
}

static void wait_for_condition(void) {
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
  pthread_mutex_lock(&mutex);
  pthread_cond_wait(&condition, &mutex);
}

static bool is_cancelled(void (*run)(void)) {
  pthread_t thread = in_thread(run);
  nap();
  pthread_cancel(thread);
  void *result = NULL;
  pthread_join(thread, &result);
  return result == PTHREAD_CANCELED;
}

CASE(cancel) {
  MUST(pipe(ends));
  sem_init(&semaphore, 0, 0);
  HOLDS(is_cancelled(read_for_ever));
  HOLDS(is_cancelled(sleep_for_ever));
  HOLDS(is_cancelled(await_semaphore));
  HOLDS(is_cancelled(wait_for_condition));
}

static pthread_t first_thread;

static void outlive_first_thread(void) {
  CODE(pthread_join(first_thread, NULL));
  nap();
  finish();
}

CASE(first_thread_ends_first) {
  first_thread = pthread_self();
  in_thread(outlive_first_thread);
  nap();
  pthread_exit(NULL);
}

static void exit_with_seven(void) {
  exit(7);
}

CASE(exit_ends_all_threads) {
  IN_CHILD(child) {
    in_thread(sleep_for_ever);
    later(exit_with_seven);
    pause();
  }
  show_end(child);
}

static void post(void) {
  sem_post(&semaphore);
}

CASE(many_threads_in_turn) {
  sem_init(&semaphore, 0, 0);
  for (int i = 0; i < 50; i++) {
    pthread_detach(in_thread(post));
    sem_wait(&semaphore);
    join(in_thread(set_done));
  }
  HOLDS(is_done);
}

static void show_inherited(void) {
  char name[16] = "";
  prctl(PR_GET_NAME, name);
  TEXT(name);
  HOLDS(fegetround() == FE_UPWARD);
  HOLDS(gettid() != getpid());
  sigset_t mask;
  pthread_sigmask(SIG_BLOCK, NULL, &mask);
  SHOW(sigismember(&mask, SIGUSR1));
  SHOW(sigismember(&mask, SIGUSR2));
  RAW(gettid());
  RAW(pthread_self());
  RAW(malloc(1));
}

CASE(what_a_thread_inherits) {
  CODE(pthread_setname_np(pthread_self(), "parent"));
  fesetround(FE_UPWARD);
  block(SIGUSR1);
  join(in_thread(show_inherited));
  IN_CHILD(child) {
    HOLDS(fegetround() == FE_UPWARD);
  }
  show_end(child);
}

static void show_user(void) {
  sem_wait(&semaphore);
  SHOW(syscall(SYS_getuid));
}

/* glibc sends a signal to each thread, so that each one makes the system call. */
CASE(setuid_reaches_all_threads) {
  sem_init(&semaphore, 0, 0);
  pthread_t thread = in_thread(show_user);
  nap();
  SHOW(setgid(65534));
  SHOW(setuid(65534));
  sem_post(&semaphore);
  join(thread);
  SHOW(system("sleep 0.01"));
}

CASE(thread_computes_and_reads_the_clock) {
  long end = now_ns(CLOCK_MONOTONIC) + 2 * NAP_NS;
  long rounds = 0;
  while (now_ns(CLOCK_MONOTONIC) < end) {
    rounds++;
  }
  RAW(rounds);
  pthread_t thread = later(set_done);
  while (!is_done) {
    now_ns(CLOCK_REALTIME);
  }
  join(thread);
  HOLDS(is_done);
}

static void spin_until_done(void (*call)(void)) {
  is_done = false;
  pthread_t thread = later(set_done);
  long rounds = 0;
  for (; !is_done; rounds++) {
    call();
  }
  join(thread);
  RAW(rounds);
}

static void yield(void) {
  sched_yield();
}

static void poll_nothing(void) {
  poll(NULL, 0, 0);
}

static void read_nothing(void) {
  recv(SERVICE_FD, &(char){0}, 1, MSG_DONTWAIT);
}

static void sleep_no_time(void) {
  usleep(0);
}

static void reap_nothing(void) {
  waitpid(-1, NULL, WNOHANG);
}

CASE(thread_spins_with_a_call) {
  WAITS(spin_until_done(yield));
  WAITS(spin_until_done(poll_nothing));
  WAITS(spin_until_done(read_nothing));
  WAITS(spin_until_done(sleep_no_time));
  IN_CHILD(child) {
    pause();
  }
  WAITS(spin_until_done(reap_nothing));
  kill(child, SIGKILL);
  show_end(child);
}

CASE(busy_thread_gets_a_request_and_a_signal) {
  tell("pause");
  while (poll(&(struct pollfd){SERVICE_FD, POLLIN, 0}, 1, 0) == 0) {
    now_ns(CLOCK_REALTIME);
  }
  hear();
  start_interrupts(0);
  while (!caught[SIGALRM]) {
    now_ns(CLOCK_REALTIME);
  }
  stop_interrupts();
  HOLDS(caught[SIGALRM] > 0);
}

static void nap_in_context(void) {
  WAITS(nap());
}

CASE(coroutine_on_a_small_stack) {
  static char stack[32768];
  ucontext_t caller;
  ucontext_t coroutine;
  getcontext(&coroutine);
  coroutine.uc_stack = (stack_t){.ss_sp = stack, .ss_size = sizeof stack};
  coroutine.uc_link = &caller;
  makecontext(&coroutine, nap_in_context, 0);
  SHOW(swapcontext(&caller, &coroutine));
}

static void *nap_on_least_stack(void *result) {
  nap();
  return result;
}

CASE(thread_with_the_least_stack) {
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  CODE(pthread_attr_setstacksize(&attributes, PTHREAD_STACK_MIN));
  pthread_t thread;
  CODE(pthread_create(&thread, &attributes, nap_on_least_stack, NULL));
  CODE(pthread_join(thread, NULL));
}

/* Ends as a detached thread of musl does, which touches no memory between the two calls. */
static int unmap_stack_and_exit(void *stack) {
  __asm__ volatile("syscall; mov %3, %%eax; xor %%edi, %%edi; syscall"
                   :
                   : "a"(SYS_munmap), "D"(stack), "S"((long)LARGE), "i"(SYS_exit));
  __builtin_unreachable();
}

CASE(thread_unmaps_its_own_stack) {
  IN_CHILD(child) {
    char *stack = shared(LARGE);
    MUST(
        clone(unmap_stack_and_exit, stack + LARGE, CLONE_VM | CLONE_SIGHAND | CLONE_THREAD, stack));
    while (msync(stack, 1, MS_ASYNC) == 0) {
      nap();
    }
  }
  show_end(child);
}
