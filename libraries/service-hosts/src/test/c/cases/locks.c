/* The locks of POSIX, of C11 and of stdio. */

#include <semaphore.h>
#include <threads.h>

#include "cases.h"

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
static pthread_rwlock_t rwlock = PTHREAD_RWLOCK_INITIALIZER;
static pthread_barrier_t barrier;
static sem_t semaphore;
static int counter;

static void make_mutex(pthread_mutex_t *made, int type, int robustness, int protocol) {
  pthread_mutexattr_t attributes;
  pthread_mutexattr_init(&attributes);
  pthread_mutexattr_settype(&attributes, type);
  pthread_mutexattr_setrobust(&attributes, robustness);
  pthread_mutexattr_setprotocol(&attributes, protocol);
  pthread_mutexattr_setpshared(&attributes, made != &mutex);
  CODE(pthread_mutex_init(made, &attributes));
}

static void in_four_threads(void (*run)(void)) {
  pthread_t threads[4];
  for (int i = 0; i < 4; i++) {
    threads[i] = in_thread(run);
  }
  for (int i = 0; i < 4; i++) {
    join(threads[i]);
  }
}

static void add_slowly(void) {
  int before = counter;
  usleep(100);
  counter = before + 1;
}

static void add_under_mutex(void) {
  for (int round = 0; round < 5; round++) {
    pthread_mutex_lock(&mutex);
    RAW(gettid());
    add_slowly();
    pthread_mutex_unlock(&mutex);
    sched_yield();
  }
}

CASE(mutex_excludes) {
  in_four_threads(add_under_mutex);
  SHOW(counter);
}

static void try_held_mutex(void) {
  CODE(pthread_mutex_trylock(&mutex));
  WAITS(CODE(pthread_mutex_timedlock(&mutex, after_nap(CLOCK_REALTIME))));
  WAITS(CODE(pthread_mutex_clocklock(&mutex, CLOCK_MONOTONIC, after_nap(CLOCK_MONOTONIC))));
  CODE(pthread_mutex_unlock(&mutex));
}

CASE(mutex_that_checks_errors) {
  make_mutex(&mutex, PTHREAD_MUTEX_ERRORCHECK, PTHREAD_MUTEX_STALLED, PTHREAD_PRIO_NONE);
  CODE(pthread_mutex_lock(&mutex));
  CODE(pthread_mutex_lock(&mutex));
  join(in_thread(try_held_mutex));
}

CASE(mutex_that_is_recursive) {
  make_mutex(&mutex, PTHREAD_MUTEX_RECURSIVE, PTHREAD_MUTEX_STALLED, PTHREAD_PRIO_NONE);
  CODE(pthread_mutex_lock(&mutex));
  CODE(pthread_mutex_lock(&mutex));
  CODE(pthread_mutex_unlock(&mutex));
  join(in_thread(try_held_mutex));
}

CASE(mutex_that_inherits_priority) {
  make_mutex(&mutex, PTHREAD_MUTEX_NORMAL, PTHREAD_MUTEX_STALLED, PTHREAD_PRIO_INHERIT);
  in_four_threads(add_under_mutex);
  SHOW(counter);
}

static void try_inheriting_mutex(void) {
  CODE(pthread_mutex_trylock(&mutex));
  WAITS(CODE(pthread_mutex_timedlock(&mutex, after_nap(CLOCK_REALTIME))));
  CODE(pthread_mutex_unlock(&mutex));
}

CASE(mutex_that_inherits_priority_and_is_held) {
  make_mutex(&mutex, PTHREAD_MUTEX_ERRORCHECK, PTHREAD_MUTEX_STALLED, PTHREAD_PRIO_INHERIT);
  CODE(pthread_mutex_lock(&mutex));
  CODE(pthread_mutex_lock(&mutex));
  join(in_thread(try_inheriting_mutex));
  CODE(pthread_mutex_unlock(&mutex));
}

static void end_with_mutex(void) {
  pthread_mutex_lock(&mutex);
  sem_post(&semaphore);
  nap();
}

static void outlive_owner(int protocol) {
  make_mutex(&mutex, PTHREAD_MUTEX_NORMAL, PTHREAD_MUTEX_ROBUST, protocol);
  sem_init(&semaphore, 0, 0);
  pthread_t thread = in_thread(end_with_mutex);
  sem_wait(&semaphore);
  CODE(pthread_mutex_lock(&mutex));
  CODE(pthread_mutex_unlock(&mutex));
  CODE(pthread_mutex_lock(&mutex));
  join(thread);
}

CASE(mutex_of_a_thread_that_ends) {
  outlive_owner(PTHREAD_PRIO_NONE);
}

CASE(inheriting_mutex_of_a_thread_that_ends) {
  outlive_owner(PTHREAD_PRIO_INHERIT);
}

CASE(mutex_of_a_process_that_is_killed) {
  pthread_mutex_t *common = shared(sizeof *common);
  sem_t *locked = shared(sizeof *locked);
  make_mutex(common, PTHREAD_MUTEX_NORMAL, PTHREAD_MUTEX_ROBUST, PTHREAD_PRIO_NONE);
  sem_init(locked, 1, 0);
  IN_CHILD(child) {
    pthread_mutex_lock(common);
    sem_post(locked);
    nap();
    raise(SIGKILL);
  }
  sem_wait(locked);
  CODE(pthread_mutex_lock(common));
  CODE(pthread_mutex_consistent(common));
  CODE(pthread_mutex_unlock(common));
  show_end(child);
}

