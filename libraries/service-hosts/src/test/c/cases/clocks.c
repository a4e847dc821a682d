/* Clocks and sleeps. */

#include <dlfcn.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/timex.h>
#include <x86intrin.h>

#include "cases.h"

static bool moves_in_sleep(clockid_t clock) {
  long before = now_ns(clock);
  RAW(before);
  usleep(3 * NAP_US);
  return now_ns(clock) - before >= NAP_NS;
}

CASE(clocks_move) {
  HOLDS(moves_in_sleep(CLOCK_REALTIME));
  HOLDS(moves_in_sleep(CLOCK_MONOTONIC));
  HOLDS(moves_in_sleep(CLOCK_MONOTONIC_RAW));
  HOLDS(moves_in_sleep(CLOCK_REALTIME_COARSE));
  HOLDS(moves_in_sleep(CLOCK_MONOTONIC_COARSE));
  HOLDS(moves_in_sleep(CLOCK_BOOTTIME));
  HOLDS(moves_in_sleep(CLOCK_TAI));
}

static bool is_now(long seconds) {
  return labs(now_ns(CLOCK_REALTIME) / SECOND_NS - seconds) < HOUR_S;
}

CASE(all_ways_tell_one_time) {
  struct timespec exact;
  struct timeval fine;
  time_t stored = 0;
  HOLDS(is_now(time(&stored)) && is_now(stored));
  HOLDS(is_now(syscall(SYS_time, NULL)));
  HOLDS(gettimeofday(&fine, NULL) == 0 && is_now(fine.tv_sec));
  struct timezone zone = {77, 77};
  HOLDS(gettimeofday(&fine, &zone) == 0 && zone.tz_dsttime == 0);
  HOLDS(syscall(SYS_gettimeofday, &fine, NULL) == 0 && is_now(fine.tv_sec));
  HOLDS(syscall(SYS_clock_gettime, CLOCK_REALTIME, &exact) == 0 && is_now(exact.tv_sec));
  HOLDS(timespec_get(&exact, TIME_UTC) && is_now(exact.tv_sec));
  RAW(fine.tv_usec);
  RAW(ns_of(exact));
}

/* These functions of the C library reach the kernel's vDSO past any override. */
CASE(clock_of_the_c_library_itself) {
  void *library = dlopen("libc.so.6", RTLD_LAZY);
  time_t (*own_time)(time_t *) = dlsym(library, "time");
  int (*own_gettimeofday)(struct timeval *, void *) = dlsym(library, "gettimeofday");
  int (*own_clock_gettime)(clockid_t, struct timespec *) = dlsym(library, "clock_gettime");
  struct timespec exact;
  struct timeval fine;
  HOLDS(is_now(own_time(NULL)));
  HOLDS(own_gettimeofday(&fine, NULL) == 0 && is_now(fine.tv_sec));
  HOLDS(own_clock_gettime(CLOCK_REALTIME, &exact) == 0 && is_now(exact.tv_sec));
}

CASE(state_of_the_kernels_clock) {
  struct timex state = {0};
  if (WORKS(syscall(SYS_adjtimex, &state)) >= 0) {
    HOLDS(is_now(state.time.tv_sec));
  }
  if (WORKS(clock_adjtime(CLOCK_REALTIME, &state)) >= 0) {
    HOLDS(is_now(state.time.tv_sec));
  }
  RAW_BYTES(state);
}

CASE(clock_errors) {
  struct timespec time;
  SHOW(clock_gettime(99, &time));
  SHOW(clock_getres(99, &time));
  SHOW(syscall(SYS_clock_getres, CLOCK_MONOTONIC, &time));
  RAW(ns_of(time));
  SHOW(syscall(SYS_clock_gettime, CLOCK_REALTIME, NULL));
  SHOW(syscall(SYS_gettimeofday, NULL, NULL));
  SHOW(nanosleep(&(struct timespec){0, SECOND_NS}, NULL));
  SHOW(nanosleep(&(struct timespec){-1, 0}, NULL));
  SHOW(syscall(SYS_nanosleep, NULL, NULL));
  CODE(clock_nanosleep(99, 0, NAP, NULL));
}

