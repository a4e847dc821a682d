/* Alarms, interval timers, POSIX timers and timers with a descriptor. */

#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/timerfd.h>

#include "cases.h"

#define ONCE(time) (&(struct itimerspec){.it_value = *(time)})
#define EACH_MILLISECOND (&(struct itimerspec){{0, 1000000}, {0, 1000000}})

static bool is_about_an_hour(long seconds) {
  return seconds > HOUR_S / 2 && seconds <= HOUR_S;
}

CASE(alarms) {
  struct itimerval left;
  SHOW(alarm(HOUR_S));
  SHOW(getitimer(ITIMER_REAL, &left));
  HOLDS(is_about_an_hour(left.it_value.tv_sec));
  IN_CHILD(child) {
    SHOW(alarm(0));
  }
  show_end(child);
  HOLDS(is_about_an_hour(alarm(0)));
  SHOW(alarm(0));
  IN_CHILD(alarmed) {
    ualarm(NAP_US, 0);
    pause();
  }
  show_end(alarmed);
}

CASE(interval_timer) {
  block(SIGALRM);
  struct itimerval timer = {{0, NAP_US}, {0, NAP_US}};
  siginfo_t about;
  WAITS({
    SHOW(setitimer(ITIMER_REAL, &timer, NULL));
    SHOW(sigwaitinfo(only(SIGALRM), &about));
  });
  HOLDS(about.si_code == SI_KERNEL);
  SHOW(sigwaitinfo(only(SIGALRM), NULL));
  SHOW(setitimer(ITIMER_REAL, &(struct itimerval){0}, &timer));
  SHOW(timer.it_interval.tv_usec);
  SHOW(setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {0, 1000000}}, NULL));
  SHOW(setitimer(99, &timer, NULL));
  SHOW(getitimer(99, &timer));
}

ROLE(show_alarm) {
  HOLDS(is_about_an_hour(alarm(0)));
}

CASE(alarm_outlasts_exec_but_a_posix_timer_does_not) {
  IN_CHILD(child) {
    alarm(HOUR_S);
    execl(program, program, "show_alarm", NULL);
  }
  show_end(child);
  IN_CHILD(other) {
    timer_t timer;
    block(SIGALRM);
    MUST(timer_create(CLOCK_MONOTONIC, NULL, &timer));
    MUST(timer_settime(timer, 0, ONCE(HOUR), NULL));
    execl(program, program, "show_first_timer", NULL);
  }
  show_end(other);
}

ROLE(show_first_timer) {
  SHOW(syscall(SYS_timer_gettime, 0, &(struct itimerspec){0}));
}

CASE(posix_timer) {
  block(SIGRTMIN);
  struct sigevent event = {.sigev_signo = SIGRTMIN, .sigev_value.sival_int = 42};
  timer_t timer;
  SHOW(timer_create(CLOCK_REALTIME, &event, &timer));
  RAW(timer);
  siginfo_t about;
  WAITS({
    SHOW(timer_settime(timer, TIMER_ABSTIME, ONCE(after_nap(CLOCK_REALTIME)), NULL));
    HOLDS(sigwaitinfo(only(SIGRTMIN), &about) == SIGRTMIN);
  });
  HOLDS(about.si_code == SI_TIMER);
  SHOW(about.si_value.sival_int);
  struct itimerspec left;
  SHOW(timer_gettime(timer, &left));
  SHOW(ns_of(left.it_value));
  SHOW(timer_settime(timer, 0, ONCE(HOUR), NULL));
  SHOW(timer_settime(timer, 0, ONCE(HOUR), &left));
  HOLDS(is_about_an_hour(left.it_value.tv_sec));
  IN_CHILD(child) {
    SHOW(timer_gettime(timer, &left));
  }
  show_end(child);
  SHOW(timer_delete(timer));
  SHOW(timer_delete(timer));
  SHOW(timer_create(99, NULL, &timer));
}

CASE(posix_timer_overruns) {
  block(SIGRTMIN);
  timer_t timer;
  MUST(timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_signo = SIGRTMIN}, &timer));
  MUST(timer_settime(timer, 0, EACH_MILLISECOND, NULL));
  nap();
  siginfo_t about;
  MUST(sigwaitinfo(only(SIGRTMIN), &about));
  SHOW(about.si_overrun >= NAP_MS / 2);
  HOLDS(timer_getoverrun(timer) >= NAP_MS / 2);
  RAW(about.si_overrun);
  SHOW(timer_delete(timer));
}

static void post(union sigval semaphore) {
  sem_post(semaphore.sival_ptr);
}