static void meet_by_condition(void) {
  pthread_mutex_lock(&mutex);
  counter++;
  pthread_cond_broadcast(&condition);
  while (counter < 4) {
    pthread_cond_wait(&condition, &mutex);
  }
  RAW(gettid());
  pthread_mutex_unlock(&mutex);
}

static void signal_condition(void) {
  pthread_mutex_lock(&mutex);
  pthread_cond_signal(&condition);
  pthread_mutex_unlock(&mutex);
}

CASE(conditions) {
  in_four_threads(meet_by_condition);
  pthread_mutex_lock(&mutex);
  WAITS(CODE(pthread_cond_timedwait(&condition, &mutex, after_nap(CLOCK_REALTIME))));
  WAITS(CODE(
      pthread_cond_clockwait(&condition, &mutex, CLOCK_MONOTONIC, after_nap(CLOCK_MONOTONIC))));
  pthread_t thread = later(signal_condition);
  CODE(pthread_cond_wait(&condition, &mutex));
  join(thread);
}

static void try_read_locked(void) {
  CODE(pthread_rwlock_tryrdlock(&rwlock));
  CODE(pthread_rwlock_unlock(&rwlock));
  CODE(pthread_rwlock_trywrlock(&rwlock));
  WAITS(CODE(pthread_rwlock_timedwrlock(&rwlock, after_nap(CLOCK_REALTIME))));
}

static void add_under_rwlock(void) {
  pthread_rwlock_wrlock(&rwlock);
  add_slowly();
  pthread_rwlock_unlock(&rwlock);
}

CASE(rwlocks) {
  CODE(pthread_rwlock_rdlock(&rwlock));
  join(in_thread(try_read_locked));
  CODE(pthread_rwlock_unlock(&rwlock));
  in_four_threads(add_under_rwlock);
  SHOW(counter);
  CODE(pthread_rwlock_wrlock(&rwlock));
  CODE(pthread_rwlock_rdlock(&rwlock));
}

static pthread_spinlock_t spinlock;

static void add_under_spinlock(void) {
  pthread_spin_lock(&spinlock);
  add_slowly();
  pthread_spin_unlock(&spinlock);
}

CASE(spinlock_whose_holder_sleeps) {
  pthread_spin_init(&spinlock, PTHREAD_PROCESS_PRIVATE);
  in_four_threads(add_under_spinlock);
  SHOW(counter);
}

static void meet_at_barrier(void) {
  for (int round = 0; round < 3; round++) {
    if (pthread_barrier_wait(&barrier) == PTHREAD_BARRIER_SERIAL_THREAD) {
      add_under_rwlock();
    }
  }
}

CASE(barriers) {
  pthread_barrier_init(&barrier, NULL, 4);
  in_four_threads(meet_at_barrier);
  SHOW(counter);
}

static void add_once(void) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, add_slowly);
  SHOW(counter);
}

CASE(once_beside_a_thread_that_waits_in_it) {
  in_four_threads(add_once);
}

static void post(void) {
  sem_post(&semaphore);
}

CASE(semaphores) {
  sem_init(&semaphore, 0, 0);
  SHOW(sem_trywait(&semaphore));
  WAITS(SHOW(sem_timedwait(&semaphore, after_nap(CLOCK_REALTIME))));
  WAITS(SHOW(sem_clockwait(&semaphore, CLOCK_MONOTONIC, after_nap(CLOCK_MONOTONIC))));
  start_interrupts(0);
  SHOW(sem_wait(&semaphore));
  start_interrupts(SA_RESTART);
  pthread_t thread = later(post);
  SHOW(sem_wait(&semaphore));
  stop_interrupts();
  join(thread);
}

CASE(semaphore_with_a_name) {
  char name[99];
  sprintf(name, "/quorate-case-%d-%ld", getpid(), now_ns(CLOCK_REALTIME));
  sem_t *named = sem_open(name, O_CREAT | O_EXCL, 0600, 0);
  IN_CHILD(child) {
    sem_close(named);
    nap();
    sem_post(sem_open(name, 0));
  }
  SHOW(sem_wait(named));
  SHOW(sem_unlink(name));
  show_end(child);
}

static void add_under_file_lock(void) {
  flockfile(stdin);
  add_slowly();
  funlockfile(stdin);
}

CASE(locks_of_files_in_stdio) {
  in_four_threads(add_under_file_lock);
  SHOW(counter);
}

static mtx_t c11_mutex;
static cnd_t c11_condition;

static int signal_in_c11(void *result) {
  static once_flag once = ONCE_FLAG_INIT;
  call_once(&once, add_slowly);
  thrd_yield();
  mtx_lock(&c11_mutex);
  cnd_signal(&c11_condition);
  mtx_unlock(&c11_mutex);
  return *(int *)result;
}

CASE(threads_of_c11) {
  mtx_init(&c11_mutex, mtx_timed);
  cnd_init(&c11_condition);
  mtx_lock(&c11_mutex);
  WAITS(SHOW(thrd_sleep(NAP, NULL)));
  WAITS(
      HOLDS(cnd_timedwait(&c11_condition, &c11_mutex, after_nap(CLOCK_REALTIME)) == thrd_timedout));
  thrd_t thread;
  SHOW(thrd_create(&thread, signal_in_c11, &(int){42}));
  SHOW(cnd_wait(&c11_condition, &c11_mutex));
  int result = 0;
  SHOW(thrd_join(thread, &result));
  SHOW(result);
}