CASE(processor_time) {
  nap();
  HOLDS(now_ns(CLOCK_PROCESS_CPUTIME_ID) < 60L * SECOND_NS);
  HOLDS(now_ns(CLOCK_THREAD_CPUTIME_ID) < 60L * SECOND_NS);
  HOLDS(clock() < 60 * CLOCKS_PER_SEC);
  clockid_t own;
  CODE(pthread_getcpuclockid(pthread_self(), &own));
  RAW(now_ns(own));
  CODE(clock_getcpuclockid(getpid(), &own));
  RAW(now_ns(own));
  RAW(clock());
  struct rusage usage;
  SHOW(getrusage(RUSAGE_SELF, &usage));
  RAW_BYTES(usage);
  SHOW(getrusage(RUSAGE_THREAD, &usage));
  RAW_BYTES(usage);
  SHOW(getrusage(99, &usage));
}

CASE(computing_takes_processor_time) {
  long end = now_ns(CLOCK_PROCESS_CPUTIME_ID) + NAP_NS / 5;
  while (now_ns(CLOCK_PROCESS_CPUTIME_ID) < end) {
  }
  HOLDS(clock() > 0);
}

CASE(ticks_and_uptime) {
  struct tms used;
  clock_t before = times(&used);
  usleep(3 * NAP_US);
  HOLDS(times(&used) > before);
  RAW(before);
  RAW_BYTES(used);
  struct sysinfo machine;
  SHOW(sysinfo(&machine));
  HOLDS(machine.totalram > 0 && machine.freeram <= machine.totalram);
  HOLDS(labs(machine.uptime - now_ns(CLOCK_BOOTTIME) / SECOND_NS) < HOUR_S);
}

static void read_time_stamps(void) {
  uint64_t before = __rdtsc();
  nap();
  unsigned processor;
  HOLDS(__rdtscp(&processor) > before);
  RAW(before);
  RAW(processor);
}

CASE(time_stamp_counter) {
  read_time_stamps();
  join(in_thread(read_time_stamps));
  sigset_t all;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, NULL);
  read_time_stamps();
  signal(SIGSEGV, SIG_IGN);
  read_time_stamps();
  uint64_t end = __rdtsc() + 1000000;
  while (__rdtsc() < end) {
  }
}

CASE(sleeps) {
  WAITS(SHOW(usleep(NAP_US)));
  WAITS(SHOW(syscall(SYS_nanosleep, NAP, NULL)));
  WAITS(CODE(clock_nanosleep(CLOCK_BOOTTIME, 0, NAP, NULL)));
  WAITS(CODE(clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, after_nap(CLOCK_REALTIME), NULL)));
  WAITS(CODE(clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, after_nap(CLOCK_MONOTONIC), NULL)));
  CODE(clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &(struct timespec){1, 0}, NULL));
}

CASE(interrupted_sleeps) {
  start_interrupts(SA_RESTART);
  struct timespec left = {0};
  SHOW(nanosleep(HOUR, &left));
  HOLDS(left.tv_sec > HOUR_S / 2 && left.tv_sec <= HOUR_S);
  left = (struct timespec){0};
  SHOW(syscall(SYS_nanosleep, HOUR, &left));
  HOLDS(left.tv_sec > HOUR_S / 2 && left.tv_sec <= HOUR_S);
  HOLDS(sleep(HOUR_S) > HOUR_S / 2);
  struct timespec never = {INT64_MAX, 0};
  SHOW(nanosleep(&never, NULL));
  left = (struct timespec){0};
  CODE(clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &never, &left));
  SHOW(left.tv_sec);
  SHOW(pause());
  stop_interrupts();
}