CASE(posix_timer_with_a_thread_or_without_a_signal) {
  static sem_t fired;
  sem_init(&fired, 0, 0);
  struct sigevent event = {.sigev_notify = SIGEV_THREAD, .sigev_value.sival_ptr = &fired};
  event.sigev_notify_function = post;
  timer_t timer;
  SHOW(timer_create(CLOCK_MONOTONIC, &event, &timer));
  WAITS({
    MUST(timer_settime(timer, 0, ONCE(NAP), NULL));
    SHOW(sem_wait(&fired));
  });
  SHOW(timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_notify = SIGEV_NONE}, &timer));
  MUST(timer_settime(timer, 0, ONCE(NAP), NULL));
  usleep(2 * NAP_US);
  struct itimerspec left;
  SHOW(timer_gettime(timer, &left));
  SHOW(left.it_value.tv_sec);
}

static long expirations(int timer) {
  uint64_t count;
  return read(timer, &count, sizeof count) < 0 ? -1 : (long)count;
}

CASE(timerfd) {
  int timer = SHOW(timerfd_create(CLOCK_REALTIME, TFD_CLOEXEC));
  SHOW(fcntl(timer, F_GETFD));
  WAITS({
    SHOW(timerfd_settime(timer, TFD_TIMER_ABSTIME, ONCE(after_nap(CLOCK_REALTIME)), NULL));
    SHOW(expirations(timer));
  });
  show_events(timer);
  SHOW(timerfd_settime(timer, 0, EACH_MILLISECOND, NULL));
  nap();
  HOLDS(expirations(timer) >= NAP_MS / 2);
  nap();
  struct itimerspec left;
  SHOW(timerfd_settime(timer, 0, ONCE(HOUR), &left));
  SHOW(ns_of(left.it_interval));
  SHOW(fcntl(timer, F_SETFL, O_NONBLOCK));
  SHOW(expirations(timer));
  SHOW(timerfd_gettime(timer, &left));
  HOLDS(is_about_an_hour(left.it_value.tv_sec));
  SHOW(timerfd_settime(timer, TFD_TIMER_ABSTIME, ONCE((&(struct timespec){1, 0})), NULL));
  await_events(timer, POLLIN);
  SHOW(expirations(timer));
}

CASE(timerfd_errors) {
  int timer = MUST(timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK));
  SHOW(timerfd_create(99, 0));
  SHOW(timerfd_create(CLOCK_MONOTONIC, 1));
  SHOW(timerfd_settime(timer, 0, ONCE((&(struct timespec){0, SECOND_NS})), NULL));
  SHOW(timerfd_settime(SERVICE_FD, 0, ONCE(NAP), NULL));
  SHOW(timerfd_gettime(99, &(struct itimerspec){0}));
  SHOW(read(timer, &(int){0}, sizeof(int)));
  SHOW(write(timer, &(uint64_t){1}, sizeof(uint64_t)));
}

CASE(timerfd_that_is_duplicated_or_inherited) {
  int first = MUST(timerfd_create(CLOCK_MONOTONIC, 0));
  int timer = MUST(dup(first));
  SHOW(timerfd_settime(first, 0, ONCE(NAP), NULL));
  close(first);
  SHOW(expirations(timer));
  IN_CHILD(child) {
    MUST(timerfd_settime(timer, 0, ONCE(NAP), NULL));
  }
  show_end(child);
  SHOW(expirations(timer));
  int watcher = MUST(epoll_create1(0));
  MUST(
      epoll_ctl(watcher, EPOLL_CTL_ADD, timer, &(struct epoll_event){.events = EPOLLIN | EPOLLET}));
  MUST(timerfd_settime(timer, 0, ONCE(NAP), NULL));
  SHOW(epoll_wait(watcher, &(struct epoll_event){0}, 1, -1));
}

ROLE(set_inherited_timer) {
  WAITS({
    if (SHOW(timerfd_settime(STDIN_FILENO, 0, ONCE(NAP), NULL)) == 0) {
      MUST(expirations(STDIN_FILENO));
    } else {
      nap();
    }
  });
}

CASE(timerfd_outlasts_exec) {
  IN_CHILD(child) {
    MUST(dup2(timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC), STDIN_FILENO));
    execl(program, program, "set_inherited_timer", NULL);
  }
  show_end(child);
}

CASE(timerfd_is_passed_to_another_process) {
  int ends[2];
  MUST(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
  IN_CHILD(child) {
    MUST(dup2(take_descriptor(ends[0]), STDIN_FILENO));
    run_set_inherited_timer();
  }
  pass_descriptor(ends[1], timerfd_create(CLOCK_MONOTONIC, 0));
  show_end(child);
}

/* A closed timer must neither fire into the next owner of its number nor use up a place. */
CASE(timerfds_that_are_closed) {
  int made = 0;
  for (int i = 0; i < 4200; i++) {
    int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    made += timerfd_settime(timer, 0, ONCE(NAP), NULL) == 0;
    close(timer);
  }
  SHOW(made);
  int timer = MUST(timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK));
  usleep(2 * NAP_US);
  SHOW(expirations(timer));
}
